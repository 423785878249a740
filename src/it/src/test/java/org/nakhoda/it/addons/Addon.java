package org.nakhoda.it.addons;

import java.io.IOException;

/** Another project's program, as its users install and use it. */
interface Addon {
    void install(AddonCluster cluster) throws IOException;

    /**
     * Gives the program new work, and waits for the result.
     *
     * @param round differs between calls, and is valid in the name of an object
     */
    void check(AddonCluster cluster, String round) throws IOException;
}

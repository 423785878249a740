package org.nakhoda.controllers.node;

import java.util.List;

/**
 * For how long nodes should take what they have read of ConfigMaps and Secrets for current: the more nodes, the longer. The
 * bands overlap, so that a node more or less does not change every node.
 */
final class CacheTtlByClusterSize {
    private static final List<Band> BANDS = List.of(
            new Band(0, 100, 0),
            new Band(90, 500, 15),
            new Band(450, 1000, 30),
            new Band(900, 2000, 60),
            new Band(1800, Integer.MAX_VALUE, 300));

    private record Band(int fewest, int most, int seconds) {
        boolean fits(int nodes) {
            return fewest <= nodes && nodes <= most;
        }
    }

    private CacheTtlByClusterSize() {}

    /** @param present what a node was told before, whatever that is; null if nothing */
    static String seconds(int nodes, String present) {
        return BANDS.stream()
                .filter(band -> band.fits(nodes))
                .map(band -> String.valueOf(band.seconds))
                .reduce((first, later) -> later.equals(present) ? later : first)
                .orElseThrow();
    }
}

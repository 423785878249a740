package org.nakhoda.apiserver.view;

import tools.jackson.databind.node.ObjectNode;

/** One of the answers below {@code /nakhoda/views}. */
@FunctionalInterface
interface View {

    /** @throws org.nakhoda.api.status.ApiException if it is refused */
    ObjectNode of(Asked asked, Look look);
}

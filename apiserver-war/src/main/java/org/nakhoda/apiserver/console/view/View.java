package org.nakhoda.apiserver.console.view;

import tools.jackson.databind.node.ObjectNode;

/** One of the answers below {@code /nakhoda/views}. */
@FunctionalInterface
interface View {

    /** @throws org.nakhoda.api.status.ApiException if it is refused */
    ObjectNode of(ViewParameters asked, AuthorizedStoreView look);
}

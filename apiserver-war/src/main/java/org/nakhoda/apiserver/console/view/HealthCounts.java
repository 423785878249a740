package org.nakhoda.apiserver.console.view;

import java.util.Comparator;
import org.nakhoda.api.json.Json;
import tools.jackson.databind.node.ObjectNode;

/** How many objects are of each health. */
final class HealthCounts {
    /** More failing ones first, then more busy ones. */
    static final Comparator<HealthCounts> WORST_FIRST =
            Comparator.<HealthCounts>comparingInt(counts -> -counts.failing).thenComparingInt(counts -> -counts.busy);

    private int ok;
    private int busy;
    private int failing;
    private int idle;

    void add(HealthState health) {
        switch (health) {
            case OK -> ok++;
            case BUSY -> busy++;
            case FAILING -> failing++;
            case IDLE -> idle++;
            case NONE -> {}
        }
    }

    ObjectNode json() {
        return Json.object()
                .put("ok", ok)
                .put("busy", busy)
                .put("failing", failing)
                .put("idle", idle);
    }
}

package org.nakhoda.it.conformance;

/** A part of Kubernetes' e2e tests that runs on one cluster. */
enum Suite {
    CONFORMANCE("Conformance", 1),
    WIDE("!Conformance && !DRA", 1),

    /** One node, because the tests take one kubelet directory for all nodes, and the machines share a file system. */
    DRA("!Conformance && DRA", 0);

    private final String labels;
    private final int workers;

    Suite(String labels, int workers) {
        this.labels = labels;
        this.workers = workers;
    }

    /** @param further an expression of Ginkgo's labels, or null */
    String labelFilter(String further) {
        if (further == null) {
            return labels;
        }
        return this == CONFORMANCE ? further : labels + " && (" + further + ")";
    }

    int workers() {
        return workers;
    }
}

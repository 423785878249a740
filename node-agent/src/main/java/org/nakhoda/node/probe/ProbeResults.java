package org.nakhoda.node.probe;

/** The results of probes, by container ID. A container without a probe of a kind passes it. */
public interface ProbeResults {
    /** Whether the startup probe has passed. */
    boolean started(String containerId);

    boolean startupFailed(String containerId);

    boolean livenessFailed(String containerId);

    boolean ready(String containerId);
}

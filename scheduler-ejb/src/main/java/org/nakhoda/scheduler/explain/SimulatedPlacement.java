package org.nakhoda.scheduler.explain;

/**
 * What would become of one pod.
 *
 * @param from the node that it is on; empty for none
 * @param to the node that it would get; empty for none
 * @param message why, where that is not plain
 */
public record SimulatedPlacement(Outcome fate, String namespace, String name, String from, String to, String message) {
    public enum Outcome {
        WAITS,
        EVICTED,
        MOVES,
        STARTS
    }
}

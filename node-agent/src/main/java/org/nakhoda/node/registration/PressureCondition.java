package org.nakhoda.node.registration;

/** A condition of pressure, with the kubelet's words for a node that has it, and for one that has not. */
public enum PressureCondition {
    MEMORY(
            "MemoryPressure",
            new Wording("InsufficientMemory", "insufficient memory available"),
            new Wording("SufficientMemory", "sufficient memory available")),
    DISK(
            "DiskPressure",
            new Wording("DiskPressure", "disk pressure"),
            new Wording("NoDiskPressure", "no disk pressure")),
    PROCESSES(
            "PIDPressure",
            new Wording("InsufficientPID", "insufficient PID available"),
            new Wording("SufficientPID", "sufficient PID available"));

    private final String type;
    private final Wording present;
    private final Wording absent;

    PressureCondition(String type, Wording present, Wording absent) {
        this.type = type;
        this.present = present;
        this.absent = absent;
    }

    /** Of the node's condition. */
    public String type() {
        return type;
    }

    public Wording words(boolean holds) {
        return holds ? present : absent;
    }

    /** What a node has, as a part of a reason and as a part of a sentence. */
    public record Wording(String reason, String text) {}
}

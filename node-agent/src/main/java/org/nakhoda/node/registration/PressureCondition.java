package org.nakhoda.node.registration;

/** A condition of pressure, with the kubelet's words for a node that has it, and for one that has not. */
public enum PressureCondition {
    MEMORY(
            "MemoryPressure",
            new Words("InsufficientMemory", "insufficient memory available"),
            new Words("SufficientMemory", "sufficient memory available")),
    DISK("DiskPressure", new Words("DiskPressure", "disk pressure"), new Words("NoDiskPressure", "no disk pressure")),
    PROCESSES(
            "PIDPressure",
            new Words("InsufficientPID", "insufficient PID available"),
            new Words("SufficientPID", "sufficient PID available"));

    private final String type;
    private final Words present;
    private final Words absent;

    PressureCondition(String type, Words present, Words absent) {
        this.type = type;
        this.present = present;
        this.absent = absent;
    }

    /** Of the node's condition. */
    public String type() {
        return type;
    }

    public Words words(boolean holds) {
        return holds ? present : absent;
    }

    /** What a node has, as a part of a reason and as a part of a sentence. */
    public record Words(String reason, String text) {}
}

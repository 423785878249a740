package org.nakhoda.dist.process;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * A process to keep running.
 *
 * @param name the component: {@code master}, {@code containerd}, {@code node}
 * @param beforeStart what each start needs, the first and those after a fault alike
 */
public record ProcessSpec(String name, List<String> command, Path log, BeforeStart beforeStart, IfRunning ifRunning) {
    public ProcessSpec {
        command = List.copyOf(command);
    }

    public ProcessSpec(String name, List<String> command, Path log, BeforeStart beforeStart) {
        this(name, command, log, beforeStart, IfRunning.ADOPT);
    }

    /** What a new supervisor does about a process that its predecessor has left running. */
    public enum IfRunning {
        ADOPT,
        /** The old process exits by itself once the new one is ready. */
        START_SUCCESSOR
    }

    /** Prepares a start. */
    public interface BeforeStart {
        BeforeStart NOTHING = () -> {};

        void run() throws IOException;

        /** Told that the process has ended because its Java heap was exhausted. */
        default void heapExhausted() throws IOException {}
    }
}

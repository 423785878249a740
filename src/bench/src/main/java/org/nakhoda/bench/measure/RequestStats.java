package org.nakhoda.bench.measure;

import java.io.PrintStream;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/** The latency of requests by verb and resource, and the requests that failed. Thread-safe. */
public final class RequestStats {
    private static final int TOO_MANY_REQUESTS = 429;
    private static final int EXAMPLE_LENGTH = 200;

    private final Map<String, Delays> latencies = new ConcurrentHashMap<>();
    private final Map<String, Problem> problems = new ConcurrentHashMap<>();
    private final LongAdder rejected = new LongAdder();
    private final LongAdder watchBytes = new LongAdder();
    private final LongAdder lists = new LongAdder();
    private final LongestGap writes = new LongestGap();
    private final LongestGap bindings = new LongestGap();

    private record Problem(LongAdder count, String example) {}

    /** @param operation such as {@code patch pods/status} */
    public void succeeded(String operation, long nanos) {
        latencies.computeIfAbsent(operation, key -> new Delays()).add(nanos);
        if (operation.startsWith("list ")) {
            lists.increment();
        } else if (!operation.startsWith("get ")) {
            writes.occurred();
        }
    }

    public long lists() {
        return lists.sum();
    }

    /** Between successful writes. */
    public LongestGap writes() {
        return writes;
    }

    /** Between pods that nodes see bound to them. */
    public LongestGap bindings() {
        return bindings;
    }

    /** @param status 0 if there was no response */
    public void failed(String operation, int status, String message) {
        if (status == TOO_MANY_REQUESTS) {
            rejected.increment();
        }
        problem(operation + ": " + (status == 0 ? "no response" : status), message);
    }

    /** Counts an occurrence, and keeps the first message of each kind. */
    public void problem(String kind, String message) {
        problems.computeIfAbsent(
                        kind,
                        key -> new Problem(
                                new LongAdder(),
                                message.substring(0, Math.min(message.length(), EXAMPLE_LENGTH))
                                        .strip()))
                .count()
                .increment();
    }

    public void watched(int bytes) {
        watchBytes.add(bytes);
    }

    /** How many responses had the status 429. */
    public long rejected() {
        return rejected.sum();
    }

    public long watchBytes() {
        return watchBytes.sum();
    }

    /** A table of the requests since the last call. */
    public String takeLatencies() {
        StringBuilder table = new StringBuilder("\n| request | count | median / p99 / longest |\n|---|---|---|\n");
        for (String operation : new TreeSet<>(latencies.keySet())) {
            Delays delays = latencies.remove(operation);
            table.append("| %s | %d | %s |\n".formatted(operation, delays.count(), delays));
        }
        return table.toString();
    }

    public void print(PrintStream out) {
        out.print(takeLatencies());
        if (!problems.isEmpty()) {
            out.printf("%n| problem | count | first example |%n|---|---|---|%n");
            new TreeMap<>(problems)
                    .forEach((kind, problem) -> out.printf(
                            "| %s | %d | %s |%n", kind, problem.count().sum(), problem.example()));
        }
    }
}

package org.nakhoda.apiserver.request.flowcontrol;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.flowcontrol.FlowSchemaCounters.Refused;

/**
 * {@code /debug/api_priority_and_fairness/dump_*}: what the levels are doing, which queues have requests, and which requests
 * wait, as tables for people.
 */
public final class FlowControlDumps {

    private static final String TEXT = "text/plain; charset=utf-8";

    private final SeatAllocator seats;
    private final FlowMetrics metrics;

    FlowControlDumps(SeatAllocator seats, FlowMetrics metrics) {
        this.seats = seats;
        this.metrics = metrics;
    }

    public ApiResponse priorityLevels() {
        return response(levels(new TreeMap<>(seats.levels())));
    }

    public ApiResponse queues() {
        return response(queueLengths(new TreeMap<>(seats.levels())));
    }

    public ApiResponse requests() {
        return response(waitingRequests(new TreeMap<>(seats.levels())));
    }

    private static ApiResponse response(List<List<String>> table) {
        return new ApiResponse(
                200, Map.of(), new ApiResponse.Body.Whole(TEXT, text(table).getBytes(StandardCharsets.UTF_8)));
    }

    private List<List<String>> levels(Map<String, PriorityLevel> levels) {
        List<List<String>> table = new ArrayList<>();
        table.add(List.of(
                "PriorityLevelName",
                "ActiveQueues",
                "IsIdle",
                "IsQuiescing",
                "WaitingRequests",
                "ExecutingRequests",
                "DispatchedRequests",
                "RejectedRequests",
                "TimedoutRequests",
                "CancelledRequests"));
        levels.forEach((name, level) -> {
            Collection<FlowSchemaCounters> counts = metrics.of(name);
            long waiting = sum(counts, FlowSchemaCounters::waiting);
            long executing = sum(counts, FlowSchemaCounters::executing);
            table.add(row(
                    name,
                    seats.waiters(level).size(),
                    waiting + executing == 0,
                    false,
                    waiting,
                    executing,
                    sum(counts, FlowSchemaCounters::dispatched),
                    sum(counts, each -> each.refusals(Refused.QUEUE_FULL) + each.refusals(Refused.CONCURRENCY_LIMIT)),
                    sum(counts, each -> each.refusals(Refused.TIME_OUT)),
                    sum(counts, each -> each.refusals(Refused.CANCELLED))));
        });
        return table;
    }

    private List<List<String>> queueLengths(Map<String, PriorityLevel> levels) {
        List<List<String>> table = new ArrayList<>();
        table.add(List.of("PriorityLevelName", "Index", "PendingRequests"));
        levels.forEach((name, level) -> {
            Map<Integer, List<QueuedRequest>> waiters = seats.waiters(level);
            for (int i = 0; i < level.limits().queues(); i++) {
                table.add(row(name, i, waiters.getOrDefault(i, List.of()).size()));
            }
        });
        return table;
    }

    private List<List<String>> waitingRequests(Map<String, PriorityLevel> levels) {
        List<List<String>> table = new ArrayList<>();
        table.add(List.of(
                "PriorityLevelName",
                "FlowSchemaName",
                "QueueIndex",
                "RequestIndexInQueue",
                "FlowDistingsher",
                "ArriveTime",
                "InitialSeats"));
        levels.forEach((name, level) -> new TreeMap<>(seats.waiters(level)).forEach((queue, waiters) -> {
            for (int i = 0; i < waiters.size(); i++) {
                QueuedRequest waiter = waiters.get(i);
                // a schema's name has no slash; what distinguishes its flows may have some
                String[] flow = waiter.flow().split("/", 2);
                table.add(row(name, flow[0], queue, i, flow.length < 2 ? "" : flow[1], waiter.arrived(), 1));
            }
        }));
        return table;
    }

    private static long sum(Collection<FlowSchemaCounters> counts, ToLongFunction<FlowSchemaCounters> count) {
        return counts.stream().mapToLong(count).sum();
    }

    private static List<String> row(Object... cells) {
        List<String> row = new ArrayList<>(cells.length);
        for (Object cell : cells) {
            row.add(cell.toString());
        }
        return row;
    }

    /** Cells are followed by commas, and columns begin below each other. */
    private static String text(List<List<String>> table) {
        int[] widths = new int[table.get(0).size()];
        for (List<String> row : table) {
            for (int i = 0; i < widths.length; i++) {
                widths[i] = Math.max(widths[i], row.get(i).length());
            }
        }
        StringBuilder text = new StringBuilder();
        for (List<String> row : table) {
            for (int i = 0; i < widths.length; i++) {
                text.append(row.get(i));
                if (i < widths.length - 1) {
                    text.append(',').append(" ".repeat(widths[i] - row.get(i).length() + 1));
                }
            }
            text.append('\n');
        }
        return text.toString();
    }
}

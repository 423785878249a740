package org.nakhoda.apiserver.monitoring.resourcemetrics;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import org.nakhoda.api.json.Json;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The sum of several {@link UsageHistory} series: a point for each full minute, and one for the present. Nodes measure at times of their
 * own, so a point takes from each track the stretch between two samples that it lies in.
 */
final class SummedUsageSeries {
    private static final long MINUTE = 60_000;
    private static final int MINUTES = 60;

    /** The present moves as often as agents are asked. */
    private static final long ROUND = 10_000;

    /** For how long the last stretch of a track stands for what follows it. */
    private static final long CURRENT = 40_000;

    private final long[] times;
    private final double[] cpu;
    private final long[] memory;
    private final boolean[] known;

    SummedUsageSeries(Instant now) {
        long present = now.toEpochMilli() / ROUND * ROUND;
        long lastMinute = (present - 1) / MINUTE * MINUTE;
        this.times = LongStream.rangeClosed(1 - MINUTES, 1)
                .map(minutes -> Math.min(present, lastMinute + minutes * MINUTE))
                .toArray();
        this.cpu = new double[times.length];
        this.memory = new long[times.length];
        this.known = new boolean[times.length];
    }

    /** @param heard when its node answered last, by this master's clock */
    void add(TrackedUsage track, Instant heard) {
        List<UsageHistory.Point> points = new ArrayList<>(track.hour().points());
        for (UsageSample sample : Arrays.asList(track.before(), track.last())) {
            if (sample != null
                    && (points.isEmpty()
                            || sample.time()
                                    .isAfter(
                                            points.get(points.size() - 1).time().plusMillis(1)))) {
                points.add(new UsageHistory.Point(sample.time(), sample.cpu(), sample.memoryBytes()));
            }
        }
        long behind = heard.toEpochMilli() - track.last().time().toEpochMilli();
        long shift = Math.abs(behind) > CURRENT ? behind : 0; // the node's clock is wrong
        int at = 0;
        for (int i = 1; i < points.size(); i++) {
            UsageHistory.Point from = points.get(i - 1);
            UsageHistory.Point to = points.get(i);
            long begin = from.time().toEpochMilli() + shift;
            long end = to.time().toEpochMilli() + shift;
            // CPU time counts anew from a restart
            Duration used =
                    to.cpu().compareTo(from.cpu()) < 0 ? to.cpu() : to.cpu().minus(from.cpu());
            double cores = used.toNanos() / 1e6 / (end - begin);
            boolean last = i == points.size() - 1;
            for (; at < times.length && times[at] <= (last ? end + CURRENT : end); at++) {
                if (times[at] >= begin || at == times.length - 1) {
                    cpu[at] += cores;
                    memory[at] += to.memoryBytes();
                    known[at] = true;
                }
            }
        }
    }

    /** Times in seconds, CPU in cores, memory in bytes; null where nothing was measured. */
    ObjectNode json() {
        ObjectNode curve = Json.object();
        ArrayNode seconds = curve.putArray("times");
        ArrayNode cores = curve.putArray("cpu");
        ArrayNode bytes = curve.putArray("memory");
        for (int i = 0; i < times.length; i++) {
            seconds.add(times[i] / 1000);
            if (known[i]) {
                cores.add(Math.round(cpu[i] * 1e6) / 1e6);
                bytes.add(memory[i]);
            } else {
                cores.addNull();
                bytes.addNull();
            }
        }
        return curve;
    }
}

package org.nakhoda.apiserver.monitoring.resourcemetrics;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.quantity.Quantity;
import org.nakhoda.api.quantity.Quantity.Format;
import tools.jackson.databind.node.ObjectNode;

/**
 * What a node or a container uses.
 *
 * @param time the end of the window over which CPU was measured
 * @param cpu CPUs on average
 */
record ResourceUsage(Instant time, Duration window, Quantity cpu, Quantity memory) {
    private static final int NANO = 9;

    /** @param before an earlier sample of the same run */
    static ResourceUsage between(UsageSample before, UsageSample last) {
        Duration window = Duration.between(before.time(), last.time());
        double nanos = last.cpu().minus(before.cpu()).toNanos() / (window.toNanos() / 1e9);
        return new ResourceUsage(
                last.time(),
                window,
                Quantity.of(BigDecimal.valueOf((long) nanos, NANO), Format.DECIMAL_SI),
                Quantity.ofBytes(last.memoryBytes()));
    }

    /** Such as {@code {"cpu": "123456n", "memory": "1000Ki"}}. */
    ObjectNode json() {
        return Json.object().put("cpu", cpu.toString()).put("memory", memory.toString());
    }

    /** The window as Go reads and writes durations: {@code 10.062s}, {@code 1m30s}. */
    String windowText() {
        String seconds = BigDecimal.valueOf(window.toSecondsPart() * 1_000_000_000L + window.toNanosPart(), NANO)
                .stripTrailingZeros()
                .toPlainString();
        String minutes = window.toMinutes() > 0 ? window.toMinutesPart() + "m" : "";
        String hours = window.toHours() > 0 ? window.toHours() + "h" : "";
        return hours + minutes + seconds + "s";
    }
}

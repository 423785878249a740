package org.nakhoda.client.component;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class TimerEmulatorTest {
    private static final Instant MIDNIGHT =
            LocalDate.of(2026, 1, 15).atStartOfDay(ZoneId.systemDefault()).toInstant();

    @Retention(RetentionPolicy.RUNTIME)
    @interface At {
        String[] value();
    }

    static final class Bean {
        private final List<String> calls = new ArrayList<>();

        @At({"*", "*", "*"})
        void everySecond() {
            calls.add("second");
        }

        @At({"*", "*", "*/15"})
        void everyQuarterMinute() {
            calls.add("quarter");
        }

        @At({"0", "0", "52"})
        void daily() {
            calls.add("day");
            throw new IllegalStateException("expected by the test");
        }
    }

    private final Bean bean = new Bean();
    private final TimerEmulator timers =
            new TimerEmulator(bean, At.class, at -> new CalendarSchedule(at.value()[0], at.value()[1], at.value()[2]));

    @Test
    void eachMethodIsCalledOnItsScheduleEvenIfAnotherFails() {
        for (int second = 0; second < 120; second++) {
            timers.tick(MIDNIGHT.plusSeconds(second));
        }

        assertThat(Collections.frequency(bean.calls, "second")).isEqualTo(120);
        assertThat(Collections.frequency(bean.calls, "quarter")).isEqualTo(8);
        assertThat(bean.calls).containsOnlyOnce("day");
    }

    @Test
    void missedTimesAreCaughtUpWithOneCall() {
        timers.tick(MIDNIGHT.plusSeconds(1));
        bean.calls.clear();

        timers.tick(MIDNIGHT.plusSeconds(40));
        timers.tick(MIDNIGHT.plusMillis(40_500));

        assertThat(bean.calls).containsExactlyInAnyOrder("second", "quarter");
    }

    @Test
    void timersKeepFiringAfterTheClockIsSetBack() {
        timers.tick(MIDNIGHT.plusSeconds(3601));
        bean.calls.clear();

        timers.tick(MIDNIGHT.plusSeconds(1));
        timers.tick(MIDNIGHT.plusSeconds(2));

        assertThat(bean.calls).containsExactly("second");
    }

    @Test
    void anUnsupportedExpressionIsRejected() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> new CalendarSchedule("9-17", "0", "0"))
                .withMessageContaining("9-17");
    }
}

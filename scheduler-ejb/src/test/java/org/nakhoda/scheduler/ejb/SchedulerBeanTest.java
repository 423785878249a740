package org.nakhoda.scheduler.ejb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import jakarta.ejb.Schedule;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SchedulerBeanTest {
    @Test
    void everyScheduleIsNonPersistentAndCanBeEmulated() {
        assertThat(Stream.of(SchedulerBean.class.getDeclaredMethods())
                        .map(method -> method.getAnnotation(Schedule.class))
                        .filter(Objects::nonNull))
                .isNotEmpty()
                .allSatisfy(schedule -> {
                    assertThat(schedule.persistent()).isFalse();
                    assertThat(schedule.timezone()).isEmpty();
                    assertThat(List.of(schedule.dayOfWeek(), schedule.dayOfMonth(), schedule.month(), schedule.year()))
                            .containsOnly("*");
                });
        assertThatNoException().isThrownBy(() -> SchedulerWithoutTimer.timers(new SchedulerBean()));
    }
}

package org.nakhoda.client.component;

import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls the {@code @Schedule} methods of a bean in place of the server's timer service. It reads the schedules from the
 * annotations, so they are declared once. Not thread-safe.
 */
public final class TimerEmulator {
    private static final Logger LOG = LoggerFactory.getLogger(TimerEmulator.class);
    /** Schedules repeat daily, so a longer gap adds nothing. */
    private static final Duration MAX_CATCH_UP = Duration.ofDays(1);

    private final Object bean;
    private final Map<Method, CalendarSchedule> timers = new LinkedHashMap<>();
    private Instant lastTick;

    /** @param annotation {@code jakarta.ejb.Schedule}; a parameter because this module is also used without Jakarta EE */
    public <A extends Annotation> TimerEmulator(
            Object bean, Class<A> annotation, Function<A, CalendarSchedule> schedule) {
        this.bean = bean;
        for (Method method : bean.getClass().getDeclaredMethods()) {
            if (method.isAnnotationPresent(annotation)) {
                method.setAccessible(true);
                timers.put(method, schedule.apply(method.getAnnotation(annotation)));
            }
        }
    }

    /** Calls each method that has become due since the last tick, once. The first tick covers the current second. */
    void tick(Instant now) {
        Instant current = now.truncatedTo(ChronoUnit.SECONDS);
        long elapsed =
                lastTick == null ? 1 : Duration.between(lastTick, current).toSeconds();
        lastTick = current;
        List<LocalTime> seconds = Stream.iterate(current, second -> second.minusSeconds(1))
                .limit(Math.max(0, Math.min(elapsed, MAX_CATCH_UP.toSeconds())))
                .map(second -> LocalTime.ofInstant(second, ZoneId.systemDefault()))
                .toList();
        timers.forEach((method, schedule) -> {
            if (seconds.stream().anyMatch(schedule::firesAt)) {
                call(method);
            }
        });
    }

    private void call(Method method) {
        try {
            method.invoke(bean);
        } catch (ReflectiveOperationException e) {
            LOG.error("Timer method {} failed", method, e);
        }
    }
}

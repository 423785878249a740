package org.nakhoda.apiserver.background;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class BackgroundLoopTest {
    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1);
    private final Deque<Runnable> queued = new ArrayDeque<>();
    private final BackgroundLoop loop = new BackgroundLoop("counting", this::queue, this::pass);
    private Runnable inFirstPass = () -> {};
    private boolean rejecting;
    private int passes;

    private void queue(Runnable task) {
        if (rejecting) {
            throw new RejectedExecutionException();
        }
        queued.add(task);
    }

    private void pass() {
        if (++passes == 1) {
            inFirstPass.run();
        }
    }

    private int passesWhenQuiet() {
        while (!queued.isEmpty()) {
            queued.remove().run();
        }
        return passes;
    }

    @AfterEach
    void stop() {
        timer.shutdownNow();
    }

    @Test
    void wakes_before_a_pass_are_one() {
        loop.wake();
        loop.wake();
        assertThat(passesWhenQuiet()).isOne();

        loop.wake();
        assertThat(passesWhenQuiet()).isEqualTo(2);
    }

    @Test
    void wakes_during_a_pass_are_one_more_after_it_and_none_beside_it() {
        inFirstPass = () -> {
            loop.wake();
            loop.wake();
            assertThat(queued).isEmpty();
        };
        loop.wake();

        assertThat(passesWhenQuiet()).isEqualTo(2);
    }

    @Test
    void a_pass_that_fails_loses_no_wake() {
        inFirstPass = () -> {
            loop.wake();
            throw new IllegalStateException("it cannot be done");
        };
        loop.wake();

        assertThat(passesWhenQuiet()).isEqualTo(2);
    }

    @Test
    void an_executor_that_refused_is_asked_again_by_the_next_wake() {
        rejecting = true;
        loop.wake();
        rejecting = false;
        loop.wake();

        assertThat(passesWhenQuiet()).isOne();
    }

    @Test
    void once_closed_not_even_a_queued_pass_begins() {
        loop.wake();
        loop.close();
        loop.wake();

        assertThat(passesWhenQuiet()).isZero();
    }

    @Test
    void closing_during_a_pass_makes_it_the_last() {
        inFirstPass = () -> {
            loop.wake();
            loop.close();
        };
        loop.wake();

        assertThat(passesWhenQuiet()).isOne();
    }

    @Test
    void ticks_wake_it_again_and_again() throws InterruptedException {
        CountDownLatch three = new CountDownLatch(3);
        try (BackgroundLoop ticking = new BackgroundLoop("counting", timer, three::countDown)) {
            ticking.tick(timer, Duration.ofMillis(1));
            three.await();
        }
    }

    @Test
    void it_has_one_task_in_the_timer_while_it_ticks_and_none_else() {
        Duration period = Duration.ofDays(1);
        timer.setRemoveOnCancelPolicy(true);

        loop.tick(timer, period);
        loop.tick(timer, period);
        assertThat(timer.getQueue()).hasSize(1);
        loop.stopTicking();
        assertThat(timer.getQueue()).isEmpty();
        loop.tick(timer, period);
        assertThat(timer.getQueue()).hasSize(1);
        loop.close();
        loop.tick(timer, period);
        assertThat(timer.getQueue()).isEmpty();
    }
}

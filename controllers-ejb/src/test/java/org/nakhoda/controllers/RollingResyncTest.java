package org.nakhoda.controllers;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.nakhoda.client.reconcile.ControllerRunner;
import org.nakhoda.client.reconcile.KeySource;
import org.nakhoda.client.reconcile.Result;

class RollingResyncTest {
    private final List<String> reconciled = new ArrayList<>();

    private record Numbers(int count) implements KeySource<Integer> {
        @Override
        public CompletionStage<Void> synced() {
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public Stream<Integer> all() {
            return IntStream.range(0, count).boxed();
        }

        @Override
        public void subscribe(Consumer<Integer> sink) {}
    }

    private ControllerRunner<Integer> running(String name, int objects) {
        ControllerRunner<Integer> runner = ControllerRunner.<Integer>named(
                        name,
                        key -> {
                            reconciled.add(name);
                            return Result.done();
                        },
                        Runnable::run)
                .fedBy(new Numbers(objects))
                .build();
        runner.start();
        return runner;
    }

    private List<String> step(RollingResync resync) {
        reconciled.clear();
        resync.step();
        return reconciled;
    }

    @Test
    void controllersAreResyncedInRotationAndALargeOneInSeveralSteps() {
        RollingResync resync =
                new RollingResync(List.of(running("large", RollingResync.OBJECTS_PER_STEP + 1), running("small", 2)));

        assertThat(step(resync)).hasSize(RollingResync.OBJECTS_PER_STEP).containsOnly("large");
        assertThat(step(resync)).containsExactly("large");
        assertThat(step(resync)).containsExactly("small", "small");
        assertThat(step(resync)).hasSize(RollingResync.OBJECTS_PER_STEP).containsOnly("large");
    }
}

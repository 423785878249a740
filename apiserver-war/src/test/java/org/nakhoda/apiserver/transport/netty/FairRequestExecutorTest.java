package org.nakhoda.apiserver.transport.netty;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FairRequestExecutorTest {
    private final Queue<Runnable> threads = new ArrayDeque<>();
    private final List<String> done = new ArrayList<>();

    @Test
    void connections_take_turns_and_what_was_cancelled_is_not_done() {
        FairRequestExecutor workers = new FairRequestExecutor(threads::add, 1, 1);
        FairRequestExecutor.Line greedy = workers.new Line();
        List<FairRequestExecutor.Task> tasks = Stream.of("a", "b", "c")
                .map(name -> greedy.add(task -> done.add(name)))
                .toList();
        workers.new Line().add(task -> done.add("modest"));

        assertThat(tasks.get(0).cancel()).isFalse();
        assertThat(tasks.get(1).cancel()).isTrue();
        threads.remove().run();

        assertThat(done).containsExactly("a", "modest", "c");
        assertThat(threads).isEmpty();
    }

    @Test
    void no_connection_has_all_places() {
        FairRequestExecutor workers = new FairRequestExecutor(threads::add, 3, 2);
        FairRequestExecutor.Line greedy = workers.new Line();
        IntStream.range(0, 5).forEach(i -> greedy.add(task -> {}));
        assertThat(threads).hasSize(2);

        workers.new Line().add(task -> {});

        assertThat(threads).hasSize(3);
    }

    @Test
    void tasks_with_one_key_share_their_places_and_leave_nothing_behind() {
        FairRequestExecutor workers = new FairRequestExecutor(threads::add, 2, 1);
        workers.addShared("team-a", task -> done.add("a1"));
        workers.addShared("team-a", task -> done.add("a2"));
        assertThat(threads).hasSize(1);

        workers.addShared("team-b", task -> done.add("b"));
        assertThat(threads).hasSize(2);
        workers.addShared("team-c", task -> done.add("c")).cancel();

        threads.forEach(Runnable::run);
        assertThat(done).containsExactly("a1", "a2", "b");
        assertThat(workers.sharedLines()).isZero();
    }

    @Test
    void who_waits_for_a_client_lets_the_next_one_work() {
        FairRequestExecutor.Line line = new FairRequestExecutor(threads::add, 1, 1).new Line();
        line.add(task -> {
            task.stepAside();
            threads.remove().run();
            done.add("slow");
        });
        line.add(task -> done.add("next"));

        threads.remove().run();

        assertThat(done).containsExactly("next", "slow");
    }
}

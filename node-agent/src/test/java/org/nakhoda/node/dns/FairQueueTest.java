package org.nakhoda.node.dns;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Test;

class FairQueueTest {
    private final Deque<Runnable> started = new ArrayDeque<>();
    private final List<String> dropped = new ArrayList<>();
    private final List<String> done = new ArrayList<>();

    @Test
    void one_client_leaves_workers_for_the_others() {
        FairQueue<Character> queue = new FairQueue<>(3, 2, 100);

        submit(queue, "a1", "a2", "a3", "a4");
        assertThat(started).hasSize(2);
        submit(queue, "b1", "b2");
        assertThat(started).hasSize(3);

        assertThat(finish()).startsWith("a1", "a2", "b1").hasSize(6);
    }

    @Test
    void clients_take_turns_and_a_full_queue_costs_the_one_that_has_most() {
        FairQueue<Character> queue = new FairQueue<>(1, 1, 4);

        submit(queue, "a1", "a2", "a3", "a4", "a5", "b1", "c1");

        assertThat(finish()).containsExactly("a1", "b1", "c1", "a4", "a5");
        assertThat(dropped).containsExactly("a2", "a3");
    }

    /** The first letter of a task is its client. */
    private void submit(FairQueue<Character> queue, String... tasks) {
        for (String task : tasks) {
            queue.add(
                    task.charAt(0),
                    new FairQueue.Task(
                            ended -> started.add(() -> {
                                done.add(task);
                                ended.run();
                            }),
                            () -> dropped.add(task)));
        }
    }

    private List<String> finish() {
        while (!started.isEmpty()) {
            started.remove().run();
        }
        return done;
    }
}

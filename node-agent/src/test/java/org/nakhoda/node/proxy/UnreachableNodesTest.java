package org.nakhoda.node.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class UnreachableNodesTest {
    private final UnreachableNodes silent = new UnreachableNodes();
    private final Set<String> alive = new HashSet<>(Set.of("a", "b"));

    private Set<String> ask(String... nodes) {
        return ask(List.of(nodes));
    }

    private Set<String> ask(List<String> nodes) {
        return silent.ask(nodes, asked -> {
            Set<String> answering = new HashSet<>(asked);
            answering.retainAll(alive);
            return answering;
        });
    }

    @Test
    void a_node_falls_silent_by_two_missed_questions_and_speaks_again_by_one_answer() {
        assertThat(ask("a", "b")).isEmpty();
        alive.remove("b");
        assertThat(ask("a", "b")).isEmpty();

        assertThat(ask("a", "b")).containsExactly("b");

        assertThat(silent.has("b")).isTrue();
        assertThat(ask("a", "b")).as("told once").isEmpty();
        alive.add("b");
        assertThat(ask("a", "b")).containsExactly("b");
        assertThat(silent.has("b")).isFalse();
    }

    @Test
    void who_has_never_answered_is_not_taken_for_silent() {
        for (int i = 0; i < 5; i++) {
            assertThat(ask("a", "behind-a-firewall")).isEmpty();
        }

        assertThat(silent.has("behind-a-firewall")).isFalse();
    }

    @Test
    void a_node_that_has_left_is_forgotten() {
        ask("a", "b");
        alive.remove("b");
        ask("a", "b");
        ask("a", "b");

        assertThat(ask("a")).containsExactly("b");

        assertThat(silent.has("b")).isFalse();
    }

    @Test
    void of_many_nodes_a_part_is_asked_at_a_time_and_always_those_that_have_missed_a_question() {
        List<String> nodes =
                IntStream.range(0, 200).mapToObj(i -> "n%03d".formatted(i)).toList();
        alive.addAll(nodes);
        for (int i = 0; i < 4; i++) {
            ask(nodes);
        }
        alive.remove("n001");
        ask(nodes);

        assertThat(ask(nodes)).containsExactly("n001");
    }
}

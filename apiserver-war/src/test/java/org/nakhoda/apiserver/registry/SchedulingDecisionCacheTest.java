package org.nakhoda.apiserver.registry;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SchedulingDecisionCacheTest {
    private final SchedulingDecisionCache recent = new SchedulingDecisionCache(10_000);

    @Test
    void the_newest_three_of_a_pod_stay_in_whatever_order_they_come() {
        for (int time : new int[] {2, 4, 1, 3}) {
            recent.add("pod", "t" + time, new byte[time]);
        }

        assertThat(recent.of("pod")).extracting(json -> json.length).containsExactly(4, 3, 2);
    }

    @Test
    void when_the_room_is_full_those_go_that_nobody_has_asked_for() {
        for (int pod = 0; pod < 100; pod++) {
            recent.add("pod" + pod, "t", new byte[1000]);
            assertThat(recent.of("pod0")).hasSize(1);
        }

        assertThat(IntStream.range(0, 100).filter(pod -> !recent.of("pod" + pod).isEmpty()))
                .containsExactly(0, 93, 94, 95, 96, 97, 98, 99);
    }
}

package org.nakhoda.client.event;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectReferenceBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.nakhoda.client.event.EventCorrelator.Occurrence;

class EventCorrelatorTest {
    private final EventCorrelator correlator = new EventCorrelator();
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");

    private Optional<Occurrence> observe(String pod, String reason, String message) {
        return correlator.observe(
                new ObjectReferenceBuilder().withKind("Pod").withName(pod).build(),
                EventRecorder.Type.WARNING,
                reason,
                message,
                now);
    }

    @Test
    void after_a_burst_of_25_one_is_written_every_five_minutes_with_the_full_count() {
        assertThat(IntStream.range(0, 100)
                        .filter(i -> observe("web", "Failed", "same").isPresent()))
                .hasSize(25);

        now = now.plusSeconds(299);
        assertThat(observe("web", "Failed", "same")).isEmpty();
        now = now.plusSeconds(1);
        assertThat(observe("web", "Failed", "same").orElseThrow().count()).isEqualTo(102);
        assertThat(observe("web", "Failed", "same")).isEmpty();
    }

    @Test
    void other_reasons_and_objects_are_not_suppressed() {
        IntStream.range(0, 100).forEach(i -> observe("web", "FailedMount", "same"));

        assertThat(observe("web", "BackOff", "same")).isPresent();
        assertThat(observe("db", "FailedMount", "same")).isPresent();
    }

    @Test
    void from_the_tenth_different_message_on_they_are_one_event_until_ten_quiet_minutes() {
        List<Occurrence> all = IntStream.rangeClosed(1, 20)
                .mapToObj(i -> observe("web", "Failed", "container " + i).orElseThrow())
                .toList();

        assertThat(all.stream().map(Occurrence::key).distinct()).hasSize(10);
        assertThat(all.get(19).message()).isEqualTo("(combined from similar events): container 20");
        assertThat(all.get(19).count()).isEqualTo(11);

        now = now.plusSeconds(601);
        assertThat(observe("web", "Failed", "container 21").orElseThrow().message())
                .isEqualTo("container 21");
    }
}

package org.nakhoda.controllers.attachment;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.storage.VolumeAttachment;
import io.fabric8.kubernetes.api.model.storage.VolumeAttachmentBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.nakhoda.client.volume.CsiVolumeId;
import org.nakhoda.controllers.attachment.VolumeNodeAttachment.Step;

/** The rules that depend on time. {@code AttachDetachControllerTest} in apiserver-war tests the rest against an API server. */
class VolumeNodeAttachmentTest {
    private static final CsiVolumeId VOLUME = new CsiVolumeId("disks.example.com", "7");

    private static VolumeNodeAttachment stillMountedOnANodeThatIsReady(String ready) {
        Node node = new NodeBuilder()
                .withNewStatus()
                .withVolumesInUse(VOLUME.uniqueName())
                .addNewCondition()
                .withType("Ready")
                .withStatus(ready)
                .endCondition()
                .endStatus()
                .build();
        VolumeAttachment attachment =
                new VolumeAttachmentBuilder().withNewMetadata().endMetadata().build();
        return new VolumeNodeAttachment(VOLUME, "a", Optional.of(node), List.of(), Optional.of(attachment));
    }

    @Test
    void a_silent_node_loses_a_volume_after_six_minutes() {
        VolumeNodeAttachment site = stillMountedOnANodeThatIsReady("Unknown");

        assertThat(site.next(true, Duration.ofSeconds(359))).isEqualTo(Step.AWAIT_UNMOUNT);
        assertThat(site.next(true, Duration.ofSeconds(360))).isEqualTo(Step.DETACH);
    }

    @Test
    void a_node_that_is_ready_keeps_it_for_as_long_as_it_says() {
        assertThat(stillMountedOnANodeThatIsReady("True").next(true, Duration.ofDays(1)))
                .isEqualTo(Step.AWAIT_UNMOUNT);
    }

    @Test
    void a_node_that_is_gone_loses_it_at_once() {
        assertThat(stillMountedOnANodeThatIsReady("True").with(Optional.empty()).next(true, Duration.ZERO))
                .isEqualTo(Step.DETACH);
    }
}

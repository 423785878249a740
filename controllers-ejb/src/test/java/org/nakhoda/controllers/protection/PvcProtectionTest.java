package org.nakhoda.controllers.protection;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import org.junit.jupiter.api.Test;
import org.nakhoda.client.meta.OwnerReferences;

class PvcProtectionTest {
    private final Pod pod = new PodBuilder()
            .withNewMetadata()
            .withNamespace("shop")
            .withName("db")
            .withUid("p1")
            .endMetadata()
            .withNewSpec()
            .withNodeName("n1")
            .addNewVolume()
            .withName("kept")
            .withNewPersistentVolumeClaim("orders", false)
            .endVolume()
            .addNewVolume()
            .withName("scratch")
            .withNewEphemeral()
            .endEphemeral()
            .endVolume()
            .endSpec()
            .build();
    private final PersistentVolumeClaim kept = claim("orders");
    private final PersistentVolumeClaim own = new PersistentVolumeClaimBuilder(claim("db-scratch"))
            .editMetadata()
            .withOwnerReferences(OwnerReferences.controllerReference(pod))
            .endMetadata()
            .build();

    private static PersistentVolumeClaim claim(String name) {
        return new PersistentVolumeClaimBuilder()
                .withNewMetadata()
                .withNamespace("shop")
                .withName(name)
                .endMetadata()
                .build();
    }

    private Pod leaving(long grace) {
        return new PodBuilder(pod)
                .editMetadata()
                .withDeletionTimestamp("2026-11-22T12:00:00Z")
                .withDeletionGracePeriodSeconds(grace)
                .endMetadata()
                .build();
    }

    @Test
    void aPodThatWaitsForItsOwnClaimsToGoDoesNotHoldThem() {
        assertThat(PvcProtection.uses(pod, own)).isTrue();
        assertThat(PvcProtection.uses(leaving(30), own)).isTrue();
        assertThat(PvcProtection.uses(leaving(0), own)).isFalse();
        assertThat(PvcProtection.uses(leaving(0), kept)).isTrue();
    }

    @Test
    void aClaimThatOnlyHasTheNameOfAPodsOwnIsNotHeldByIt() {
        assertThat(PvcProtection.uses(pod, claim("db-scratch"))).isFalse();
    }
}

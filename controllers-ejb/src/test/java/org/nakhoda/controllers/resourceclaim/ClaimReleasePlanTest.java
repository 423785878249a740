package org.nakhoda.controllers.resourceclaim;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaimBuilder;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaimConsumerReferenceBuilder;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.nakhoda.api.resource.ResourceClaimKind;

class ClaimReleasePlanTest {
    private static ResourceClaim claim(String... users) {
        return new ResourceClaimBuilder()
                .withNewMetadata()
                .withName("gpu")
                .withFinalizers(ResourceClaimKind.FINALIZER)
                .endMetadata()
                .withNewStatus()
                .withNewAllocation()
                .endAllocation()
                .withReservedFor(Stream.of(users)
                        .map(user -> new ResourceClaimConsumerReferenceBuilder()
                                .withResource("pods")
                                .withName(user)
                                .build())
                        .toList())
                .endStatus()
                .build();
    }

    @Test
    void devicesGoBackWithTheLastUser() {
        ClaimReleasePlan first =
                ClaimReleasePlan.of(claim("a", "b"), user -> user.getName().equals("b"));
        ClaimReleasePlan last = ClaimReleasePlan.of(claim("b"), user -> false);

        assertThat(first.users()).extracting(user -> user.getName()).containsExactly("b");
        assertThat(first.report()).isTrue();
        assertThat(first.deallocate()).isFalse();
        assertThat(first.letGo()).isFalse();
        assertThat(last).isEqualTo(new ClaimReleasePlan(List.of(), true, true, true));
    }

    @Test
    void devicesThatNobodyHasUsedYetStayUntilTheClaimIsToGo() {
        ResourceClaim leaving = new ResourceClaimBuilder(claim())
                .editMetadata()
                .withDeletionTimestamp("2026-01-01T00:00:00Z")
                .endMetadata()
                .build();

        assertThat(ClaimReleasePlan.of(claim(), user -> true))
                .isEqualTo(new ClaimReleasePlan(List.of(), false, false, false));
        assertThat(ClaimReleasePlan.of(leaving, user -> true))
                .isEqualTo(new ClaimReleasePlan(List.of(), true, true, true));
    }

    @Test
    void whatSomebodyElseAllocatedIsNotTakenBack() {
        ResourceClaim foreign = new ResourceClaimBuilder(claim("a"))
                .editMetadata()
                .withFinalizers(List.of())
                .endMetadata()
                .build();

        assertThat(ClaimReleasePlan.of(foreign, user -> false))
                .isEqualTo(new ClaimReleasePlan(List.of(), true, false, false));
    }

    @Test
    void aLongNameLeavesSomethingOfThePodAndOfItsEntry() {
        assertThat(PodResourceClaims.prefix("web", "gpu")).isEqualTo("web-gpu-");
        assertThat(PodResourceClaims.prefix("p".repeat(60), "e".repeat(30)))
                .hasSizeLessThanOrEqualTo(57)
                .matches("p{30,}-e{15,}");
    }
}

package org.nakhoda.controllers.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.EndpointAddress;
import io.fabric8.kubernetes.api.model.EndpointAddressBuilder;
import io.fabric8.kubernetes.api.model.Endpoints;
import io.fabric8.kubernetes.api.model.EndpointsBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceBuilder;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class EndpointSliceMirroringTest {
    private static List<EndpointAddress> addresses(String prefix, int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> new EndpointAddressBuilder()
                        .withIp(prefix + Integer.toHexString(i))
                        .build())
                .toList();
    }

    private static List<Endpoint> mirrored(Endpoints source, boolean ipv6) {
        return EndpointSliceMirroringController.endpoints(source, ipv6).values().stream()
                .flatMap(List::stream)
                .toList();
    }

    @Test
    void aThousandAddressesOfASubsetAreShownAndTheReadyOnesFirst() {
        Endpoints source = new EndpointsBuilder()
                .addNewSubset()
                .withAddresses(addresses("2001:db8::", 990))
                .withNotReadyAddresses(addresses("10.0.0.", 20))
                .endSubset()
                .build();

        assertThat(mirrored(source, true)).hasSize(990).allMatch(endpoint -> endpoint.getConditions()
                .getReady());
        assertThat(mirrored(source, false)).hasSize(10).noneMatch(endpoint -> endpoint.getConditions()
                .getReady());
    }

    @Test
    void slicesGetTheAnnotationsOfTheirSourceAlsoWhenNothingElseChanges() {
        EndpointSlice present = new EndpointSliceBuilder()
                .withNewMetadata()
                .withName("db-1")
                .addToAnnotations("example.com/by", "me")
                .endMetadata()
                .build();
        EndpointSlicePlan nothing = new EndpointSlicePlan(List.of(), List.of(), List.of());

        assertThat(nothing.annotated(List.of(present), Map.of("example.com/by", "me")))
                .isEqualTo(nothing);
        assertThat(nothing.annotated(List.of(present), Map.of()).update())
                .singleElement()
                .satisfies(slice ->
                        assertThat(slice.getMetadata().getAnnotations()).isEmpty());
    }

    @Test
    void addressesOfEndpointsAndPodsGetTheCanonicalFormThatSlicesRequire() {
        Endpoints source = new EndpointsBuilder()
                .addNewSubset()
                .withAddresses(addresses("FD00:0::", 1))
                .addAllToAddresses(addresses("::ffff:10.0.0.", 1))
                .endSubset()
                .build();
        Pod pod = new PodBuilder()
                .withNewStatus()
                .withPodIP("FD00:0::1")
                .endStatus()
                .build();

        assertThat(mirrored(source, true))
                .flatExtracting(Endpoint::getAddresses)
                .containsExactly("fd00::");
        assertThat(mirrored(source, false))
                .flatExtracting(Endpoint::getAddresses)
                .containsExactly("10.0.0.0");
        assertThat(ServicePods.address(pod, true)).contains("fd00::1");
    }
}

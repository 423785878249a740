package org.nakhoda.controllers.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodIP;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nakhoda.controllers.LaggingApiServer;
import org.nakhoda.controllers.pod.PodFixtures;
import tools.jackson.databind.JsonNode;

class EndpointSliceControllerTest {
    private final LaggingApiServer api = new LaggingApiServer();

    private static Pod at(String name, String... addresses) {
        return new PodBuilder(PodFixtures.readyPod(name, "n1", PodFixtures.NOON))
                .editStatus()
                .withPodIP(addresses[0])
                .withPodIPs(Stream.of(addresses).map(PodIP::new).toList())
                .endStatus()
                .build();
    }

    private static ServiceBuilder web() {
        return new ServiceBuilder()
                .withNewMetadata()
                .withNamespace("shop")
                .withName("web")
                .withUid("uid-web")
                .endMetadata();
    }

    private static EndpointSlice restored(String name, String manager) {
        return new EndpointSliceBuilder()
                .withNewMetadata()
                .withNamespace("shop")
                .withName(name)
                .addToLabels(EndpointSliceWriter.SERVICE_NAME, "web")
                .addToLabels(EndpointSliceWriter.MANAGED_BY, manager)
                .endMetadata()
                .withAddressType("IPv4")
                .addNewEndpoint()
                .withAddresses("10.244.0.250")
                .endEndpoint()
                .build();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void restoredSlicesAreDeletedInEitherOrderAndThoseOfOtherManagersStay(boolean serviceFirst) {
        Service service =
                web().withNewSpec().addToSelector("app", "web").endSpec().build();
        EndpointSlice formerOwner = restored("former-owner", EndpointSliceController.MANAGER);
        formerOwner
                .getMetadata()
                .setOwnerReferences(List.of(new OwnerReference("v1", true, true, "Service", "web", "old")));
        List<HasMetadata> objects = new ArrayList<>(List.of(
                restored("no-owner", EndpointSliceController.MANAGER), formerOwner, restored("custom", "example.com")));
        objects.add(serviceFirst ? 0 : objects.size(), service);
        api.start(EndpointSliceController.runner(api.context()));

        for (HasMetadata object : objects) {
            api.put(object);
            api.catchUp();
        }

        assertThat(api.all("/apis/discovery.k8s.io/v1/endpointslices"))
                .filteredOn(slice -> !slice.path("endpoints").isEmpty())
                .extracting(slice -> slice.at("/metadata/name").asString())
                .containsExactly("custom");
    }

    @Test
    void aSliceHasTheTimeAtWhichItsPodBecameReadyUntilAnotherChangeIsWritten() {
        ServiceBuilder service = web().withNewSpec().addToSelector("app", "web").endSpec();
        api.put(service.build());
        api.put(at("new", "10.244.0.2"));
        api.start(EndpointSliceController.runner(api.context()));
        api.catchUp();
        assertThat(annotations()).containsExactly(PodFixtures.NOON.toString());

        api.put(service.editMetadata()
                .addToLabels("tier", "front")
                .endMetadata()
                .build());
        api.catchUp();
        assertThat(annotations()).isEmpty();
    }

    private List<String> annotations() {
        return api.all("/apis/discovery.k8s.io/v1/endpointslices").stream()
                .flatMap(slice -> slice.at("/metadata/annotations").valueStream())
                .map(JsonNode::asString)
                .toList();
    }

    @Test
    void aServiceOfBothFamiliesHasASliceOfEachWithThePodsThatHaveSuchAnAddress() {
        api.put(web().withNewSpec()
                .withClusterIP("None")
                .withIpFamilies("IPv4", "IPv6")
                .addToSelector("app", "web")
                .addNewPort()
                .withPort(80)
                .endPort()
                .endSpec()
                .build());
        api.put(at("new", "10.244.0.2", "fd00:244::2"));
        api.put(at("old", "10.244.0.3"));
        api.start(EndpointSliceController.runner(api.context()));
        api.catchUp();

        Map<String, String> addresses = new TreeMap<>();
        for (JsonNode slice : api.all("/apis/discovery.k8s.io/v1/endpointslices")) {
            slice.path("endpoints")
                    .forEach(endpoint -> addresses.merge(
                            slice.path("addressType").asString(),
                            endpoint.path("addresses").path(0).asString(),
                            (one, other) -> one + " " + other));
        }
        assertThat(addresses)
                .containsOnly(Map.entry("IPv4", "10.244.0.2 10.244.0.3"), Map.entry("IPv6", "fd00:244::2"));
    }
}

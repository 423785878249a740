package org.nakhoda.apiserver.transport.invm;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.nakhoda.apiserver.testing.SharedApiServer;
import org.nakhoda.client.informer.Informers;
import org.nakhoda.client.informer.SharedInformerSource;

/** The caches that the scheduler and the controllers of one process have in common. */
class SharedInformersTest {
    private final String namespace = SharedApiServer.namespace();
    private final InVmControlPlane controlPlane =
            new InVmControlPlane(SharedApiServer.server()::handle, () -> true, SharedApiServer.executor());

    private void create(String name) {
        SharedApiServer.admin()
                .post(
                        "/api/v1/namespaces/" + namespace + "/services",
                        "{metadata: {name: " + name + "}, spec: {clusterIP: None}}")
                .expect(201);
    }

    private Informers start(KubernetesClient client, BlockingQueue<String> seen) throws Exception {
        Informers informers = new Informers(client, SharedApiServer.executor(), SharedInformerSource.of(controlPlane));
        informers.onChange(Service.class, change -> {
            if (change.latest().getMetadata().getNamespace().equals(namespace)) {
                seen.add(change.latest().getMetadata().getName());
            }
        });
        informers.start();
        informers.synced().toCompletableFuture().get(30, TimeUnit.SECONDS);
        return informers;
    }

    @Test
    void a_component_that_starts_later_sees_everything_and_one_that_stops_ends_only_its_own_handlers()
            throws Exception {
        BlockingQueue<String> seenFirst = new LinkedBlockingQueue<>();
        BlockingQueue<String> seenSecond = new LinkedBlockingQueue<>();
        create("early");
        try (KubernetesClient client = controlPlane.clientFor("system:kube-scheduler");
                Informers first = start(client, seenFirst)) {
            try (Informers second = start(client, seenSecond)) {
                assertThat(seenSecond).containsExactly("early");
                assertThat(second.of(Service.class)).isSameAs(first.of(Service.class));
                second.of(Service.class)
                        .index(
                                "added later",
                                service -> List.of(service.getMetadata().getNamespace()));
                assertThat(second.of(Service.class).count("added later", namespace))
                        .isEqualTo(1);
            }

            create("late");
            create("last");
            for (String name : List.of("early", "late", "last")) {
                assertThat(seenFirst.poll(30, TimeUnit.SECONDS)).isEqualTo(name);
            }
            assertThat(seenSecond).containsExactly("early");
        } finally {
            controlPlane.close();
        }
    }
}

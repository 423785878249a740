package org.nakhoda.controllers.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.nakhoda.controllers.LaggingApiServer;
import org.nakhoda.controllers.context.ControllerContext;

class NodeLifecycleControllerTest {
    private final LaggingApiServer api = new LaggingApiServer();
    private Instant now = Instant.parse("2026-11-22T12:00:00Z");
    private final NodeLifecycleController controller = new NodeLifecycleController(withClock(api.context()));

    private ControllerContext withClock(ControllerContext context) {
        return new ControllerContext(
                context.informers(),
                context.clients(),
                context.executor(),
                () -> now,
                context.observer(),
                context.metrics(),
                context.config());
    }

    private void heartbeat() {
        api.put(new NodeBuilder()
                .withNewMetadata()
                .withName("one")
                .withUid("one")
                .endMetadata()
                .withNewSpec()
                .endSpec()
                .withNewStatus()
                .addNewCondition()
                .withType("Ready")
                .withStatus("True")
                .withLastHeartbeatTime(now.toString())
                .endCondition()
                .endStatus()
                .build());
        api.catchUp();
    }

    private String readyAfter(Duration time) {
        now = now.plus(time);
        controller.monitorNodes();
        api.catchUp();
        return api.all("/api/v1/nodes").get(0).at("/status/conditions/0/status").asString();
    }

    @Test
    void theMonitorMarksANodeUnknownOneGracePeriodAfterItsLastHeartbeat() {
        heartbeat();
        api.start(controller.runner());
        assertThat(readyAfter(Duration.ofSeconds(30))).isEqualTo("True");

        heartbeat();
        assertThat(readyAfter(NodeLifecycleController.GRACE.minusSeconds(1))).isEqualTo("True");
        assertThat(readyAfter(Duration.ofSeconds(1))).isEqualTo("Unknown");
    }

    @Test
    void aRenewalThatTheWatchHasNotDeliveredCountsOnce() {
        heartbeat();
        api.start(controller.runner());
        api.catchUp();
        api.put(new LeaseBuilder()
                .withNewMetadata()
                .withNamespace("kube-node-lease")
                .withName("one")
                .withUid("lease")
                .endMetadata()
                .withNewSpec()
                .withRenewTime(now.atZone(ZoneOffset.UTC))
                .endSpec()
                .build());

        for (String expected : List.of("True", "Unknown")) {
            now = now.plus(NodeLifecycleController.GRACE);
            controller.monitorNodes();
            api.work();
            assertThat(api.all("/api/v1/nodes")
                            .get(0)
                            .at("/status/conditions/0/status")
                            .asString())
                    .isEqualTo(expected);
        }
    }

    @Test
    void theLastRenewalCountsAfterTheLeaseIsDeleted() {
        heartbeat();
        api.start(controller.runner());
        assertThat(readyAfter(Duration.ofSeconds(30))).isEqualTo("True");
        Lease lease = new LeaseBuilder()
                .withNewMetadata()
                .withNamespace("kube-node-lease")
                .withName("one")
                .withUid("lease")
                .endMetadata()
                .withNewSpec()
                .withRenewTime(now.atZone(ZoneOffset.UTC))
                .endSpec()
                .build();
        api.put(lease);
        api.catchUp();
        api.remove("/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/one");
        api.catchUp();

        assertThat(readyAfter(NodeLifecycleController.GRACE.minusSeconds(1))).isEqualTo("True");
        assertThat(readyAfter(Duration.ofSeconds(1))).isEqualTo("Unknown");
    }
}

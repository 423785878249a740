package org.nakhoda.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.nakhoda.it.cluster.Eventually.eventually;

import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.NodeConditionBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequest;
import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequestBuilder;
import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequestConditionBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Clock;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.pkcs.PKCS10CertificationRequest;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequestBuilder;
import org.junit.jupiter.api.Test;
import org.nakhoda.api.net.IpRange;
import org.nakhoda.client.connect.HttpsControlPlane;
import org.nakhoda.client.reconcile.ReconcileObserver;
import org.nakhoda.config.scheduler.SchedulerConfiguration;
import org.nakhoda.controllers.ControllerManager;
import org.nakhoda.controllers.context.ControllerManagerConfig;
import org.nakhoda.it.cluster.ControlPlaneCluster;
import org.nakhoda.scheduler.run.LeaderElectedScheduler;

/** The scheduler and the controllers taken out of the master: the same code in another process, over HTTPS. */
class ComponentsOverHttpsIT {
    @Test
    void a_deployment_becomes_pods_on_a_node_by_components_outside_the_master() throws Exception {
        ControlPlaneCluster cluster = ControlPlaneCluster.quiet();
        try (KubernetesClient admin = cluster.client()) {
            // given a master that runs neither, a node that nobody looks after, and a deployment
            admin.resource(new NodeBuilder()
                            .withNewMetadata()
                            .withName("remote")
                            .endMetadata()
                            .build())
                    .create();
            admin.resource(deployment()).create();
            // the master signs what is approved, for it alone has the authority's key, and does nothing else
            admin.resource(certificateRequest()).create();
            var request = admin.certificates().v1().certificateSigningRequests().withName("remote");
            request.approve(new CertificateSigningRequestConditionBuilder()
                    .withType("Approved")
                    .withStatus("True")
                    .withReason("Checked")
                    .build());
            eventually(
                    () -> assertThat(request.get().getStatus().getCertificate()).isNotEmpty());
            assertThat(admin.apps().replicaSets().inAnyNamespace().list().getItems())
                    .isEmpty();

            ExecutorService executor = Executors.newCachedThreadPool();
            ScheduledExecutorService heart = Executors.newSingleThreadScheduledExecutor();
            HttpsControlPlane forScheduler = cluster.controlPlane("scheduler", "kube-scheduler");
            HttpsControlPlane forControllers = cluster.controlPlane("controller-manager", "kube-controller-manager");
            ControllerManager controllers = new ControllerManager(
                    forControllers,
                    executor,
                    InstantSource.system(),
                    ReconcileObserver.NONE,
                    new ControllerManagerConfig(
                            Optional.of(new ControllerManagerConfig.NodeCidrs(
                                    List.of(IpRange.parse("10.244.0.0/16")), 24, 64)),
                            Optional.of(Files.readString(cluster.pki().resolve("ca.crt"))),
                            Optional.empty()));
            LeaderElectedScheduler scheduler = new LeaderElectedScheduler(
                    SchedulerConfiguration.DEFAULT, forScheduler, executor, Clock.systemUTC());

            // when both run elsewhere
            AtomicReference<RuntimeException> lastTrouble = new AtomicReference<>();
            heart.scheduleWithFixedDelay(
                    () -> {
                        try {
                            controllers.followLeadership();
                            if (forScheduler.leading()) {
                                scheduler.start();
                            }
                            keepReady(admin);
                        } catch (RuntimeException e) {
                            // as a timer would: one failed run, such as a conflict, does not cancel the next
                            lastTrouble.set(e);
                        }
                    },
                    0,
                    500,
                    TimeUnit.MILLISECONDS);
            try {
                // then the deployment has its pods, and they have their node
                eventually(() -> assertThat(admin.pods()
                                .inNamespace("default")
                                .withLabel("app", "remote")
                                .list()
                                .getItems())
                        .as("pods; the last trouble of the heart: %s", lastTrouble.get())
                        .extracting(pod -> pod.getSpec().getNodeName(), pod -> pod.getMetadata()
                                .getDeletionTimestamp())
                        .containsExactly(tuple("remote", null), tuple("remote", null)));
                eventually(() -> assertThat(
                                admin.nodes().withName("remote").get().getSpec().getPodCIDR())
                        .startsWith("10.244."));
            } finally {
                heart.shutdownNow();
                controllers.close();
                scheduler.stop();
                forScheduler.close();
                forControllers.close();
                executor.shutdownNow();
            }
        }
    }

    /** Stands in for the node's agent, whose heartbeat this test is not about. */
    private static void keepReady(KubernetesClient admin) {
        admin.nodes().withName("remote").editStatus(node -> new NodeBuilder(node)
                .withNewStatus()
                .withCapacity(
                        Map.of("cpu", new Quantity("4"), "memory", new Quantity("8Gi"), "pods", new Quantity("110")))
                .withAllocatable(
                        Map.of("cpu", new Quantity("4"), "memory", new Quantity("8Gi"), "pods", new Quantity("110")))
                .withConditions(new NodeConditionBuilder()
                        .withType("Ready")
                        .withStatus("True")
                        .withReason("KubeletReady")
                        .withLastHeartbeatTime(Clock.systemUTC().instant().toString())
                        .build())
                .endStatus()
                .build());
    }

    private static CertificateSigningRequest certificateRequest() throws Exception {
        KeyPair keys = KeyPairGenerator.getInstance("EC").generateKeyPair();
        PKCS10CertificationRequest request = new JcaPKCS10CertificationRequestBuilder(
                        new X500Name("CN=remote"), keys.getPublic())
                .build(new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate()));
        StringWriter pem = new StringWriter();
        try (JcaPEMWriter writer = new JcaPEMWriter(pem)) {
            writer.writeObject(request);
        }
        return new CertificateSigningRequestBuilder()
                .withNewMetadata()
                .withName("remote")
                .endMetadata()
                .withNewSpec()
                .withSignerName("kubernetes.io/kube-apiserver-client")
                .withRequest(Base64.getEncoder().encodeToString(pem.toString().getBytes(StandardCharsets.US_ASCII)))
                .withUsages("client auth")
                .endSpec()
                .build();
    }

    private static Deployment deployment() {
        return new DeploymentBuilder()
                .withNewMetadata()
                .withNamespace("default")
                .withName("remote")
                .endMetadata()
                .withNewSpec()
                .withReplicas(2)
                .withNewSelector()
                .addToMatchLabels("app", "remote")
                .endSelector()
                .withNewTemplate()
                .withNewMetadata()
                .addToLabels("app", "remote")
                .endMetadata()
                .withNewSpec()
                .addNewContainer()
                .withName("main")
                .withImage(Manifests.IMAGE)
                .endContainer()
                .endSpec()
                .endTemplate()
                .endSpec()
                .build();
    }
}

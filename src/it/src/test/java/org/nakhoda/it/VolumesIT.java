package org.nakhoda.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.nakhoda.it.cluster.Eventually.eventually;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.security.Signature;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.Date;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.x509.CertificateRequest;
import org.nakhoda.api.x509.Pem;
import org.nakhoda.it.cluster.Kubectl;
import org.nakhoda.it.cluster.Shell;
import org.nakhoda.it.cluster.TestCluster;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Persistent volumes, with what a new cluster has. */
class VolumesIT {
    private Kubectl kubectl;
    private String namespace;

    @BeforeEach
    void makeNamespace() {
        TestCluster cluster = TestCluster.shared();
        kubectl = cluster.kubectl();
        namespace = cluster.newNamespace("volumes");
    }

    private String in(String command, Object... arguments) {
        return kubectl.ok("-n " + namespace + " " + command, arguments).strip();
    }

    private void runPod(String volume) {
        kubectl.apply("""
                apiVersion: v1
                kind: Pod
                metadata: {name: db, namespace: %s}
                spec:
                  terminationGracePeriodSeconds: 1
                  containers: [{name: main, image: %s, volumeMounts: [{name: data, mountPath: /data}]}]
                  volumes: [{name: data, %s}]
                """.formatted(namespace, Manifests.IMAGE, volume));
        in("wait pod/db --for=condition=Ready --timeout=120s");
    }

    /** As Velero's pods do. */
    private void assertThatABackupPodCanMount(String volume) {
        kubectl.apply("""
                apiVersion: v1
                kind: Pod
                metadata: {name: backup, namespace: %s}
                spec:
                  terminationGracePeriodSeconds: 1
                  containers: [{name: main, image: %s, volumeMounts: [{name: data, mountPath: /data, mountPropagation: HostToContainer}]}]
                  volumes: [{name: data, hostPath: {path: '%s/node/kubelet/pods/%s/volumes/kubernetes.io~local-volume/%s'}}]
                """.formatted(
                        namespace,
                        Manifests.IMAGE,
                        TestCluster.shared().data(),
                        in("get pod db -o jsonpath={.metadata.uid}"),
                        volume));
        eventually(() -> assertThat(in("exec backup -- ls /data")).isEqualTo("kept"));
        in("delete pod backup");
    }

    @Test
    void a_claim_that_says_only_its_size_keeps_its_data_from_pod_to_pod_and_takes_it_along() {
        kubectl.apply("""
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: data, namespace: %s}
                spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
                """.formatted(namespace));
        eventually(() -> assertThat(in("get events")).contains("WaitForFirstConsumer"));

        runPod("persistentVolumeClaim: {claimName: data}");
        in("exec db -- touch /data/kept");
        in("delete pod db");
        runPod("persistentVolumeClaim: {claimName: data}");

        assertThat(in("exec db -- ls /data")).isEqualTo("kept");
        String volume = in("get pvc data -o jsonpath={.spec.volumeName}");
        assertThatABackupPodCanMount(volume);
        in("delete pod db");
        in("delete pvc data");
        eventually(() ->
                assertThat(kubectl.ok("get pv %s --ignore-not-found", volume)).isEmpty());
    }

    @Test
    void a_pod_starts_when_its_certificate_is_issued_and_gets_the_api_servers_trust_bundle() throws Exception {
        kubectl.apply("""
        apiVersion: v1
        kind: Pod
        metadata: {name: tls, namespace: %s}
        spec:
          terminationGracePeriodSeconds: 1
          securityContext: {runAsUser: 1000}
          containers: [{name: main, image: %s, command: [sleep, "100000"], volumeMounts: [{name: tls, mountPath: /tls}]}]
          volumes:
          - name: tls
            projected:
              sources:
              - podCertificate: {signerName: example.com/test, keyType: ECDSAP256, credentialBundlePath: bundle.pem}
              - clusterTrustBundle: {signerName: kubernetes.io/kube-apiserver-serving, labelSelector: {}, path: ca.pem}
        """.formatted(namespace, Manifests.IMAGE));
        JsonNode request = eventually(() -> Json.parse(in("get podcertificaterequests -o json"))
                .path("items")
                .required(0));
        PublicKey key = CertificateRequest.parse(Base64.getDecoder()
                        .decode(request.at("/spec/stubPKCS10Request").asString()))
                .publicKey();

        String certificate = issue((ObjectNode) request, key);

        in("wait pod/tls --for=condition=Ready --timeout=120s");
        String bundle = in("exec tls -- cat /tls/bundle.pem");
        assertThat(bundle).endsWith(certificate.strip());
        Signature signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign(Pem.privateKey(bundle));
        byte[] signed = signature.sign();
        signature.initVerify(key);
        assertThat(signature.verify(signed)).isTrue();
        assertThat(Pem.certificates(in("exec tls -- cat /tls/ca.pem")))
                .isEqualTo(
                        Pem.certificates(in("exec tls -- cat /var/run/secrets/kubernetes.io/serviceaccount/ca.crt")));
    }

    /** Acts as the signer. */
    private String issue(ObjectNode request, PublicKey key) throws Exception {
        Instant start = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        Instant end = start.plus(Duration.ofHours(1));
        X500Name name = new X500Name("CN=test");
        String certificate = Pem.encode(
                Pem.CERTIFICATE,
                new JcaX509v3CertificateBuilder(name, BigInteger.ONE, Date.from(start), Date.from(end), name, key)
                        .build(new JcaContentSignerBuilder("SHA256withECDSA")
                                .build(KeyPairGenerator.getInstance("EC")
                                        .generateKeyPair()
                                        .getPrivate()))
                        .getEncoded());
        request.putObject("status")
                .put("certificateChain", certificate)
                .put("notBefore", start.toString())
                .put("notAfter", end.toString())
                .put("beginRefreshAt", start.plus(Duration.ofMinutes(30)).toString())
                .putArray("conditions")
                .addObject()
                .put("type", "Issued")
                .put("status", "True")
                .put("reason", "Signed")
                .put("lastTransitionTime", start.toString());
        String path = "/apis/certificates.k8s.io/v1/namespaces/%s/podcertificaterequests/%s/status"
                .formatted(namespace, request.at("/metadata/name").asString());
        assertThat(kubectl.withInput(request.toString(), "replace", "--raw", path, "-f", "-")
                        .toString())
                .contains("Issued");
        return certificate;
    }

    @Test
    void a_local_block_volume_is_a_device_in_its_container(@TempDir Path folder) throws IOException {
        Shell node = TestCluster.shared().onNode();
        Path disk = Files.writeString(folder.resolve("disk"), "label" + " ".repeat((1 << 20) - 5));
        Shell.Result attached = node.run("losetup", "--find", "--show", disk.toString());
        assumeTrue(attached.exit() == 0, "needs loop devices");
        String device = attached.out().strip();
        try {
            kubectl.apply("""
                apiVersion: v1
                kind: PersistentVolume
                metadata: {name: %1$s}
                spec:
                  {storageClassName: %1$s, volumeMode: Block, accessModes: [ReadWriteOnce], capacity: {storage: 1Mi}, local: {path: %2$s},
                   nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: Exists}]}]}}}
                ---
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: data, namespace: %1$s}
                spec: {storageClassName: %1$s, volumeMode: Block, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}
                ---
                apiVersion: v1
                kind: Pod
                metadata: {name: db, namespace: %1$s}
                spec:
                  terminationGracePeriodSeconds: 1
                  containers: [{name: main, image: %3$s, volumeDevices: [{name: data, devicePath: /dev/data}]}]
                  volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
                """.formatted(namespace, device, Manifests.IMAGE));
            in("wait pod/db --for=condition=Ready --timeout=120s");

            assertThat(in("exec db -- head -c 5 /dev/data")).isEqualTo("label");
            in("delete pod/db pvc/data pv/" + namespace);
        } finally {
            node.run("losetup", "--detach", device);
        }
    }

    @Test
    void a_claim_grows_under_its_running_pod() {
        kubectl.apply("""
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: data, namespace: %s}
                spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
                """.formatted(namespace));
        runPod("persistentVolumeClaim: {claimName: data}");

        in("patch pvc data -p {\"spec\":{\"resources\":{\"requests\":{\"storage\":\"2Gi\"}}}}");

        eventually(() -> assertThat(in("get pvc data -o jsonpath={.status.capacity.storage}"))
                .isEqualTo("2Gi"));
        assertThat(in("get pod db -o jsonpath={.status.containerStatuses[0].restartCount}"))
                .isEqualTo("0");
    }

    @Test
    void an_ephemeral_volume_goes_with_its_pod() {
        runPod(
                "ephemeral: {volumeClaimTemplate: {spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}}");
        assertThat(in("get pvc db-data -o jsonpath={.status.phase}")).isEqualTo("Bound");

        in("delete pod db");

        eventually(() -> assertThat(in("get pvc -o name")).isEmpty());
    }
}

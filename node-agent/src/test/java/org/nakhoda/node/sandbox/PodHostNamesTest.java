package org.nakhoda.node.sandbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.node.spec.PodFixtures.container;

import io.fabric8.kubernetes.api.model.HostAlias;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.node.cri.v1.DNSConfig;
import org.nakhoda.node.spec.PodFixtures;
import org.nakhoda.node.spec.RandomText;

class PodHostNamesTest {
    @TempDir
    private Path folder;

    private final PodHostNames names = new PodHostNames("node-1", "cluster.local");

    private static Pod pod() {
        return PodFixtures.pod(container("a"));
    }

    private DNSConfig resolve(Pod pod) throws Exception {
        Path host = Files.writeString(
                folder.resolve("resolv.conf"), "nameserver 192.0.2.1\nsearch corp.example\noptions timeout:1\n");
        return new PodDnsConfigurer("10.96.0.10", "cluster.local", host).of(pod);
    }

    @Test
    void podsAskClusterDnsFirst() throws Exception {
        DNSConfig config = resolve(pod());

        assertThat(config.getServersList()).containsExactly("10.96.0.10");
        assertThat(config.getSearchesList())
                .containsExactly("shop.svc.cluster.local", "svc.cluster.local", "cluster.local", "corp.example");
        assertThat(config.getOptionsList()).containsExactly("ndots:5");
    }

    @Test
    void podsOnTheHostsNetworkAskWhomTheHostAsks() throws Exception {
        Pod pod =
                new PodBuilder(pod()).editSpec().withHostNetwork(true).endSpec().build();
        Pod withCluster = new PodBuilder(pod)
                .editSpec()
                .withDnsPolicy("ClusterFirstWithHostNet")
                .endSpec()
                .build();

        assertThat(resolve(pod).getServersList()).containsExactly("192.0.2.1");
        assertThat(resolve(withCluster).getServersList()).containsExactly("10.96.0.10");
    }

    @Test
    void aResolverThatOnlyTheHostReachesIsNoPods() throws Exception {
        Path stub = Files.writeString(folder.resolve("stub.conf"), "nameserver 127.0.0.53\nsearch corp.example\n");
        Path behind = folder.resolve("behind.conf");
        Pod pod = new PodBuilder(pod())
                .editSpec()
                .withDnsPolicy("Default")
                .endSpec()
                .build();
        Pod onHost =
                new PodBuilder(pod).editSpec().withHostNetwork(true).endSpec().build();
        PodDnsConfigurer resolution = new PodDnsConfigurer("10.96.0.10", "cluster.local", stub, behind);

        assertThat(resolution.of(pod).getServersList()).containsExactly("10.96.0.10");
        assertThat(resolution.of(onHost).getServersList()).containsExactly("127.0.0.53");

        Files.writeString(behind, "nameserver 192.0.2.1\nnameserver 192.0.2.2\n");
        assertThat(resolution.of(pod).getServersList()).containsExactly("192.0.2.1", "192.0.2.2");
        assertThat(resolution.of(pod).getSearchesList()).containsExactly("corp.example");
    }

    @Test
    void theHostsFileMayHaveCommentsInAnyEncodingAndLinkLocalServers() throws Exception {
        Path host = Files.writeString(
                folder.resolve("odd.conf"),
                "# g\u00e9n\u00e9r\u00e9\nnameserver fe80::1%3\nnameserver 192.0.2.1 # first\nnameserver 192.0.2.2\nsearch lan. .\n",
                StandardCharsets.ISO_8859_1);
        Pod pod = new PodBuilder(pod())
                .editSpec()
                .withDnsPolicy("Default")
                .endSpec()
                .build();

        DNSConfig config = new PodDnsConfigurer("10.96.0.10", "cluster.local", host).of(pod);

        assertThat(config.getServersList()).containsExactly("192.0.2.1", "192.0.2.2");
        assertThat(config.getSearchesList()).containsExactly("lan");
    }

    @Test
    void aPodsOwnResolverSettingsGoBeforeOthers() throws Exception {
        Pod pod = new PodBuilder(pod())
                .editSpec()
                .withDnsPolicy("None")
                .withNewDnsConfig()
                .withNameservers("192.0.2.9")
                .withSearches("mine.example")
                .addNewOption("ndots", "2")
                .endDnsConfig()
                .endSpec()
                .build();

        DNSConfig config = resolve(pod);

        assertThat(config.getServersList()).containsExactly("192.0.2.9");
        assertThat(config.getSearchesList()).containsExactly("mine.example");
        assertThat(config.getOptionsList()).containsExactly("ndots:2");
    }

    @Test
    void aPodKnowsItselfByItsFullNameInItsSubdomain() throws Exception {
        Pod pod = new PodBuilder(pod())
                .editSpec()
                .withHostname("db-0")
                .withSubdomain("db")
                .addNewHostAlias()
                .withIp("192.0.2.5")
                .withHostnames("foo", "bar")
                .endHostAlias()
                .endSpec()
                .build();
        Path hosts = folder.resolve("etc-hosts");

        names.writeHosts(pod, List.of("10.244.0.5"), hosts);

        assertThat(Files.readAllLines(hosts))
                .contains("10.244.0.5\tdb-0.db.shop.svc.cluster.local\tdb-0", "192.0.2.5\tfoo\tbar");
    }

    @Test
    void aNameOfThePodsOwnChoiceGoesBeforeHostNameAndSubdomain() throws Exception {
        Pod pod = new PodBuilder(pod())
                .editSpec()
                .withHostname("db-0")
                .withSubdomain("db")
                .withHostnameOverride("kdc.corp.example")
                .endSpec()
                .build();
        Path hosts = folder.resolve("etc-hosts");

        names.writeHosts(pod, List.of("10.244.0.5"), hosts);

        assertThat(names.hostname(pod)).isEqualTo("kdc.corp.example");
        assertThat(Files.readAllLines(hosts)).contains("10.244.0.5\tkdc.corp.example");
    }

    @Test
    void aHostNameIsCutToWhatTheKernelTakes() {
        Pod pod = new PodBuilder(pod())
                .editMetadata()
                .withName("a".repeat(62) + "-" + "b".repeat(20))
                .endMetadata()
                .build();

        assertThat(names.hostname(pod)).isEqualTo("a".repeat(62));
    }

    @Test
    void aHostsFileThatAContainerHasEnlargedIsReplacedInPlaceWithoutBeingRead() throws Exception {
        Path hosts = folder.resolve("etc-hosts");
        names.writeHosts(pod(), List.of("10.244.0.5"), hosts);
        String written = Files.readString(hosts);
        try (RandomAccessFile mounted = new RandomAccessFile(hosts.toFile(), "rw")) {
            // Sparse, and larger than any Java array.
            mounted.setLength(3L << 30);

            names.writeHosts(pod(), List.of("10.244.0.5"), hosts);

            assertThat(mounted.length()).isEqualTo(written.length());
        }
        assertThat(hosts).hasContent(written);
    }

    @Test
    void everyAliasIsOneLineWithExactlyItsNames() throws Exception {
        Path hosts = folder.resolve("etc-hosts");
        RandomText.forAll(IllegalArgumentException.class, text -> {
            String name = text.next();
            Pod pod = pod();
            pod.getSpec().setHostAliases(List.of(new HostAlias(List.of(name), "192.0.2.5")));

            names.writeHosts(pod, List.of(), hosts);

            List<String> lines = Files.readAllLines(hosts);
            assertThat(lines).hasSize(10);
            assertThat(lines.get(9).split("[\\s#\\x00]", -1)).containsExactly("192.0.2.5", name);
        });
    }

    @Test
    void noResolverSettingLeavesItsLine() throws Exception {
        PodDnsConfigurer resolution =
                new PodDnsConfigurer("10.96.0.10", "cluster.local", Files.createFile(folder.resolve("empty")));
        RandomText.forAll(IllegalArgumentException.class, text -> {
            Pod pod = new PodBuilder(pod())
                    .editSpec()
                    .withNewDnsConfig()
                    .withSearches(text.next())
                    .addNewOption(text.next(), text.next())
                    .endDnsConfig()
                    .endSpec()
                    .build();

            DNSConfig config = resolution.of(pod);

            assertThat(config.getSearchesList().toString() + config.getOptionsList())
                    .doesNotContain("\n", "\r", "\0");
        });
    }
}

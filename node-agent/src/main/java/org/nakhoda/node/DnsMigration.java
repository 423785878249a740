package org.nakhoda.node;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.client.connect.ClientConfiguration;
import org.nakhoda.client.informer.Informers;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.host.certificate.CertificateFiles;
import org.nakhoda.host.datadir.DnsFiles;
import org.nakhoda.node.dns.ZonePublisher;
import org.nakhoda.node.dns.ZoneSource;
import org.nakhoda.node.firewall.NftCommand;
import org.nakhoda.node.masters.MasterAddressTracker;
import org.nakhoda.node.proxy.DnsRefusalDropChain;

/**
 * Prepares the upgrade from a release whose agent served DNS itself, while that agent still runs. It publishes the zone once, so that the
 * DNS process can take the port as soon as the agent lets go of it.
 */
final class DnsMigration {
    private static final int SYNC_TIMEOUT_SECONDS = 20;

    private DnsMigration() {}

    static void run(Settings settings) throws Exception {
        DataDirectoryLayout layout = new DataDirectoryLayout(settings.dataDir());
        Path pki = layout.pki();
        CertificateFiles known = new CertificateFiles(pki, "kubelet-client");
        IpAddress address = IpAddress.parse(settings.dnsServiceAddress());
        ExecutorService executor = Executors.newCachedThreadPool();
        try (MasterAddressTracker masters = MasterAddressTracker.of(settings, InstantSource.system());
                KubernetesClient client = ClientConfiguration.byCertificate(
                                settings.apiServer(), pki.resolve("ca.crt"), known.certificate(), known.key())
                        .named("kubelet")
                        .withServers(masters.servers())
                        .open();
                Informers informers = new Informers(client, executor);
                ZonePublisher publisher = new ZonePublisher(
                        ZoneSource.of(settings.clusterDomain(), informers),
                        DnsFiles.of(layout).zone(),
                        warnings -> {})) {
            informers.start();
            informers.synced().toCompletableFuture().get(SYNC_TIMEOUT_SECONDS, TimeUnit.SECONDS);
            publisher.serveAt(List.of(address));
        } finally {
            executor.shutdownNow();
        }
        NftCommand.HOST.load(DnsRefusalDropChain.additionToTable(address));
    }
}

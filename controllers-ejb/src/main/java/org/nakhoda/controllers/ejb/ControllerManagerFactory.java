package org.nakhoda.controllers.ejb;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.InstantSource;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nakhoda.client.component.ComponentContext;
import org.nakhoda.client.component.ControlPlaneComponentType;
import org.nakhoda.client.connect.ClientConfiguration;
import org.nakhoda.client.reconcile.WorkQueueMetrics;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.controllers.ControllerManager;
import org.nakhoda.controllers.context.ClusterCa;
import org.nakhoda.controllers.context.ControllerManagerConfig;
import org.nakhoda.controllers.context.ControllerManagerConfig.LoadBalancerConfig;
import org.nakhoda.controllers.context.ControllerManagerConfig.NodeCidrs;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the controller manager from the settings. A master whose controllers run elsewhere still signs certificates.
 *
 * <p>Public because the launcher gives the beans another class loader than the rest of their package.
 */
public final class ControllerManagerFactory {
    private static final Logger LOG = LoggerFactory.getLogger(ControllerManagerFactory.class);
    /** A Service on this port would lock the administrators out of every node. */
    private static final int SSH_PORT = 22;
    /** Where every agent serves kube-proxy's health check. */
    private static final int PROXY_HEALTH_PORT = 10256;

    private ControllerManagerFactory() {}

    public static ControllerManager create(ComponentContext context) {
        Optional<Settings> settings = context.settings();
        Optional<Settings> masterSettings =
                settings.filter(it -> context.connection().isEmpty());
        ControllerManagerConfig config = new ControllerManagerConfig(
                settings.map(it -> new NodeCidrs(it.clusterCidrs(), it.nodeCidrMask(), it.nodeCidrMaskIpv6())),
                masterSettings
                        .map(it -> read(it.dataDir().resolve("pki").resolve("ca.crt")))
                        .or(() -> context.connection().flatMap(ClientConfiguration::certificateAuthority)),
                masterSettings.flatMap(ControllerManagerFactory::signer),
                settings.flatMap(ControllerManagerFactory::balancers));
        return new ControllerManager(
                context.controlPlane(),
                context.executor(),
                InstantSource.system(),
                new WorkQueueMetrics(context.controlPlane().metrics(ControlPlaneComponentType.CONTROLLERS.component())),
                config,
                context.embeddedComponentsDisabled());
    }

    private static Optional<LoadBalancerConfig> balancers(Settings settings) {
        return settings.balancerAddresses()
                .map(pool -> new LoadBalancerConfig(
                        pool,
                        Stream.concat(
                                        Stream.of(
                                                SSH_PORT,
                                                PROXY_HEALTH_PORT,
                                                settings.apiPort(),
                                                settings.kubeletPort(),
                                                settings.masterPorts().peer(),
                                                settings.masterPorts().raft(),
                                                settings.masterPorts().database()),
                                        settings.metrics().exposedPorts().stream())
                                .collect(Collectors.toUnmodifiableSet())));
    }

    /** Only a master's process may sign with the cluster CA. */
    private static Optional<ClusterCa> signer(Settings settings) {
        Path pki = settings.dataDir().resolve("pki");
        try {
            return Optional.of(ClusterCa.load(pki.resolve("ca.crt"), pki.resolve("ca.key")));
        } catch (IOException | GeneralSecurityException e) {
            LOG.warn("Certificate signing is disabled: failed to load the cluster CA from {}: {}", pki, e.toString());
            return Optional.empty();
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException("Failed to read the cluster CA certificate " + file, e);
        }
    }
}

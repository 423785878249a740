package org.nakhoda.controllers.ejb;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.ejb.Schedule;
import jakarta.ejb.Singleton;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.nakhoda.client.component.ComponentHost;
import org.nakhoda.client.component.ComponentLifecycle;
import org.nakhoda.client.component.ControlPlaneComponent;
import org.nakhoda.client.connect.ClientConfiguration;
import org.nakhoda.client.reconcile.ReconcileObserver;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.controllers.ControllerManager;
import org.nakhoda.controllers.context.ClusterCa;
import org.nakhoda.controllers.context.ControllerManagerConfig;
import org.nakhoda.controllers.context.ControllerManagerConfig.Balancers;
import org.nakhoda.controllers.context.ControllerManagerConfig.NodeCidrs;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The controllers' heartbeat: once a second it makes sure that they work exactly while this process leads. No change
 * waits for a beat. In the master the control plane is injected; on any other server it is reached over HTTPS. A master that is
 * told to leave the controllers to others still signs certificates.
 */
@Singleton
@Startup
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class ControllerManagerBean {
    private static final Logger LOG = LoggerFactory.getLogger(ControllerManagerBean.class);
    /** A service that took it would lock the administrators out of every node. */
    private static final int SSH_PORT = 22;
    /** Where every agent serves kube-proxy's health check. */
    private static final int PROXY_HEALTH_PORT = 10256;

    @Inject
    private Instance<ComponentHost> deployment;

    @Resource
    private ManagedThreadFactory threads;

    private ComponentLifecycle component;

    @PostConstruct
    void prepare() {
        component = new ComponentLifecycle(
                ControlPlaneComponent.CONTROLLERS,
                deployment.stream().findFirst(),
                threads,
                ControllerManagerBean::work);
    }

    @Schedule(hour = "*", minute = "*", second = "*", persistent = false)
    void beat() {
        component.beat();
    }

    ComponentLifecycle component() {
        return component;
    }

    @PreDestroy
    void stop() {
        component.close();
    }

    private static ComponentLifecycle.Work work(ComponentLifecycle.Place place) {
        Optional<Settings> settings = place.settings();
        Optional<Settings> ofMaster = settings.filter(it -> place.connection().isEmpty());
        ControllerManagerConfig facts = new ControllerManagerConfig(
                settings.map(it -> new NodeCidrs(it.clusterCidrs(), it.nodeCidrMask(), it.nodeCidrMaskIpv6())),
                ofMaster.map(it -> read(it.dataDir().resolve("pki").resolve("ca.crt")))
                        .or(() -> place.connection().flatMap(ClientConfiguration::certificateAuthority)),
                ofMaster.flatMap(ControllerManagerBean::signer),
                settings.flatMap(ControllerManagerBean::balancers));
        ControllerManager manager = new ControllerManager(
                place.controlPlane(),
                place.executor(),
                InstantSource.system(),
                ReconcileObserver.NONE,
                facts,
                place.leftToOthers());
        return new ComponentLifecycle.Work(manager::beat, manager::close);
    }

    private static Optional<Balancers> balancers(Settings settings) {
        return settings.balancerAddresses()
                .map(pool -> new Balancers(
                        pool,
                        Set.copyOf(List.of(
                                SSH_PORT,
                                PROXY_HEALTH_PORT,
                                settings.apiPort(),
                                settings.kubeletPort(),
                                settings.masterPorts().peer(),
                                settings.masterPorts().raft(),
                                settings.masterPorts().database()))));
    }

    /** The API server's process, and no other, may sign with the cluster's authority. */
    private static Optional<ClusterCa> signer(Settings settings) {
        Path pki = settings.dataDir().resolve("pki");
        try {
            return Optional.of(ClusterCa.load(pki.resolve("ca.crt"), pki.resolve("ca.key")));
        } catch (IOException | GeneralSecurityException e) {
            LOG.warn("Certificate signing is disabled: failed to load the CA in {}: {}", pki, e.toString());
            return Optional.empty();
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException("the cluster's CA certificate " + file + " cannot be read", e);
        }
    }
}

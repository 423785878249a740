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
import java.util.Optional;
import org.nakhoda.client.component.ComponentHost;
import org.nakhoda.client.component.ControlPlaneComponentType;
import org.nakhoda.client.component.EjbComponentBridge;
import org.nakhoda.controllers.ControllerManager;

/**
 * The schedule of the controllers' periodic work. Changes never wait for these timers: informers wake the controllers at once. Each
 * method hands its task to a managed thread and returns, so a slow task delays no other.
 */
@Singleton
@Startup
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class ControllerManagerBean {
    /** Unsatisfied outside the WAR, where the API server is reached over HTTPS. */
    @Inject
    private Instance<ComponentHost> host;

    @Resource
    private ManagedThreadFactory threads;

    private EjbComponentBridge<ControllerManager> lifecycle;

    /** Every second: starts the controllers if this process has become the leader, and stops them if it no longer is. */
    @Schedule(hour = "*", minute = "*", second = "*", persistent = false)
    void followLeadership() {
        lifecycle.followLeadership();
    }

    /** Every second: marks and taints the nodes whose heartbeat is overdue. */
    @Schedule(hour = "*", minute = "*", second = "*", persistent = false)
    void monitorNodes() {
        lifecycle.submit(ControllerManager::monitorNodes);
    }

    /** Every 15 seconds: evaluates the HorizontalPodAutoscalers. */
    @Schedule(hour = "*", minute = "*", second = "*/15", persistent = false)
    void autoscale() {
        lifecycle.submit(ControllerManager::autoscale);
    }

    /** Every 20 seconds: deletes terminated pods above the threshold. */
    @Schedule(hour = "*", minute = "*", second = "*/20", persistent = false)
    void collectTerminatedPods() {
        lifecycle.submit(ControllerManager::collectTerminatedPods);
    }

    /** Every 30 seconds: lets the garbage collector discover new API resources. */
    @Schedule(hour = "*", minute = "*", second = "*/30", persistent = false)
    void discoverResources() {
        lifecycle.submit(ControllerManager::discoverResources);
    }

    /** Every minute: reconciles the next 1,000 objects of one controller, and so all controllers in rotation. */
    @Schedule(hour = "*", minute = "*", second = "7", persistent = false)
    void resync() {
        lifecycle.submit(ControllerManager::resync);
    }

    /** Every 5 minutes: recalculates the usage of the ResourceQuotas. */
    @Schedule(hour = "*", minute = "*/5", second = "37", persistent = false)
    void recalculateQuotas() {
        lifecycle.submit(ControllerManager::recalculateQuotas);
    }

    /** Every day: invalidates and deletes unused legacy service account tokens. */
    @Schedule(hour = "0", minute = "0", second = "52", persistent = false)
    void cleanUpLegacyTokens() {
        lifecycle.submit(ControllerManager::cleanUpLegacyTokens);
    }

    @PostConstruct
    void init() {
        start(host, threads);
    }

    EjbComponentBridge<ControllerManager> start(Instance<ComponentHost> hosts, ManagedThreadFactory threadFactory) {
        lifecycle = new EjbComponentBridge<>(
                ControlPlaneComponentType.CONTROLLERS,
                hosts.stream().findFirst(),
                threadFactory,
                context -> Optional.of(ControllerManagerFactory.create(context)));
        return lifecycle;
    }

    @PreDestroy
    void stop() {
        lifecycle.close();
    }
}

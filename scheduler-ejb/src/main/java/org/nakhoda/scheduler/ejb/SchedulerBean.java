package org.nakhoda.scheduler.ejb;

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
import java.time.Clock;
import java.util.Optional;
import org.nakhoda.client.component.ComponentContext;
import org.nakhoda.client.component.ComponentHost;
import org.nakhoda.client.component.ControlPlaneComponentType;
import org.nakhoda.client.component.EjbComponentBridge;
import org.nakhoda.config.scheduler.SchedulerConfiguration;
import org.nakhoda.scheduler.run.LeaderElectedScheduler;

/**
 * The schedule of the scheduler's periodic work. New pods and cluster changes never wait for these timers: informers wake the
 * scheduler at once. Each method hands its task to a managed thread and returns.
 */
@Singleton
@Startup
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class SchedulerBean {
    /** Unsatisfied outside the WAR, where the API server is reached over HTTPS. */
    @Inject
    private Instance<ComponentHost> host;

    @Resource
    private ManagedThreadFactory threads;

    private EjbComponentBridge<LeaderElectedScheduler> lifecycle;

    /** Every second: starts the scheduler if this process has become the leader, and stops it if it no longer is. */
    @Schedule(hour = "*", minute = "*", second = "*", persistent = false)
    void followLeadership() {
        lifecycle.followLeadership();
    }

    /** Every second: retries the pods that have been unschedulable for five minutes without a change that might help them. */
    @Schedule(hour = "*", minute = "*", second = "*", persistent = false)
    void retryUnschedulablePods() {
        lifecycle.submit(LeaderElectedScheduler::retryUnschedulablePods);
    }

    /** Every second: deletes expired WhatIf objects, and retries those whose result could not be written. */
    @Schedule(hour = "*", minute = "*", second = "*", persistent = false)
    void sweepWhatIfs() {
        lifecycle.submit(LeaderElectedScheduler::sweepWhatIfs);
    }

    @PostConstruct
    void init() {
        start(host, threads);
    }

    EjbComponentBridge<LeaderElectedScheduler> start(
            Instance<ComponentHost> hosts, ManagedThreadFactory threadFactory) {
        lifecycle = new EjbComponentBridge<>(
                ControlPlaneComponentType.SCHEDULER, hosts.stream().findFirst(), threadFactory, SchedulerBean::create);
        return lifecycle;
    }

    @PreDestroy
    void stop() {
        lifecycle.close();
    }

    private static Optional<LeaderElectedScheduler> create(ComponentContext context) {
        if (context.embeddedComponentsDisabled()) {
            return Optional.empty();
        }
        return Optional.of(new LeaderElectedScheduler(
                context.settings().map(SchedulerConfiguration::of).orElse(SchedulerConfiguration.DEFAULT),
                context.controlPlane(),
                context.executor(),
                Clock.systemUTC()));
    }
}

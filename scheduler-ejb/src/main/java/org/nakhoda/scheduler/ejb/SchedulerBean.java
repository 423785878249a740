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
import org.nakhoda.client.component.ComponentHost;
import org.nakhoda.client.component.ComponentLifecycle;
import org.nakhoda.client.component.ControlPlaneComponent;
import org.nakhoda.config.scheduler.SchedulerConfiguration;
import org.nakhoda.scheduler.run.SchedulerLoop;

/**
 * The scheduler's heartbeat: once a second it makes sure that the loop runs exactly while this process leads. No pod waits
 * for a beat. In the master the control plane is injected; on any other server it is reached over HTTPS. A master may be told to
 * leave the work to others.
 */
@Singleton
@Startup
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class SchedulerBean {
    @Inject
    private Instance<ComponentHost> deployment;

    @Resource
    private ManagedThreadFactory threads;

    private ComponentLifecycle component;

    @PostConstruct
    void prepare() {
        component = new ComponentLifecycle(
                ControlPlaneComponent.SCHEDULER, deployment.stream().findFirst(), threads, SchedulerBean::work);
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
        if (place.leftToOthers()) {
            return ComponentLifecycle.Work.NONE;
        }
        SchedulerLoop loop = new SchedulerLoop(
                place.settings().map(SchedulerConfiguration::of).orElse(SchedulerConfiguration.DEFAULT),
                place.controlPlane(),
                place.executor(),
                Clock.systemUTC());
        return new ComponentLifecycle.Work(
                () -> {
                    if (place.controlPlane().leading()) {
                        loop.start();
                    } else {
                        loop.stop();
                    }
                },
                loop::stop);
    }
}

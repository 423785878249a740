package org.nakhoda.scheduler.ejb;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.ejb.Schedule;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.enterprise.concurrent.ManagedThreadFactory;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import org.nakhoda.client.component.CalendarSchedule;
import org.nakhoda.client.component.ComponentHost;
import org.nakhoda.client.component.TimerEmulator;

/**
 * Replaces {@link SchedulerBean} in WildFly, whose timers leak class loaders (see the WAR's {@code jboss-ejb3.xml}). It holds
 * that bean as a plain object, and a managed thread calls its {@code @Schedule} methods.
 */
@Startup
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class SchedulerWithoutTimer {
    private final SchedulerBean bean = new SchedulerBean();

    @Inject
    private Instance<ComponentHost> host;

    @Resource
    private ManagedThreadFactory threads;

    @PostConstruct
    void start() {
        bean.start(host, threads).emulateTimers(timers(bean));
    }

    @PreDestroy
    void stop() {
        bean.stop();
    }

    static TimerEmulator timers(SchedulerBean bean) {
        return new TimerEmulator(bean, Schedule.class, it -> new CalendarSchedule(it.hour(), it.minute(), it.second()));
    }
}

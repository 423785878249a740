package org.nakhoda.controllers.ejb;

import jakarta.annotation.PostConstruct;
import jakarta.ejb.Startup;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;

/** The class of the bean in WildFly; the WAR's {@code jboss-ejb3.xml} says why. */
@Startup
@TransactionAttribute(TransactionAttributeType.NOT_SUPPORTED)
public class ControllerManagerWithoutTimer extends ControllerManagerBean {
    @PostConstruct
    void begin() {
        component().keepBeating();
    }

    /** Hides the schedule. */
    @Override
    void beat() {}
}

package org.nakhoda.apiserver.servlet;

import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import org.nakhoda.apiserver.start.Master;
import org.nakhoda.client.ControlPlane;
import org.nakhoda.client.connect.HttpClients;

/** The application's one master, as its servlet and its EJBs find it. */
@ApplicationScoped
public class MasterBean {
    private final Master master = new Master();

    public Master master() {
        return master;
    }

    @Produces
    @ApplicationScoped
    public ControlPlane controlPlane() {
        return master.controlPlane();
    }

    /** Idempotent. */
    @PreDestroy
    public void stop() {
        master.stop();
        HttpClients.endAll();
    }
}

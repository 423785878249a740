package org.nakhoda.apiserver.servlet;

import jakarta.inject.Inject;
import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;

/** Starts the master as soon as the container has this application's classes, and stops it before they go. */
public class MasterListener implements ServletContextListener {
    @Inject
    private MasterBean bean;

    @Override
    public void contextInitialized(ServletContextEvent event) {
        JarResources.forget(event.getServletContext());
        bean.master().start();
    }

    @Override
    public void contextDestroyed(ServletContextEvent event) {
        bean.stop();
    }
}

package org.nakhoda.client.component;

import java.util.Optional;
import org.nakhoda.client.ClusterConnection;
import org.nakhoda.config.settings.Settings;

/** The WAR around a component; an EJB module that is deployed in another application has none. */
public interface ComponentHost {
    /** Empty until the settings are resolved and the data directory is prepared: servers start EJBs before that. */
    Optional<Settings> settings();

    /** The master in this process. */
    ClusterConnection controlPlane();

    /** Servers differ in what they stop first; the hook runs while the API server still responds. */
    void beforeStop(Runnable hook);
}

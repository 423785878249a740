package org.nakhoda.client.component;

import java.util.Optional;
import java.util.concurrent.Executor;
import org.nakhoda.client.ClusterConnection;
import org.nakhoda.client.connect.ClientConfiguration;
import org.nakhoda.config.settings.Settings;

/**
 * What the scheduler or the controller manager is created from.
 *
 * @param connection how a remote API server is reached; empty inside a master
 */
public record ComponentContext(
        ClusterConnection controlPlane,
        Executor executor,
        Optional<Settings> settings,
        Optional<ClientConfiguration> connection) {
    /** Whether this is a master whose scheduler and controllers are configured to run in other processes. */
    public boolean embeddedComponentsDisabled() {
        return connection.isEmpty() && !settings.orElseThrow().embeddedComponents();
    }
}

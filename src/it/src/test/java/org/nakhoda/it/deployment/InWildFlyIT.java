package org.nakhoda.it.deployment;

import java.io.IOException;
import java.util.Map;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.nakhoda.config.settings.FreePorts;
import org.nakhoda.it.servers.ServerProduct;

@Tag("wildfly")
class InWildFlyIT extends WarDeploymentContract {
    @RegisterExtension
    static final ArquillianExtension ARQUILLIAN = arquillian(InWildFlyIT::server);

    private static Map<String, String> server(String javaOptions) throws IOException {
        int management = FreePorts.on(LOOPBACK);
        return Map.of(
                "jbossHome",
                ServerProduct.WILDFLY.unpack(FOLDER.resolve("server")).toString(),
                "managementPort",
                Integer.toString(management),
                "startupTimeoutInSeconds",
                "300",
                "javaVmArguments",
                "%s -Djboss.management.http.port=%d -Djboss.http.port=%d -Djboss.https.port=%d"
                        .formatted(javaOptions, management, SERVERS_PORT, FreePorts.on(LOOPBACK)));
    }
}

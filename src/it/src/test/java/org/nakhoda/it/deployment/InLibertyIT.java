package org.nakhoda.it.deployment;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.jboss.arquillian.junit5.ArquillianExtension;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.nakhoda.it.servers.ServerProduct;

@Tag("liberty")
class InLibertyIT extends WarDeploymentContract {
    @RegisterExtension
    static final ArquillianExtension ARQUILLIAN = arquillian(InLibertyIT::server);

    private static Map<String, String> server(String javaOptions) throws IOException {
        Path home = ServerProduct.LIBERTY.unpack(FOLDER.resolve("server"));
        // the connector and the trigger are for Arquillian
        Files.writeString(home.resolve("usr/servers/defaultServer/server.xml"), """
                <server>
                  <featureManager><feature>webProfile-10.0</feature><feature>localConnector-1.0</feature></featureManager>
                  <httpEndpoint id="defaultHttpEndpoint" httpPort="%d" httpsPort="-1"/>
                  <applicationManager autoExpand="true"/>
                  <applicationMonitor updateTrigger="mbean"/>
                </server>""".formatted(SERVERS_PORT));
        return Map.of(
                "wlpHome",
                home.toString(),
                "httpPort",
                Integer.toString(SERVERS_PORT),
                "serverStartTimeout",
                "300",
                "appDeployTimeout",
                "300",
                "appUndeployTimeout",
                "60",
                "javaVmArguments",
                javaOptions);
    }
}

package org.nakhoda.it.servers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.nakhoda.it.cluster.Eventually;
import org.nakhoda.it.cluster.ExternalPostgresServer;
import org.nakhoda.it.cluster.Shell;

/** What differs between application servers for who sets one up. Paths are below the folder that its archive is unpacked in. */
public enum ServerProduct {
    WILDFLY("wildfly-dist", "standalone/deployments", "standalone/log/server.log", 8080, "bin/standalone.sh") {
        @Override
        String addDataSource(Shell home, Pool pool) throws IOException {
            String name = "java:/jdbc/" + pool.name();
            Path driver = home.directory().resolve("standalone/deployments/postgresql.jar");
            if (!Files.exists(driver)) {
                Files.copy(pool.driver(), driver);
            }
            Eventually.eventually(() -> {
                assertThat(Path.of(driver + ".deployed")).exists();
            });
            home.run(
                            "bin/jboss-cli.sh",
                            "--connect",
                            "data-source add --name=%s --jndi-name=%s --driver-name=postgresql.jar --connection-url=%s --user-name=%s --password=%s --query-timeout=%d --validate-on-match=true --check-valid-connection-sql=\"select 1\""
                                    .formatted(
                                            pool.name(),
                                            name,
                                            pool.database().url(),
                                            pool.database().user(),
                                            pool.database().password(),
                                            pool.timeoutSeconds()))
                    .orFail();
            return name;
        }
    },
    LIBERTY(
            "openliberty-runtime",
            "usr/servers/defaultServer/dropins",
            "usr/servers/defaultServer/logs/messages.log",
            9080,
            "bin/server run") {
        @Override
        void setUp(Shell home) throws IOException {
            home.run("bin/server", "create").orFail();
            Path file = home.directory().resolve("usr/servers/defaultServer/server.xml");
            Files.writeString(file, Files.readString(file).replace("jsp-2.3", "webProfile-10.0"));
        }

        @Override
        String addDataSource(Shell home, Pool pool) throws IOException {
            Path file = home.directory().resolve("usr/servers/defaultServer/server.xml");
            Files.writeString(file, Files.readString(file).replace("</server>", """
                    <dataSource jndiName="jdbc/%s" queryTimeout="%ds" validationTimeout="5s">
                      <jdbcDriver><library><file name="%s"/></library></jdbcDriver>
                      <properties.postgresql URL="%s" user="%s" password="%s"/>
                    </dataSource></server>""".formatted(
                            pool.name(),
                            pool.timeoutSeconds(),
                            pool.driver(),
                            pool.database().url(),
                            pool.database().user(),
                            pool.database().password())));
            return "jdbc/" + pool.name();
        }
    },
    PAYARA("payara"),
    GLASSFISH("glassfish") {
        /** On a busy machine it may start without the thread that writes its log, and makes one when this file changes. */
        @Override
        void wakeLog(Shell home, String log) {
            Path domain = home.directory().resolve("glassfish/domains/domain1");
            if (Files.exists(domain.resolve("autodeploy/neighbour.war_deployed")) && !log.contains("neighbour")) {
                home.run("sh", "-c", "touch " + domain.resolve("config/logging.properties") + "; sleep 2");
            }
        }
    };

    private static final Path ARCHIVES = Path.of(System.getProperty("nakhoda.home"), "src/it/target/servers");

    private final String archive;
    final String deployments;
    final String log;
    final int port;
    final String start;

    /** @param timeoutSeconds after which the pool cancels a statement; 0 for never */
    record Pool(String name, ExternalPostgresServer database, Path driver, int timeoutSeconds) {}

    ServerProduct(String archive, String deployments, String log, int port, String start) {
        this.archive = archive;
        this.deployments = deployments;
        this.log = log;
        this.port = port;
        this.start = start;
    }

    ServerProduct(String archive) {
        this(
                archive,
                "glassfish/domains/domain1/autodeploy",
                "glassfish/domains/domain1/logs/server.log",
                8080,
                "bin/asadmin start-domain --watchdog");
    }

    /** @return the server's folder, in {@code folder} */
    public Path unpack(Path folder) throws IOException {
        Shell there = new Shell(List.of(), Map.of(), Files.createDirectories(folder));
        there.run(
                        Path.of(System.getProperty("java.home"), "bin/jar").toString(),
                        "xf",
                        ARCHIVES.resolve(archive + ".zip").toString())
                .orFail();
        // which a zip file's own tool would have kept
        there.run("find", "-path", "*/bin/*", "-exec", "chmod", "+x", "{}", "+").orFail();
        try (Stream<Path> unpacked = Files.list(folder)) {
            Path home = unpacked.filter(each -> Files.isDirectory(each.resolve("bin")))
                    .findFirst()
                    .orElseThrow();
            setUp(new Shell(List.of(), Map.of(), home));
            return home;
        }
    }

    void setUp(Shell home) throws IOException {}

    /** @param log all of it so far */
    void wakeLog(Shell home, String log) {}

    /**
     * To the running server; as GlassFish and its descendant have it, unless a server has another way.
     *
     * @return its JNDI name
     */
    String addDataSource(Shell home, Pool pool) throws IOException {
        if (!Files.exists(home.directory()
                .resolve(deployments)
                .resolveSibling("lib")
                .resolve(pool.driver().getFileName()))) {
            home.run("bin/asadmin", "add-library", pool.driver().toString()).orFail();
        }
        home.run(
                        "bin/asadmin",
                        "create-jdbc-connection-pool",
                        "--datasourceclassname=org.postgresql.ds.PGSimpleDataSource",
                        "--restype=javax.sql.DataSource",
                        "--isconnectvalidatereq=true",
                        "--validationmethod=table",
                        "--validationtable=pg_am",
                        "--statementtimeout=" + pool.timeoutSeconds(),
                        "--property=url=%s:user=%s:password=%s"
                                .formatted(
                                        pool.database().url().replace(":", "\\:"),
                                        pool.database().user(),
                                        pool.database().password()),
                        pool.name())
                .orFail();
        home.run("bin/asadmin", "create-jdbc-resource", "--connectionpoolid", pool.name(), "jdbc/" + pool.name())
                .orFail();
        return "jdbc/" + pool.name();
    }
}

package org.nakhoda.db;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.nakhoda.config.settings.FreePorts;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.db.postgres.DatabaseServer;
import org.nakhoda.db.postgres.ExternalPostgres;

/** Debian's PgBouncer in transaction mode, in its strictest form: it resets the session after every transaction. */
final class PgBouncer implements AutoCloseable {
    private static final Path UNPACKED = Path.of("target", "pgbouncer").toAbsolutePath();
    private static final Path UNPACK = Path.of("../src/it/unpack-pgbouncer");

    private final Path directory = TestServers.directory("nakhoda-pgbouncer-");
    private final int port = FreePorts.on("127.0.0.1");
    private final String user;
    private final String password;
    private final Process process;

    PgBouncer(String serverPort, String user, String password) throws Exception {
        this.user = user;
        this.password = password;
        unpack();
        Files.writeString(directory.resolve("users"), "\"%s\" \"%s\"%n".formatted(user, password));
        configure(serverPort);
        ProcessBuilder command = new ProcessBuilder(command())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile());
        command.environment().put("LD_LIBRARY_PATH", UNPACKED.toString());
        process = command.start();
        Eventually.holds(this::listens);
    }

    static boolean available() {
        return Files.isExecutable(Path.of("/usr/bin/apt-get"));
    }

    private static void unpack() throws IOException, InterruptedException {
        Process shell = new ProcessBuilder(UNPACK.toString(), UNPACKED.toString())
                .redirectErrorStream(true)
                .start();
        String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (shell.waitFor() != 0) {
            throw new IOException("PgBouncer cannot be downloaded; run apt-get update:\n" + output);
        }
    }

    private List<String> command() {
        List<String> command =
                new ArrayList<>(List.of(UNPACKED.resolve("pgbouncer").toString()));
        if ("root".equals(System.getProperty("user.name"))) {
            command.addAll(List.of("-u", "nobody"));
        }
        command.add(directory.resolve("pgbouncer.ini").toString());
        return command;
    }

    private void configure(String serverPort) throws IOException {
        Files.writeString(
                directory.resolve("pgbouncer.ini"), """
                [databases]
                postgres = host=127.0.0.1 port=%s
                [pgbouncer]
                listen_addr = 127.0.0.1
                listen_port = %d
                unix_socket_dir =
                auth_type = scram-sha-256
                auth_file = %s
                server_login_retry = 1
                pool_mode = transaction
                server_round_robin = 1
                server_reset_query = DISCARD ALL
                server_reset_query_always = 1
                ignore_startup_parameters = extra_float_digits
                """.formatted(serverPort, port, directory.resolve("users")));
        for (String name : List.of("pgbouncer.ini", "users")) {
            Files.setPosixFilePermissions(directory.resolve(name), PosixFilePermissions.fromString("rw-r--r--"));
        }
    }

    private boolean listens() throws IOException {
        if (!process.isAlive()) {
            throw new IOException("PgBouncer ended: " + Files.readString(directory.resolve("log")));
        }
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** @param query such as {@code ?prepareThreshold=0}, or nothing */
    Settings.Database database(String query) {
        return new Settings.Database("jdbc:postgresql://127.0.0.1:" + port + "/postgres" + query, user, password);
    }

    /** Sends later transactions to another server. Clients stay connected. */
    void switchTo(String serverPort) throws Exception {
        configure(serverPort);
        new ProcessBuilder("kill", "-HUP", Long.toString(process.pid())).start().waitFor();
        DatabaseServer through = new ExternalPostgres(database(""), Duration.ofSeconds(30));
        Eventually.holds(() -> {
            try {
                return serverPort.equals(TestServers.query(through, "select inet_server_port()"));
            } catch (SQLException notYet) {
                return false;
            }
        });
    }

    @Override
    public void close() throws IOException, InterruptedException {
        process.destroyForcibly().waitFor();
        TestServers.delete(directory);
    }
}

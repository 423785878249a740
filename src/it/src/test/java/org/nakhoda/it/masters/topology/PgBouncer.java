package org.nakhoda.it.masters.topology;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.nakhoda.it.cluster.Eventually;
import org.nakhoda.it.cluster.ExternalPostgresServer;
import org.nakhoda.it.cluster.Shell;
import org.nakhoda.it.wire.Network;

/** Debian's PgBouncer in transaction mode. Successive transactions of a client get different sessions, each of them reset. */
public final class PgBouncer implements AutoCloseable {
    static final int PORT = 6432;

    private static final Path HOME = Path.of(System.getProperty("nakhoda.home"));
    private static final Path PROGRAM = HOME.resolve("src/it/target/pgbouncer");
    private static final Path DIRECTORY = Path.of("/var/tmp/nkm-pgbouncer");

    private final Shell shell;
    private Process process;

    PgBouncer(Shell shell, ExternalPostgresServer server) throws IOException {
        this.shell = shell;
        new Shell(List.of(), Map.of(), HOME)
                .run(HOME.resolve("src/it/unpack-pgbouncer").toString(), PROGRAM.toString())
                .orFail();
        Files.createDirectories(DIRECTORY);
        Files.writeString(DIRECTORY.resolve("users"), "\"%s\" \"%s\"%n".formatted(server.user(), server.password()));
        configure(server);
        start();
    }

    private static void configure(ExternalPostgresServer server) throws IOException {
        Files.writeString(
                DIRECTORY.resolve("pgbouncer.ini"), """
                [databases]
                postgres = host=%1$s port=%2$d
                [pgbouncer]
                listen_addr = %1$s
                listen_port = %3$d
                unix_socket_dir =
                auth_type = scram-sha-256
                auth_file = %4$s/users
                server_login_retry = 1
                pool_mode = transaction
                server_round_robin = 1
                server_reset_query = DISCARD ALL
                server_reset_query_always = 1
                ignore_startup_parameters = extra_float_digits
                """.formatted(Network.CLIENTS, server.port(), PORT, DIRECTORY));
    }

    /** Returns when it listens. */
    public void start() throws IOException {
        process = shell.start(List.of(
                "sh",
                "-c",
                "LD_LIBRARY_PATH=\"$0\" exec \"$0/pgbouncer\" -u nobody \"$1/pgbouncer.ini\" >> \"$1/log\" 2>&1",
                PROGRAM.toString(),
                DIRECTORY.toString()));
        Eventually.eventually(() -> {
            if (shell.run("ss", "-Hltn", "sport = :" + PORT).orFail().isBlank()) {
                throw new AssertionError("PgBouncer does not listen: "
                        + shell.run("tail", DIRECTORY + "/log").all());
            }
        });
    }

    public void kill() {
        process.destroyForcibly().onExit().join();
    }

    /** Sends later transactions to another server. Idle clients stay connected. */
    void switchTo(ExternalPostgresServer server) throws IOException {
        configure(server);
        Signal.HUP.send(List.of(process.toHandle()));
    }

    @Override
    public void close() {
        kill();
        shell.run("rm", "-rf", DIRECTORY.toString());
    }
}

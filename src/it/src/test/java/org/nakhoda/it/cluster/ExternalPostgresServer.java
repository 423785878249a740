package org.nakhoda.it.cluster;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A PostgreSQL that somebody else looks after. */
public final class ExternalPostgresServer implements AutoCloseable {
    private static final Path FOLDER = Path.of("/var/tmp/nakhoda-ext-pg");
    private static final String ACCOUNT = "nobody";
    private static final int PORT = 5433;

    private final Shell shell;
    private final Path programs;
    private final String address;
    private final int port;
    private final Path directory;
    private Process process;

    private ExternalPostgresServer(Shell shell, Path programs, String address, int port) throws IOException {
        this.shell = shell;
        this.programs = programs;
        this.address = address;
        this.port = port;
        this.directory = directory(port);
        this.process = launch();
    }

    private static Path directory(int port) {
        return port == PORT ? FOLDER : Path.of(FOLDER + "-" + port);
    }

    /**
     * @param donor the folder of an embedded PostgreSQL, whose programs are used
     * @param address where it listens, for all who are in the same network
     */
    public static ExternalPostgresServer start(Shell shell, Path donor, String address) throws IOException {
        Path programs = programs(donor);
        shell.run("rm", "-rf", FOLDER.toString());
        Files.createDirectories(FOLDER);
        Path password = FOLDER.resolve("password");
        Files.writeString(password, "secret");
        shell.run("chown", "-R", ACCOUNT, FOLDER.toString()).orFail();
        String data = FOLDER.resolve("data").toString();
        shell.run(as(
                        programs.resolve("initdb").toString(),
                        "--pgdata=" + data,
                        "--username=somebody",
                        "--pwfile=" + password,
                        "--auth=scram-sha-256",
                        "--encoding=UTF8",
                        "--locale=C"))
                .orFail();
        Files.writeString(
                FOLDER.resolve("data/pg_hba.conf"),
                "host all,replication all samenet scram-sha-256\n",
                StandardOpenOption.APPEND);
        // a new standby begins with the log from before it was copied
        Files.writeString(FOLDER.resolve("data/postgresql.conf"), "wal_keep_size = 128MB\n", StandardOpenOption.APPEND);
        return new ExternalPostgresServer(shell, programs, address, PORT);
    }

    /** Makes an asynchronous standby of this server from a base backup, and waits until it streams. */
    public ExternalPostgresServer startStandby(int standbyPort) throws IOException {
        Path copy = directory(standbyPort);
        shell.run("rm", "-rf", copy.toString());
        try (SqlSession sql = connect()) {
            sql.query("select pg_backup_start('standby', true)");
            // files may vanish during the copy, which recovery allows for
            shell.run("cp", "-r", directory.toString(), copy.toString());
            Files.writeString(
                    copy.resolve("data/backup_label"), sql.query("select labelfile from pg_backup_stop(false)"));
            Files.delete(copy.resolve("data/postmaster.pid"));
            Files.writeString(copy.resolve("data/standby.signal"), "");
            Files.writeString(
                    copy.resolve("data/postgresql.auto.conf"),
                    "primary_conninfo = 'host=%s port=%d user=%s password=%s'%n"
                            .formatted(address, port, user(), password()));
            shell.run("chown", "-R", ACCOUNT, copy.toString()).orFail();
            ExternalPostgresServer standby = new ExternalPostgresServer(shell, programs, address, standbyPort);
            try {
                sql.await(
                        "exists (select from pg_stat_replication where state = 'streaming' and sync_state = 'async')");
            } catch (AssertionError | RuntimeException e) {
                standby.close();
                throw e;
            }
            return standby;
        }
    }

    public SqlSession connect() throws IOException {
        return new SqlSession(shell, url(), user(), password());
    }

    private Process launch() throws IOException {
        return shell.start(List.of(as(
                "sh",
                "-c",
                "exec " + programs.resolve("postgres") + " -D " + directory + "/data -h " + address + " -p " + port
                        + " -k ''" + " >> " + directory + "/log 2>&1")));
    }

    /** Stops it at once, without a checkpoint and without waiting for standbys. */
    public void kill() throws InterruptedException {
        shell.run("kill", "-QUIT", Long.toString(process.pid())).orFail();
        process.waitFor();
    }

    /** It is killed and started again. */
    public void crash() throws InterruptedException {
        kill();
        try {
            process = launch();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Path programs(Path donor) {
        try (Stream<Path> files = Files.list(donor)) {
            return files.filter(file -> file.getFileName().toString().startsWith("bin-"))
                    .findFirst()
                    .orElseThrow()
                    .resolve("bin");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String[] as(String... command) {
        List<String> whole = new ArrayList<>(List.of("setpriv", "--reuid=" + ACCOUNT, "--clear-groups", "--"));
        whole.addAll(List.of(command));
        return whole.toArray(String[]::new);
    }

    public String url() {
        return "jdbc:postgresql://" + address + ":" + port + "/postgres";
    }

    public int port() {
        return port;
    }

    public String user() {
        return "somebody";
    }

    public String password() {
        return "secret";
    }

    public boolean alive() {
        return process.isAlive();
    }

    @Override
    public void close() {
        if (process.isAlive()) {
            // a fast shutdown: SIGTERM would wait for the clients
            shell.run("kill", "-INT", Long.toString(process.pid()));
        }
        try {
            if (!process.waitFor(20, TimeUnit.SECONDS)) {
                process.destroyForcibly().waitFor();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        shell.run("rm", "-rf", directory.toString());
    }
}

package org.nakhoda.db.postgres;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.nakhoda.db.postgres.PostgresProcessSupervisor.Stop;
import org.nakhoda.db.postgres.PostgresProcessSupervisor.Work;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The process of a server that replicates: it starts as a detached standby, whatever it was before. */
final class ReplicaPostgresProcess {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaPostgresProcess.class);

    private final PostgresDirectory folder;
    private final ReplicaSettings replica;
    private final ReplicaConfigFiles files;
    private final ReplicationSql replication;
    private final Runnable begun;
    private final PostgresProcessSupervisor life;

    /**
     * @param begun told when a server is there that nobody follows and that follows nobody, before it is used
     * @param restarted told when the server is there again after it died
     */
    ReplicaPostgresProcess(
            PostgresDirectory folder,
            Path log,
            ReplicaSettings replica,
            ReplicationSql replication,
            Runnable begun,
            Runnable restarted) {
        this.folder = folder;
        this.replica = replica;
        this.files = new ReplicaConfigFiles(folder, replica);
        this.replication = replication;
        this.begun = begun;
        this.life = new PostgresProcessSupervisor(folder, log, this::comeBack, restarted);
    }

    ReplicaConfigFiles files() {
        return files;
    }

    Optional<Long> pid() {
        return life.process().map(ProcessHandle::pid);
    }

    /** Whether it runs as a standby, be it one that is being promoted. */
    boolean standby() {
        return runs() && files.standby();
    }

    /** Whether it runs as a primary. */
    boolean primary() {
        return runs() && !files.standby();
    }

    private boolean runs() {
        return PostmasterPidFile.of(folder.data()).isPresent();
    }

    void exclusively(Work<Void> work) throws IOException, InterruptedException {
        life.exclusively(work);
    }

    void keepFromNowOn() {
        life.keepFromNowOn();
    }

    /** Adopts a standby that runs with these settings; stops any other server, and starts one. */
    void adoptOrStart() throws IOException, InterruptedException {
        Optional<PostmasterPidFile> running = PostmasterPidFile.of(folder.data());
        boolean adoptable = running.isPresent()
                && running.get().ready()
                && files.standby()
                && running.get().port() == replica.port()
                && files.upToDate();
        if (adoptable) {
            begin(running.get(), "Adopted");
            try {
                replication.detach();
                return;
            } catch (ReplicationException e) {
                LOG.warn("Failed to detach PostgreSQL from replication, restarting it", e);
            }
        }
        restartDetached();
    }

    /** From here on nothing is confirmed or received, in whatever state the server is. */
    void restartDetached() throws IOException, InterruptedException {
        life.stop(Stop.IMMEDIATE);
        files.makeStandby(folder.data(), Optional.empty());
        life.begin(launch());
    }

    /** Stops the server for the data to be replaced; {@link #startAnew} brings it back, and nobody else. */
    void stopForGood() throws IOException, InterruptedException {
        life.stop(Stop.IMMEDIATE);
        life.forget();
        life.endOrphans();
    }

    void startAnew() throws IOException, InterruptedException {
        life.begin(launch());
    }

    private PostmasterPidFile comeBack() throws IOException, InterruptedException {
        files.makeStandby(folder.data(), Optional.empty());
        return launch();
    }

    private PostmasterPidFile launch() throws IOException, InterruptedException {
        life.endOrphans();
        files.writeSettings();
        PostmasterPidFile server = life.start();
        String first = replica.listenAddresses().split(",", 2)[0];
        if (server.address().equals("127.0.0.1") && !first.equals("127.0.0.1")) {
            life.stop(Stop.IMMEDIATE);
            throw new PostgresStartException("PostgreSQL cannot listen on " + first + ":" + replica.port()
                    + ": is that an address of this machine, and is the port free?");
        }
        tell(server, "Started");
        return server;
    }

    private void begin(PostmasterPidFile server, String how) {
        tell(server, how);
        life.begin(server);
    }

    private void tell(PostmasterPidFile server, String how) {
        begun.run();
        LOG.info(
                "{} PostgreSQL, process {}, on {}:{} as a {}",
                how,
                server.process().pid(),
                server.address(),
                server.port(),
                files.standby() ? "standby" : "primary");
    }

    void close(Work<Stop> how) {
        life.close(how);
    }
}

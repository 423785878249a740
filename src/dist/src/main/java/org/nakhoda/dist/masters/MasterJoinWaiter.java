package org.nakhoda.dist.masters;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.dist.apiclient.LauncherApiClient;
import org.nakhoda.dist.progress.ProgressReporter;
import org.nakhoda.host.UserErrorException;
import org.nakhoda.host.join.MasterGroupFile;

/**
 * Waits until a master that has joined votes, and shows how far it is. It gives up only when nothing moves any more: how long
 * a database takes to be copied depends on its size.
 *
 * <pre>
 * UNHEARD --the leader reaches it--> COPYING --receives the write-ahead log--> CATCHING_UP --no lag--> WAITING --votes--> end
 * </pre>
 */
public final class MasterJoinWaiter {
    private static final Duration TIMEOUT = Duration.ofMinutes(4);
    private static final Duration POLL = Duration.ofMillis(500);
    private static final Pattern NUMBERS = Pattern.compile("\\d+");

    private final Settings settings;
    private final DataDirectoryLayout layout;
    private final MastersApi masters;
    private final LauncherApiClient own;
    private final ProgressReporter progress;
    private final Duration timeout;

    private Stage stage = Stage.UNHEARD;
    private String lastTrouble = "";

    private enum Stage {
        UNHEARD("waiting to be registered"),
        COPYING("copying the database"),
        CATCHING_UP("catching up"),
        WAITING("becoming a voter");

        private final String text;

        Stage(String text) {
            this.text = text;
        }
    }

    /** @param server a master that was there before and can be asked */
    public static MasterJoinWaiter at(Settings settings, URI server, ProgressReporter progress)
            throws IOException, GeneralSecurityException {
        DataDirectoryLayout layout = new DataDirectoryLayout(settings.dataDir());
        List<URI> servers = new ArrayList<>(List.of(server));
        MasterGroupFile.of(layout).apiServers().forEach((name, other) -> {
            if (!name.equals(settings.nodeName())) {
                servers.add(other);
            }
        });
        servers.add(LauncherApiClient.localServer(settings.apiAddress(), settings.apiPort()));
        return new MasterJoinWaiter(
                settings,
                new MastersApi(servers, layout.pki()),
                LauncherApiClient.of(settings, layout),
                progress,
                TIMEOUT);
    }

    MasterJoinWaiter(
            Settings settings, MastersApi masters, LauncherApiClient own, ProgressReporter progress, Duration timeout) {
        this.settings = settings;
        this.layout = new DataDirectoryLayout(settings.dataDir());
        this.masters = masters;
        this.own = own;
        this.progress = progress;
        this.timeout = timeout;
    }

    /** Whether the processes that should get there still run. */
    public interface LivenessCheck {
        /** @throws UserErrorException if there is nothing left to wait for */
        void require() throws UserErrorException, IOException;
    }

    /** @throws UserErrorException if it came to a stop; what is there stays, and goes on where it was when it is started again */
    public void await(LivenessCheck processes) throws UserErrorException, IOException, InterruptedException {
        progress.begin(stage.text);
        String seen = "";
        String trouble = "";
        long moved = System.nanoTime();
        while (true) {
            Optional<MasterApiObject> self = Optional.empty();
            try {
                self = masters.list().stream()
                        .filter(entry -> entry.name().equals(settings.nodeName()))
                        .findFirst();
                trouble = self.map(MasterApiObject::trouble).orElse("this master is not a member of the cluster");
            } catch (UserErrorException e) {
                trouble = e.getMessage();
            }
            if (self.isPresent() && self.get().votes()) {
                arrive(self.get());
                return;
            }
            String now = show(self);
            if (!now.equals(seen)) {
                seen = now;
                moved = System.nanoTime();
            }
            processes.require();
            requireNoLastingFault();
            if (System.nanoTime() - moved > timeout.toNanos()) {
                throw new UserErrorException(stage.text + ": no progress for " + timeout.toMinutes() + " minutes"
                        + (trouble.isEmpty() ? "" : " (" + trouble + ")")
                        + ". This master keeps retrying; check `nakhoda masters` and `nakhoda logs master`,"
                        + " and make sure that the masters can reach each other on ports " + settings.apiPort() + ", "
                        + settings.masterPorts().peer() + ", "
                        + settings.masterPorts().raft() + " and "
                        + settings.masterPorts().database());
            }
            Thread.sleep(POLL.toMillis());
        }
    }

    /** Such as a missing encryption key, with which this master would never vote. */
    private void requireNoLastingFault() throws UserErrorException, InterruptedException {
        LauncherApiClient.Response response = own.answer("/readyz");
        if (response.lasting()) {
            throw new UserErrorException(response.message().orElse(response.body())
                    + ". Run `nakhoda down`, fix that, and run `nakhoda join` again");
        }
    }

    private void arrive(MasterApiObject self) {
        if (stage.compareTo(Stage.CATCHING_UP) < 0) {
            progress.done("database", "copied");
        }
        if (stage.compareTo(Stage.WAITING) < 0) {
            progress.done("caught up", "");
        }
        progress.done("voter", self.role() + ", epoch " + self.epoch());
    }

    /** @return what has to change for it to be said that something moves */
    private String show(Optional<MasterApiObject> self) throws IOException {
        long size = stage.compareTo(Stage.COPYING) <= 0 ? databaseSize() : 0;
        String detail = "";
        if (self.isPresent()) {
            if (self.get().lagBytes().isPresent()) {
                long lag = self.get().lagBytes().getAsLong();
                enter(lag == 0 ? Stage.WAITING : Stage.CATCHING_UP);
                detail = lag == 0 ? "" : MasterApiObject.bytes(lag) + " behind";
            } else {
                enter(Stage.COPYING);
                detail = MasterApiObject.bytes(size);
            }
            sayTrouble(self.get().trouble());
        }
        progress.update(stage.text + (detail.isEmpty() ? "" : ", " + detail));
        return stage + detail + self.map(MasterApiObject::role).orElse("");
    }

    private void enter(Stage next) {
        if (next.compareTo(stage) <= 0) {
            return;
        }
        if (stage.compareTo(Stage.COPYING) <= 0 && next.compareTo(Stage.CATCHING_UP) >= 0) {
            progress.done("database", "copied");
        }
        if (next == Stage.WAITING) {
            progress.done("caught up", "");
        }
        stage = next;
        progress.begin(stage.text);
    }

    /** Not again for another number in it: some tell how far something is. */
    private void sayTrouble(String trouble) {
        String kind = NUMBERS.matcher(trouble).replaceAll("0");
        if (!trouble.isEmpty() && !kind.equals(lastTrouble)) {
            progress.say("  " + trouble);
        }
        lastTrouble = kind;
    }

    /** Without the programs. Files come and go meanwhile. */
    private long databaseSize() throws IOException {
        if (!Files.isDirectory(layout.postgres())) {
            return 0;
        }
        try (Stream<Path> files = Files.walk(layout.postgres())) {
            return files.filter(file ->
                            !layout.postgres().relativize(file).toString().startsWith("bin-"))
                    .mapToLong(file -> file.toFile().isFile() ? file.toFile().length() : 0)
                    .sum();
        } catch (UncheckedIOException e) {
            return 0;
        }
    }
}

package org.nakhoda.dist.masters;

import java.io.IOException;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.dist.progress.ProgressReporter;
import org.nakhoda.host.UserErrorException;

/**
 * Hands leadership to another master before this one stops, so that nobody has to wait for an election. It is a courtesy: if
 * it does not succeed soon, the others elect one of them by themselves.
 */
public final class LeadershipHandover {
    private static final Duration LIMIT = Duration.ofSeconds(15);

    private final DataDirectoryLayout layout;
    private final ProgressReporter progress;

    public LeadershipHandover(DataDirectoryLayout layout, ProgressReporter progress) {
        this.layout = layout;
        this.progress = progress;
    }

    /** @param self this master's name */
    public void run(String self) throws InterruptedException {
        if (!Files.isDirectory(layout.masters())) {
            return;
        }
        try {
            run(self, MastersApi.of(layout));
        } catch (UserErrorException | IOException | GeneralSecurityException e) {
            progress.say("  failed to transfer leadership: " + e.getMessage());
        }
    }

    void run(String self, MastersApi api) throws UserErrorException, InterruptedException {
        List<MasterApiObject> masters = api.list();
        if (tooFewWithout(self, masters)) {
            progress.say("  the other masters have no quorum without this one: writes and leader election are"
                    + " unavailable until it is back");
            return;
        }
        boolean leads = masters.stream().anyMatch(master -> master.name().equals(self) && master.leads());
        Optional<MasterApiObject> successor = successor(self, masters);
        if (!leads || successor.isEmpty()) {
            return;
        }
        progress.begin("transferring leadership to " + successor.get().name());
        api.transfer(successor.get().name(), LIMIT);
        progress.done("leadership", "transferred to " + successor.get().name());
    }

    /** Whether the voters that are left are no majority; not said of the only one, which leaves nobody waiting. */
    static boolean tooFewWithout(String self, List<MasterApiObject> masters) {
        long voters = masters.stream().filter(MasterApiObject::votes).count();
        long left = masters.stream()
                .filter(master -> master.votes()
                        && !master.name().equals(self)
                        && master.trouble().isEmpty())
                .count();
        boolean one = masters.stream()
                .anyMatch(master -> master.votes() && master.name().equals(self));
        return one && voters > 1 && left <= voters / 2;
    }

    /** Of those that vote, one without trouble that confirms commits and lacks least. */
    static Optional<MasterApiObject> successor(String self, List<MasterApiObject> masters) {
        return masters.stream()
                .filter(master -> !master.name().equals(self) && master.votes())
                .min(Comparator.comparing(
                                (MasterApiObject master) -> !master.trouble().isEmpty())
                        .thenComparing(master -> !master.synchronous())
                        .thenComparing(master -> master.lagBytes().orElse(Long.MAX_VALUE))
                        .thenComparing(MasterApiObject::name));
    }
}

package org.nakhoda.dist.masters;

import java.io.IOException;
import java.nio.file.Files;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.host.UserErrorException;
import org.nakhoda.host.datadir.CommandLock;
import org.nakhoda.host.datadir.DirectoryTreeOperations;
import org.nakhoda.host.join.MasterGroupFile;
import org.nakhoda.host.process.PidFile;

/**
 * Lets a master continue alone after half of the masters or more are lost permanently, which only an administrator can know. It leaves its
 * group for a new one that it is the first of, with its database as it is. What only the others had is lost.
 */
public final class QuorumRecovery {
    private final DataDirectoryLayout layout;

    private QuorumRecovery(DataDirectoryLayout layout) {
        this.layout = layout;
    }

    /** @throws UserErrorException if this machine has no such master, or it runs */
    public static QuorumRecovery in(DataDirectoryLayout layout) throws UserErrorException {
        if (!MasterGroupFile.of(layout).exists()) {
            throw new UserErrorException(layout.data() + " does not contain a master of a high-availability cluster");
        }
        if (Files.exists(layout.joining()) || Files.exists(layout.masters().resolve("incomplete"))) {
            throw new UserErrorException("the database replica in " + layout.data()
                    + " is incomplete: use another surviving master, or restore a backup with `nakhoda" + " restore`");
        }
        if (new PidFile(layout.run(), PidFile.SUPERVISOR).running().isPresent()) {
            throw new UserErrorException("this master is running: stop it first with `nakhoda down`");
        }
        return new QuorumRecovery(layout);
    }

    /** May be repeated if it breaks off. */
    public void leaveTheLost() throws UserErrorException, IOException {
        try (CommandLock lock = CommandLock.take(layout)) {
            // what belongs to the group before is refused by a master of another one, until it is gone
            MasterGroupFile.of(layout).writeSurvivor();
            DirectoryTreeOperations.delete(layout.masters().resolve("raft"));
            Files.deleteIfExists(layout.masters().resolve("promise"));
        }
    }
}

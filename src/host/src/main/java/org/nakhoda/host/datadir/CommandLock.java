package org.nakhoda.host.datadir;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.FileLock;
import java.util.Optional;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.config.datadir.PrivateFiles;
import org.nakhoda.host.UserErrorException;
import org.nakhoda.host.process.PidFile;
import org.nakhoda.host.process.ProcessRef;

/** One command at a time changes a cluster, and none while an application server has it. Ends with its process. */
public final class CommandLock implements AutoCloseable {
    private final RandomAccessFile file;

    private CommandLock(RandomAccessFile file) {
        this.file = file;
    }

    public static CommandLock take(DataDirectoryLayout layout) throws IOException, UserErrorException {
        // the database server runs as another user and must reach its own folder through this one
        DirectoryTreeOperations.createPassable(layout.data());
        PrivateFiles.createDirectory(layout.run());
        var file = new RandomAccessFile(layout.run().resolve("command.lock").toFile(), "rw");
        FileLock lock = file.getChannel().tryLock();
        if (lock == null) {
            file.close();
            throw new UserErrorException(
                    "another nakhoda command is changing the cluster in " + layout.data() + "; wait for it to finish");
        }
        Optional<ProcessRef> server = new PidFile(layout.run(), PidFile.SERVER).running();
        if (server.isPresent()) {
            file.close();
            throw new UserErrorException("the master of " + layout.data() + " runs in an application server, process "
                    + server.get().pid() + "; undeploy it there first, or choose another directory with --data-dir");
        }
        return new CommandLock(file);
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}

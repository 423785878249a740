package org.nakhoda.apiserver.security.audit;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.nakhoda.config.settings.AuditSettings;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Appends events to a file, a line each, and begins a new one before it grows past its size. Events are handed to the kernel and
 * not forced to the disk. After a fault the next event opens the file anew.
 */
final class AuditLogFile implements AuditSink {
    private static final Logger LOG = LoggerFactory.getLogger(AuditLogFile.class);

    private final Path file;
    private final boolean standardOutput;
    private final long largest;
    private final RotatedAuditLogs rotated;
    private final Object writing = new Object();

    /** No channel, which an interrupt of one request's thread would close for all. Null while the file is not open. */
    @GuardedBy("writing")
    private FileOutputStream out;

    @GuardedBy("writing")
    private long size;

    @GuardedBy("writing")
    private boolean stopped;

    AuditLogFile(Path file, AuditSettings.Log settings, Executor executor, Clock clock) {
        this.file = file;
        this.standardOutput = file.equals(AuditSettings.STANDARD_OUTPUT);
        // a pipe, a device or a link is somebody else's, and must keep its name
        boolean foreign =
                standardOutput || Files.isSymbolicLink(file) || Files.exists(file) && !Files.isRegularFile(file);
        this.largest =
                foreign || settings.maxMegabytes() == 0 ? Long.MAX_VALUE : settings.maxMegabytes() * 1024L * 1024;
        this.rotated = new RotatedAuditLogs(file, settings, executor, clock);
    }

    /** Makes the file and its folder, or says why it cannot be written. */
    void prepare(Consumer<String> faults) {
        if (standardOutput) {
            return;
        }
        try {
            RotatedAuditLogs.createPrivate(file);
            if (Files.isDirectory(file) || !Files.isWritable(file)) {
                faults.accept("must be a file that the master may write");
            } else {
                rotated.tidySoon();
            }
        } catch (IOException e) {
            faults.accept("cannot be created: " + e);
        }
    }

    @Override
    public void deliver(List<byte[]> events) throws IOException {
        synchronized (writing) {
            boolean written = false;
            try {
                for (byte[] event : events) {
                    appendLocked(event);
                }
                written = true;
            } finally {
                if (!written || stopped) {
                    closeLocked();
                }
            }
        }
    }

    @GuardedBy("writing")
    private void appendLocked(byte[] event) throws IOException {
        byte[] line = Arrays.copyOf(event, event.length + 1);
        line[event.length] = '\n';
        if (out == null) {
            openLocked();
        }
        if (size > 0 && size + line.length > largest) {
            closeLocked();
            rotated.rotate();
            openLocked();
        }
        out.write(line);
        size += line.length;
    }

    @GuardedBy("writing")
    private void openLocked() throws IOException {
        if (standardOutput) {
            // the application server turns System.out into records of its own log
            out = new FileOutputStream(FileDescriptor.out);
            return;
        }
        RotatedAuditLogs.createPrivate(file);
        out = new FileOutputStream(file.toFile(), true);
        size = Files.size(file);
        if (size > 0 && endsWithinALine()) {
            out.write('\n');
            size++;
        }
    }

    /** As a full disk or a loss of power leaves it; the next event must not be spoilt as well. */
    private boolean endsWithinALine() throws IOException {
        try (RandomAccessFile written = new RandomAccessFile(file.toFile(), "r")) {
            written.seek(written.length() - 1);
            return written.read() != '\n';
        }
    }

    @GuardedBy("writing")
    private void closeLocked() {
        if (out == null || standardOutput) {
            return;
        }
        try {
            out.close();
        } catch (IOException e) {
            LOG.warn("Failed to close the audit log {}: {}", file, e.toString());
        }
        out = null;
    }

    @Override
    public void stop() {
        synchronized (writing) {
            stopped = true;
            closeLocked();
        }
    }
}

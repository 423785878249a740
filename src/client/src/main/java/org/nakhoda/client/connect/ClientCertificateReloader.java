package org.nakhoda.client.connect;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Notifies clients that the files with their certificate and key have changed. What they ask from then on goes over new connections with the
 * new certificate; what is under way, such as a watch, ends as it began.
 */
public final class ClientCertificateReloader {
    private final AtomicInteger changes = new AtomicInteger();
    private final Optional<Path> watched;
    private final AtomicReference<FileTime> written = new AtomicReference<>();

    /** Changes when {@link #changed} is called. */
    public ClientCertificateReloader() {
        this(Optional.empty());
    }

    private ClientCertificateReloader(Optional<Path> watched) {
        this.watched = watched;
        changes();
    }

    /** Changes by itself when somebody writes the certificate, after its key. */
    static ClientCertificateReloader watching(Path certificate) {
        return new ClientCertificateReloader(Optional.of(certificate));
    }

    public void changed() {
        changes.incrementAndGet();
    }

    int changes() {
        if (watched.isPresent()) {
            look(watched.get());
        }
        return changes.get();
    }

    private void look(Path certificate) {
        try {
            FileTime latest = Files.getLastModifiedTime(certificate);
            if (!latest.equals(written.getAndSet(latest))) {
                changed();
            }
        } catch (IOException e) {
            // it is being replaced, or gone: nothing that could be shown instead
        }
    }
}

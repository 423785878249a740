package org.nakhoda.apiserver.registry.backup;

import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.status.Reason;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.db.store.ClusterStore;

/**
 * {@code GET /nakhoda/backup}: everything that the cluster keeps, Secrets included, as {@link org.nakhoda.config.backup} says, not
 * compressed; with {@code download=true} as the compressed file that a browser saves and {@code nakhoda restore} takes. No role but those with every non-resource path, such as cluster-admin, reaches it. Keys and certificates are no
 * part of it: they never leave their machine by the API.
 */
public final class BackupEndpoint {
    private static final String LINES = "application/x-ndjson";
    private static final int BUFFER = 64 * 1024;
    private static final DateTimeFormatter STAMP =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private final ClusterStore store;
    private final String product;

    /** @param product the version that a backup says it was written by */
    public BackupEndpoint(ClusterStore store, String product) {
        this.store = store;
        this.product = product;
    }

    public ApiResponse backup(ApiRequest request) {
        store.awaitCurrent();
        store.keyStatus().lack().ifPresent(lack -> {
            throw ApiException.of(Reason.SERVICE_UNAVAILABLE, lack);
        });
        if (request.flag("download")) {
            return download();
        }
        return new ApiResponse(200, Map.of(), new ApiResponse.Body.Streamed(LINES, out -> store.backup(out, product)));
    }

    private ApiResponse download() {
        String name = "nakhoda-" + STAMP.format(Instant.now()) + ".backup.gz";
        return new ApiResponse(
                200,
                Map.of("Content-Disposition", "attachment; filename=\"" + name + "\"", "Cache-Control", "no-store"),
                new ApiResponse.Body.Streamed("application/gzip", out -> {
                    Packed packed = new Packed(out);
                    try {
                        store.backup(packed, product);
                        packed.finish();
                    } finally {
                        packed.release();
                    }
                }));
    }

    /** Is never closed: the answer's stream is not ours, and a backup that broke off must not get the end of a whole file. */
    private static final class Packed extends GZIPOutputStream {
        Packed(OutputStream out) throws IOException {
            super(out, BUFFER);
        }

        void release() {
            def.end();
        }
    }
}

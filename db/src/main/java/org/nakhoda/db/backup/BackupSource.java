package org.nakhoda.db.backup;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import javax.sql.DataSource;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.config.backup.BackupHeader;
import org.nakhoda.config.backup.BackupRecord;
import org.nakhoda.config.backup.BackupWriter;
import org.nakhoda.config.encryption.EncryptionException;
import org.nakhoda.config.encryption.KeyId;
import org.nakhoda.db.encryption.DocumentEncryption;
import org.nakhoda.db.memory.ClusterStateSnapshot;
import org.nakhoda.db.store.StoredObject;

/** What goes into a backup: a snapshot of memory, and the history up to the same revision. */
public final class BackupSource {
    private static final ResourceKey SYSTEM_NAMESPACE =
            new ResourceKey(GroupResource.core("namespaces"), "", "kube-system");

    private BackupSource() {}

    /**
     * Writes a whole backup, not compressed. The snapshot is held in memory until then, and nothing else of that size.
     * All of it is encrypted with the keys that write, however far the database has been rewritten.
     *
     * @throws IOException if the stream or the database fails; the backup has no end then
     */
    public static void write(
            ClusterStateSnapshot state,
            DataSource dataSource,
            DocumentEncryption encryption,
            String product,
            Instant now,
            OutputStream out)
            throws IOException {
        BackupWriter writer = new BackupWriter(
                out, header(state, product, now, encryption.configuration().writingKeys()));
        for (GroupResource resource : new TreeSet<>(state.sizes().keySet())) {
            for (StoredObject object : state.list(resource, "")) {
                byte[] document = encryption.encrypt(object.key(), object.json());
                writer.write(new BackupRecord.StoredObject(object.key(), object.uid(), object.revision(), document));
            }
        }
        try (BackupEventReader past = new BackupEventReader(dataSource.getConnection(), state.revision(), encryption)) {
            past.awaitNewest();
            for (List<BackupRecord> page = past.next(); !page.isEmpty(); page = past.next()) {
                for (BackupRecord record : page) {
                    writer.write(record);
                }
            }
        } catch (SQLException | EncryptionException e) {
            throw new IOException("the history cannot be read: " + e.getMessage(), e);
        }
        writer.end();
    }

    private static BackupHeader header(ClusterStateSnapshot state, String product, Instant now, Set<KeyId> keys) {
        Revision revision = state.revision();
        StoredObject system = state.get(SYSTEM_NAMESPACE);
        return system == null
                ? new BackupHeader(product, now, "", Optional.empty(), revision, keys)
                : new BackupHeader(product, now, system.uid(), created(system), revision, keys);
    }

    private static Optional<Instant> created(StoredObject object) {
        String text = Json.parse(new String(object.json(), StandardCharsets.UTF_8))
                .at("/metadata/creationTimestamp")
                .asString("");
        try {
            return text.isEmpty() ? Optional.empty() : Optional.of(Instant.parse(text));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }
}

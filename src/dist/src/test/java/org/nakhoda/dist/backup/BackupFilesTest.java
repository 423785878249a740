package org.nakhoda.dist.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.config.backup.BackupException;
import org.nakhoda.config.backup.BackupHeader;
import org.nakhoda.config.backup.BackupRecord.Event;
import org.nakhoda.config.backup.BackupRecord.KeyFile;
import org.nakhoda.config.backup.BackupRecord.StoredObject;
import org.nakhoda.config.backup.BackupWriter;
import org.nakhoda.config.backup.RestoreTarget;
import org.nakhoda.config.backup.WriteOrigin;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.config.encryption.EncryptionConfiguration;
import org.nakhoda.config.encryption.KeyId;
import org.nakhoda.host.UserErrorException;

/** A backup's way into a file and from there into a new data folder, without a cluster at either end. */
class BackupFilesTest {
    private static final Instant CREATED = Instant.parse("2026-03-01T12:00:00Z");
    private static final ResourceKey KEY = new ResourceKey(GroupResource.core("configmaps"), "default", "a");
    private static final byte[] DOCUMENT = "{\"a\":1}".getBytes(StandardCharsets.UTF_8);

    @TempDir
    Path directory;

    private Path file;
    private DataDirectoryLayout layout;

    @BeforeEach
    void choosePlaces() {
        file = directory.resolve("cluster.backup.gz");
        layout = new DataDirectoryLayout(directory.resolve("data"));
    }

    /** What a cluster sends: an object that was added at revision 6 and changed at 7. */
    private static byte[] sent(KeyId... needed) throws IOException {
        ByteArrayOutputStream lines = new ByteArrayOutputStream();
        BackupWriter writer = new BackupWriter(
                lines, new BackupHeader("test", CREATED, "", Optional.empty(), new Revision(7), Set.of(needed)));
        writer.write(new StoredObject(KEY, "u", new Revision(7), DOCUMENT));
        writer.write(event(7, "MODIFIED", Optional.of(new Revision(6))));
        writer.write(event(6, "ADDED", Optional.empty()));
        writer.end();
        return lines.toByteArray();
    }

    private static Event event(long revision, String type, Optional<Revision> previous) {
        return new Event(
                new Revision(revision),
                type,
                KEY,
                "u",
                previous,
                CREATED.minusSeconds(10 - revision),
                WriteOrigin.UNKNOWN,
                DOCUMENT);
    }

    private BackupFileWriter.Written write(byte[] sent, KeyFile... keys) throws IOException {
        return BackupFileWriter.write(new ByteArrayInputStream(sent), List.of(keys), file, records -> {});
    }

    private static KeyFile key(String name, String text) {
        return new KeyFile(name, text.getBytes(StandardCharsets.UTF_8));
    }

    private RestoreOperation restore() {
        return new RestoreOperation(layout, EncryptionConfiguration.NONE);
    }

    private String unpacked() throws IOException {
        try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private List<String> files(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(each -> each.getFileName().toString()).sorted().toList();
        }
    }

    @Test
    void what_the_cluster_sends_is_in_the_file_as_it_was_and_only_its_owner_reads_it() throws Exception {
        BackupFileWriter.Written written = write(sent());

        assertThat(unpacked()).isEqualTo(new String(sent(), StandardCharsets.UTF_8));
        assertThat(written.records()).isEqualTo(3);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        assertThat(files(directory)).containsExactly("cluster.backup.gz");
    }

    @Test
    void a_stream_that_breaks_leaves_no_file_and_the_last_good_one_alone() throws Exception {
        byte[] broken = Arrays.copyOf(sent(), sent().length - 20);

        assertThatThrownBy(() -> write(broken)).isInstanceOf(BackupException.class);
        assertThat(files(directory)).isEmpty();

        write(sent());
        byte[] good = Files.readAllBytes(file);
        assertThatThrownBy(() -> write(broken)).isInstanceOf(BackupException.class);
        assertThat(Files.readAllBytes(file)).isEqualTo(good);
        assertThat(files(directory)).containsExactly("cluster.backup.gz");
    }

    @Test
    void a_backup_is_put_where_the_first_start_finds_it() throws Exception {
        write(sent());

        RestoreOperation.Placed placed = restore().place(file, new RestoreTarget.Newest());

        assertThat(placed.asOf()).isEqualTo(new Revision(7));
        assertThat(placed.withKeys()).isFalse();
        assertThat(files(layout.restore())).containsExactly("backup.gz");
        assertThat(layout.restore().resolve("backup.gz")).hasSameBinaryContentAs(file);
        assertThatThrownBy(() -> restore().place(file, new RestoreTarget.Newest()))
                .isInstanceOf(UserErrorException.class)
                .hasMessageContaining("is already in progress");
    }

    @Test
    void a_backup_that_a_browser_has_unpacked_is_packed_again() throws Exception {
        Files.write(file, sent());

        assertThat(restore().place(file, new RestoreTarget.Newest()).asOf()).isEqualTo(new Revision(7));

        file = layout.restore().resolve("backup.gz");
        assertThat(unpacked()).isEqualTo(new String(sent(), StandardCharsets.UTF_8));
    }

    @Test
    void a_backup_whose_encryption_key_is_missing_is_refused_before_anything_is_written() throws Exception {
        write(sent(new KeyId("aesgcm", "of: May", "0123")));

        assertThatThrownBy(() -> restore().place(file, new RestoreTarget.Newest()))
                .isInstanceOf(UserErrorException.class)
                .hasMessageContainingAll("the aesgcm key \"of: May\" (0123)", "--encryption-provider-config");
        assertThat(layout.data()).doesNotExist();
    }

    @Test
    void a_time_becomes_the_revision_of_then() throws Exception {
        write(sent());

        restore().place(file, RestoreTarget.parse("2026-03-01T12:59:56.5+01:00"));

        assertThat(layout.restore().resolve("as-of")).hasContent("6\n");
    }

    @Test
    void a_time_outside_of_the_history_is_refused_with_the_range() throws Exception {
        write(sent());

        for (String asked : List.of("2026-03-01T11:00:00Z", "2026-03-01T13:00:00Z", "8", "4")) {
            assertThatThrownBy(() -> restore().place(file, RestoreTarget.parse(asked)))
                    .isInstanceOf(UserErrorException.class)
                    .hasMessageContaining("can be restored as of revision 5 to 7, that is, from 2026-03-01T11:59:56Z to"
                            + " 2026-03-01T12:00:00Z");
        }
        assertThat(layout.data()).doesNotExist();
    }

    @Test
    void keys_come_back_unless_others_are_there() throws Exception {
        write(sent(), key("ca.key", "one"), key("sa.pub", "two"));

        assertThat(restore().place(file, new RestoreTarget.Newest()).withKeys()).isTrue();
        assertThat(layout.pki().resolve("ca.key")).hasContent("one");
        assertThat(layout.pki().resolve("sa.pub")).hasContent("two");

        Files.delete(layout.restore().resolve("backup.gz"));
        Files.writeString(layout.pki().resolve("ca.key"), "another");
        assertThatThrownBy(() -> restore().place(file, new RestoreTarget.Newest()))
                .isInstanceOf(UserErrorException.class)
                .hasMessageContaining("move that directory away");
    }

    @Test
    void a_key_cannot_leave_its_folder() throws Exception {
        write(sent(), key("../evil", "one"));

        assertThatThrownBy(() -> restore().place(file, new RestoreTarget.Newest()))
                .isInstanceOf(BackupException.class)
                .hasMessageContaining("invalid name");
        assertThat(layout.data().resolve("evil")).doesNotExist();
    }

    @Test
    void a_cluster_that_is_there_is_not_replaced() throws Exception {
        write(sent());
        Files.createDirectories(layout.database());

        assertThatThrownBy(() -> restore().place(file, new RestoreTarget.Newest()))
                .isInstanceOf(UserErrorException.class)
                .hasMessageContaining("a cluster already exists in")
                .hasMessageContaining("--replace");
        assertThat(layout.restore()).doesNotExist();
    }

    @Test
    void replacing_stops_the_cluster_only_for_a_good_file_and_keeps_its_volumes_and_database() throws Exception {
        Files.writeString(Files.createDirectories(layout.database()).resolve("PG_VERSION"), "15");
        Path rows = Files.writeString(
                Files.createDirectories(layout.volumes().resolve("c1")).resolve("rows"), "kept");
        Path former = layout.postgres().resolve("former");
        AtomicInteger stops = new AtomicInteger();
        Files.writeString(file, "no backup");

        assertThatThrownBy(() -> restore().replace(file, new RestoreTarget.Newest(), stops::incrementAndGet, former))
                .isInstanceOf(UserErrorException.class);
        assertThat(stops).hasValue(0);

        write(sent());
        restore().replace(file, new RestoreTarget.Newest(), stops::incrementAndGet, former);

        assertThat(stops).hasValue(1);
        assertThat(layout.database()).doesNotExist();
        assertThat(former.resolve("PG_VERSION")).exists();
        assertThat(rows).hasContent("kept");
        assertThat(layout.restore().resolve("backup.gz")).exists();
    }

    @Test
    void a_broken_file_changes_nothing() throws Exception {
        write(sent());
        byte[] whole = Files.readAllBytes(file);
        Files.write(file, Arrays.copyOf(whole, whole.length - 30));

        assertThatThrownBy(() -> restore().place(file, new RestoreTarget.Newest()))
                .isInstanceOf(UserErrorException.class)
                .hasMessageContaining("truncated");
        assertThat(layout.data()).doesNotExist();
    }
}

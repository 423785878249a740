package org.nakhoda.apiserver.registry.backup;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.nakhoda.apiserver.security.authn.UserInfo;
import org.nakhoda.apiserver.testing.SharedApiServer;
import org.nakhoda.apiserver.testing.TestHttpServer;
import org.nakhoda.config.backup.BackupReader;
import org.nakhoda.config.backup.BackupRecord;
import org.nakhoda.config.backup.RestorePoints;
import org.nakhoda.config.backup.RestoreTarget;

/** The backup that a browser saves by a plain link. */
@Timeout(120)
class BackupDownloadTest {
    private static final String DOWNLOAD = "/nakhoda/backup?download=true";

    @Test
    void it_is_the_file_that_a_restore_reads_and_has_no_keys() throws Exception {
        String namespace = SharedApiServer.namespace();
        try (TestHttpServer door = new TestHttpServer()) {
            HttpResponse<InputStream> saved = door.client(HttpClient.Version.HTTP_2)
                    .send(
                            door.request(DOWNLOAD)
                                    .header("Accept", "text/html,*/*;q=0.8")
                                    .header("Accept-Encoding", "gzip")
                                    .build(),
                            HttpResponse.BodyHandlers.ofInputStream());

            assertThat(saved.headers().firstValue("Content-Disposition").orElse(""))
                    .matches("attachment; filename=\"nakhoda-\\d{8}T\\d{6}Z\\.backup\\.gz\"");
            assertThat(saved.headers().firstValue("Content-Encoding")).isEmpty();
            try (InputStream file = saved.body()) {
                BackupReader reader = BackupReader.compressed(file);
                RestorePoints points = new RestorePoints(reader.header());
                Set<String> names = new HashSet<>();
                for (Optional<BackupRecord> next = reader.next(); next.isPresent(); next = reader.next()) {
                    assertThat(next.get()).isNotInstanceOf(BackupRecord.KeyFile.class);
                    points.add(next.get());
                    if (next.get() instanceof BackupRecord.StoredObject object) {
                        names.add(object.key().name());
                    }
                }
                assertThat(points.resolve(new RestoreTarget.Newest()))
                        .isEqualTo(reader.header().revision());
                assertThat(names).contains(namespace);
            }
        }
    }

    @Test
    void it_is_not_for_everybody_who_uses_the_console() {
        SharedApiServer.client(new UserInfo("nobody", "", Set.of(UserInfo.GROUP_AUTHENTICATED), Map.of()))
                .get(DOWNLOAD)
                .refused(403, "Forbidden", "/nakhoda/backup");
    }
}

package org.nakhoda.dist.backup;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.nakhoda.api.json.Json;
import org.nakhoda.config.backup.BackupException;
import org.nakhoda.config.backup.BackupHeader;
import org.nakhoda.config.backup.BackupRecord.KeyFile;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.dist.apiclient.LauncherApiClient;
import org.nakhoda.dist.apiclient.LocalMaster;
import org.nakhoda.dist.progress.ProgressReporter;
import org.nakhoda.host.UserErrorException;
import org.nakhoda.host.pki.ClientTls;
import tools.jackson.core.JacksonException;

/** Takes a backup of this machine's running cluster, as its administrator. */
public final class BackupOperation {
    private static final String PATH = "/nakhoda/backup";
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final DataDirectoryLayout layout;
    private final ProgressReporter progress;

    public BackupOperation(DataDirectoryLayout layout, ProgressReporter progress) {
        this.layout = layout;
        this.progress = progress;
    }

    /**
     * @param withKeys whether the keys and certificates of this machine go with it
     * @throws UserErrorException if there is nothing to back up, or the cluster refuses or breaks off; there is no new file then
     */
    public BackupHeader write(Path file, boolean withKeys) throws Exception {
        if (!Files.exists(layout.settingsFile())) {
            throw new UserErrorException(
                    "there is no cluster in " + layout.data() + "; specify its directory with --data-dir");
        }
        Path directory = file.toAbsolutePath().getParent();
        if (Files.isDirectory(file) || !Files.isDirectory(directory)) {
            throw new UserErrorException("cannot write " + file + ": specify a file in an existing directory");
        }
        List<KeyFile> keys = withKeys ? PkiBackupFiles.read(layout.pki()) : List.of();
        progress.begin("backup");
        HttpResponse<InputStream> response = ask(LocalMaster.settings(layout));
        try (InputStream lines = response.body()) {
            if (response.statusCode() != 200) {
                throw new UserErrorException("the backup request failed: " + message(response.statusCode(), lines));
            }
            BackupFileWriter.Written written = BackupFileWriter.write(
                    lines,
                    keys,
                    file.toAbsolutePath(),
                    records -> progress.update(String.format(Locale.ROOT, "backup: %,d records", records)));
            progress.done(
                    "backup",
                    String.format(
                            Locale.ROOT,
                            "%,d records as of revision %s, %,d KB in %s",
                            written.records(),
                            written.header().revision(),
                            Files.size(file) / 1024,
                            file));
            return written.header();
        } catch (BackupException e) {
            throw new UserErrorException(
                    "the backup was interrupted: " + e.getMessage() + "; check `nakhoda logs master`");
        }
    }

    private HttpResponse<InputStream> ask(Settings settings) throws Exception {
        URI server = LauncherApiClient.localServer(settings.apiAddress(), settings.apiPort());
        HttpClient client = HttpClient.newBuilder()
                .sslContext(ClientTls.ofAdministrator(layout.pki()))
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(TIMEOUT)
                .build();
        try {
            return client.send(
                    HttpRequest.newBuilder(server.resolve(PATH))
                            .timeout(TIMEOUT)
                            .build(),
                    BodyHandlers.ofInputStream());
        } catch (IOException e) {
            throw new UserErrorException(
                    "the API server at " + server + " does not respond; start the cluster with `nakhoda up`");
        }
    }

    private static String message(int status, InputStream body) throws IOException {
        String text = new String(body.readAllBytes(), StandardCharsets.UTF_8);
        try {
            return Json.parse(text).path("message").asString("status " + status);
        } catch (JacksonException e) {
            return "status " + status;
        }
    }
}

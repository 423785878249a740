package org.nakhoda.dist.support;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.nakhoda.api.json.Json;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.config.datadir.PrivateFiles;
import org.nakhoda.config.resolver.SettingsFile;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.dist.apiclient.LauncherApiClient;
import org.nakhoda.dist.doctor.DoctorChecks;
import org.nakhoda.dist.process.DistributionLayout;
import org.nakhoda.dist.progress.ProgressReporter;
import org.nakhoda.dist.status.ClusterStatus;
import org.nakhoda.host.UserErrorException;
import org.nakhoda.host.join.VersionCheck;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A tar archive of this machine's logs and checks, and on a master of the cluster's state. It takes only the files and fields that are named
 * here. A part that cannot be collected has the reason in its place, because the bundle is needed most when the cluster is broken.
 */
public final class SupportBundle {
    /** Not the audit log, which can have request bodies. */
    private static final List<String> LOGS = List.of("supervisor", "master", "postgres", "containerd", "node", "dns");

    private static final int LOG_BYTES = 8 << 20;
    private static final String LIMIT = "limit=5000";

    private final DataDirectoryLayout layout;
    private final Settings settings;
    private final DistributionLayout distribution;

    public SupportBundle(DataDirectoryLayout layout, DistributionLayout distribution)
            throws UserErrorException, IOException {
        this.layout = layout;
        this.distribution = distribution;
        this.settings = SettingsFile.readIfThere(layout.settingsFile())
                .orElseThrow(() -> new UserErrorException(
                        "no cluster was started in " + layout.data() + "; specify its directory with --data-dir"));
    }

    /** The file appears only when it is complete, and only its owner can read it. */
    public void write(Path file, ProgressReporter progress) throws IOException, InterruptedException {
        Path partial = file.resolveSibling(file.getFileName() + ".partial");
        try (TarArchiveOutputStream tar =
                new TarArchiveOutputStream(new GZIPOutputStream(PrivateFiles.create(partial)))) {
            for (Map.Entry<String, Callable<String>> part : parts().entrySet()) {
                progress.begin(part.getKey());
                String text;
                String remark = "";
                try {
                    text = part.getValue().call();
                } catch (InterruptedException e) {
                    throw e;
                } catch (Exception e) {
                    remark = CredentialRedactor.redact("not collected: " + e.getMessage());
                    text = remark + "\n";
                }
                byte[] bytes = CredentialRedactor.redact(text).getBytes(UTF_8);
                TarArchiveEntry entry = new TarArchiveEntry("nakhoda-support/" + part.getKey());
                entry.setSize(bytes.length);
                tar.putArchiveEntry(entry);
                tar.write(bytes);
                tar.closeArchiveEntry();
                progress.done(part.getKey(), remark);
            }
        }
        Files.move(partial, file, StandardCopyOption.ATOMIC_MOVE);
    }

    private Map<String, Callable<String>> parts() {
        Map<String, Callable<String>> parts = new LinkedHashMap<>();
        parts.put("version.txt", () -> "nakhoda %s\nJava %s\nLinux %s %s\n"
                .formatted(
                        VersionCheck.OURS,
                        Runtime.version(),
                        System.getProperty("os.version"),
                        System.getProperty("os.arch")));
        parts.put("settings.txt", () -> SettingsFile.redacted(settings).entrySet().stream()
                .map(setting -> setting + "\n")
                .collect(Collectors.joining()));
        parts.put("status.txt", () -> ClusterStatus.of(layout).render());
        parts.put("doctor.txt", this::doctor);
        LOGS.stream()
                .filter(log -> Files.exists(layout.log(log)))
                .forEach(log -> parts.put("logs/" + log + ".log", () -> end(layout.log(log))));
        if (!settings.worker()) {
            parts.put("api/readyz.txt", () -> get("/readyz?verbose"));
            parts.put("api/metrics.txt", () -> get("/metrics"));
            parts.put(
                    "api/masters.jsonl",
                    () -> items("/apis/nakhoda.org/v1/masters", "/metadata/name", "/spec", "/status"));
            parts.put(
                    "api/nodes.jsonl",
                    () -> items("/api/v1/nodes?" + LIMIT, "/metadata/name", "/metadata/labels", "/spec", "/status"));
            parts.put(
                    "api/pods.jsonl",
                    () -> items(
                            "/api/v1/pods?" + LIMIT,
                            "/metadata/namespace",
                            "/metadata/name",
                            "/spec/nodeName",
                            "/status/phase",
                            "/status/reason",
                            "/status/conditions"));
            parts.put(
                    "api/warnings.jsonl",
                    () -> items(
                            "/api/v1/events?fieldSelector=type%3DWarning&" + LIMIT,
                            "/lastTimestamp",
                            "/count",
                            "/involvedObject",
                            "/reason",
                            "/message"));
        }
        return parts;
    }

    private String doctor() throws IOException, InterruptedException {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        DoctorChecks.of(settings, distribution, false).print(new PrintStream(text, true, UTF_8));
        return text.toString(UTF_8);
    }

    private static String end(Path log) throws IOException {
        try (InputStream in = Files.newInputStream(log)) {
            long skipped = in.skip(Math.max(0, Files.size(log) - LOG_BYTES));
            String text = new String(in.readNBytes(LOG_BYTES), UTF_8);
            // the rest of a cut line could be a credential that is no longer recognized
            return skipped == 0 ? text : text.substring(text.indexOf('\n') + 1);
        }
    }

    private String get(String path) throws IOException, GeneralSecurityException, InterruptedException {
        LauncherApiClient.Response response =
                LauncherApiClient.of(settings, layout).answer(path);
        if (response.code() == 0) {
            throw new IOException("the API server does not respond");
        }
        return response.body();
    }

    /** One line for each object of a list, with these fields. */
    private String items(String path, String... fields)
            throws IOException, GeneralSecurityException, InterruptedException {
        JsonNode list = Json.parse(get(path));
        if (!list.has("items")) {
            throw new IOException(list.path("message").asString(""));
        }
        StringBuilder lines = new StringBuilder();
        for (JsonNode item : list.path("items")) {
            ObjectNode kept = Json.object();
            Stream.of(fields)
                    .filter(field -> !item.at(field).isMissingNode())
                    .forEach(field -> kept.set(field.substring(field.lastIndexOf('/') + 1), item.at(field)));
            lines.append(kept).append('\n');
        }
        return lines.toString();
    }
}

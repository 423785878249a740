package org.nakhoda.dist.status;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.text.ControlCharacterSanitizer;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.config.resolver.SettingsFile;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.dist.apiclient.LauncherApiClient;
import org.nakhoda.dist.host.AddressChangeCheck;
import org.nakhoda.dist.host.HostProcessFinder;
import org.nakhoda.dist.process.ClusterProcessSpecs;
import org.nakhoda.dist.runtime.Containerd;
import org.nakhoda.host.pki.CertificateExpiryCheck;
import org.nakhoda.host.process.PidFile;
import org.nakhoda.host.process.ProcessRef;
import tools.jackson.databind.JsonNode;

/**
 * The status of a cluster's processes on this machine.
 *
 * @param remarks what the API says about nodes and pods, and where things are
 */
public record ClusterStatus(boolean started, List<Component> components, List<String> remarks) {
    /** Ticks of the kernel's clock in a second, as it shows them to programs. */
    private static final long TICKS = 100;

    /**
     * A process that should run.
     *
     * @param process empty if it does not
     * @param health {@code ok} or what is wrong
     */
    public record Component(
            String name, Optional<ProcessRef> process, Duration uptime, long residentMiB, String health) {
        public boolean ok() {
            return process.isPresent() && health.equals("ok");
        }
    }

    public static ClusterStatus of(DataDirectoryLayout layout) throws IOException, InterruptedException {
        Optional<Settings> settings = SettingsFile.readIfThere(layout.settingsFile());
        if (settings.isEmpty()) {
            return new ClusterStatus(false, List.of(), List.of("no cluster was started in " + layout.data()));
        }
        return new Reader(layout, settings.get()).read();
    }

    public boolean healthy() {
        return started && components.stream().allMatch(Component::ok);
    }

    public String render() {
        StringBuilder text = new StringBuilder();
        if (started) {
            text.append(String.format(
                    Locale.ROOT, "%-12s %8s %12s %9s  %s%n", "COMPONENT", "PID", "UP", "MEMORY", "HEALTH"));
        }
        for (Component c : components) {
            text.append(String.format(
                    Locale.ROOT,
                    "%-12s %8s %12s %9s  %s%n",
                    c.name(),
                    c.process().map(p -> Long.toString(p.pid())).orElse("-"),
                    c.process().isPresent() ? span(c.uptime()) : "-",
                    c.process().isPresent() ? c.residentMiB() + " MiB" : "-",
                    c.health()));
        }
        remarks.forEach(
                remark -> text.append(ControlCharacterSanitizer.line(remark)).append('\n'));
        return text.toString();
    }

    private static String span(Duration duration) {
        if (duration.toHours() > 0) {
            return duration.toHours() + "h" + duration.toMinutesPart() + "m";
        }
        return duration.toMinutes() > 0
                ? duration.toMinutes() + "m" + duration.toSecondsPart() + "s"
                : duration.toSeconds() + "s";
    }

    /** Looks at the processes and asks the API. */
    private record Reader(DataDirectoryLayout layout, Settings settings) {
        ClusterStatus read() throws IOException, InterruptedException {
            List<String> remarks = new ArrayList<>();
            boolean hosted = pid(PidFile.SERVER).isPresent();
            String master = hosted ? PidFile.SERVER : ClusterProcessSpecs.MASTER;
            boolean mayAnswer = settings.worker() || pid(master).isPresent();
            Optional<LauncherApiClient> api = mayAnswer ? probe() : Optional.empty();
            LauncherApiClient.Response readiness =
                    api.isPresent() ? api.get().answer("/readyz") : new LauncherApiClient.Response(0, "");
            boolean ready = readiness.ok();
            List<Component> components = new ArrayList<>();
            if (!hosted) {
                components.add(component(PidFile.SUPERVISOR, "ok"));
            }
            if (!settings.worker()) {
                components.add(component(master, MasterReadiness.health(readiness)));
                if (settings.embeddedDatabase()) {
                    components.add(database());
                }
            }
            if (!settings.controlPlaneOnly()) {
                if (settings.criSocket().isEmpty()) {
                    boolean answers = new Containerd(layout).answers();
                    components.add(component(ClusterProcessSpecs.CONTAINERD, answers ? "ok" : "not responding"));
                }
                boolean nodeReady = ready && api.get().nodeReady(settings.nodeName());
                components.add(component(ClusterProcessSpecs.NODE, nodeReady ? "ok" : "node is not ready"));
                components.add(component(ClusterProcessSpecs.DNS, new DnsReadiness(layout).health()));
            }
            remarks.add("");
            if (ready) {
                if (Files.isDirectory(layout.masters())) {
                    masters(api.get()).ifPresent(remarks::add);
                }
                nodes(api.get()).ifPresent(remarks::add);
                pods(api.get()).ifPresent(remarks::add);
            }
            remarks.add("API    " + settings.apiServer() + (ready || !settings.worker() ? "" : " (not responding)"));
            remarks.add("data   " + layout.data());
            remarks.add("logs   " + layout.logs());
            remarks.addAll(expiring());
            AddressChangeCheck.problem(settings).ifPresent(remarks::add);
            return new ClusterStatus(true, components, remarks);
        }

        private List<String> expiring() throws IOException {
            try {
                return CertificateExpiryCheck.warnings(layout.pki(), Instant.now());
            } catch (GeneralSecurityException e) {
                return List.of("cannot read a certificate in " + layout.pki() + ": " + e.getMessage());
            }
        }

        private Optional<LauncherApiClient> probe() {
            try {
                return Optional.of(LauncherApiClient.of(settings, layout));
            } catch (IOException | GeneralSecurityException e) {
                return Optional.empty();
            }
        }

        private Optional<ProcessRef> pid(String name) {
            return new PidFile(layout.run(), name).running();
        }

        private Component component(String name, String health) throws IOException {
            return component(name, pid(name), health);
        }

        /** The postmaster is the one of its processes that is started by the master. */
        private Component database() throws IOException {
            Optional<ProcessRef> server = HostProcessFinder.withArgument(layout.postgres() + "/", "postgres").stream()
                    .findFirst();
            return component("postgres", server, "ok");
        }

        private static Component component(String name, Optional<ProcessRef> process, String health)
                throws IOException {
            if (process.isEmpty()) {
                return new Component(name, process, Duration.ZERO, 0, "not running");
            }
            double sinceBoot =
                    Double.parseDouble(Files.readString(Path.of("/proc/uptime")).split(" ")[0]);
            Duration uptime =
                    Duration.ofMillis((long) (sinceBoot * 1000) - process.get().startTicks() * 1000 / TICKS);
            return new Component(name, process, uptime, resident(process.get()), health);
        }

        private static long resident(ProcessRef process) {
            try {
                return Files.readAllLines(Path.of("/proc/" + process.pid() + "/status")).stream()
                        .filter(line -> line.startsWith("VmRSS:"))
                        .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) / 1024)
                        .sum();
            } catch (IOException e) {
                return 0;
            }
        }

        private static Optional<String> masters(LauncherApiClient api) throws InterruptedException {
            return api.get("/apis/nakhoda.org/v1/masters").map(body -> {
                int all = 0;
                String leader = "none";
                for (JsonNode master : Json.parse(body).path("items")) {
                    all++;
                    if (master.at("/status/role").asString("").equalsIgnoreCase("leader")) {
                        leader = master.at("/metadata/name").asString("");
                    }
                }
                return "masters " + all + ", leader: " + leader;
            });
        }

        private static Optional<String> nodes(LauncherApiClient api) throws InterruptedException {
            return api.get("/api/v1/nodes").map(body -> {
                int all = 0;
                int ready = 0;
                for (JsonNode node : Json.parse(body).path("items")) {
                    all++;
                    ready += LauncherApiClient.isReadyNode(node) ? 1 : 0;
                }
                return "nodes  " + ready + " of " + all + " ready";
            });
        }

        private static Optional<String> pods(LauncherApiClient api) throws InterruptedException {
            return api.get("/api/v1/pods").map(body -> {
                Map<String, Integer> phases = new TreeMap<>();
                for (JsonNode pod : Json.parse(body).path("items")) {
                    phases.merge(pod.at("/status/phase").asString("Unknown"), 1, Integer::sum);
                }
                return "pods   "
                        + (phases.isEmpty() ? "none" : phases.toString().replaceAll("[{}]", ""));
            });
        }
    }
}

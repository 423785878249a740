package org.nakhoda.dist.runtime;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.config.datadir.PrivateFiles;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.dist.host.HostProcessFinder;
import org.nakhoda.dist.host.ProcessCapabilities;
import org.nakhoda.dist.image.BundledImages;
import org.nakhoda.host.datadir.DataPermissions;
import org.nakhoda.host.datadir.DirectoryTreeOperations;
import org.nakhoda.host.process.HostCommand;
import org.nakhoda.host.process.ProcessRef;

/** The cluster's own containerd: its root, state, socket and configuration are in the data folder. One configuration serves 1.6 to 2.x. */
public final class Containerd {
    public static final String NAMESPACE = "k8s.io";
    /** The kernel takes 107 bytes of path for a socket. */
    private static final int LONGEST_SOCKET_PATH = 107;

    private static final Pattern PLUGIN_ERROR = Pattern.compile("(?m)^\\s+Message:\\s+(.+)$");

    private static final Pattern IMPORTED = Pattern.compile("(?m)^unpacking (\\S+) \\(");

    private final DataDirectoryLayout layout;
    private final RegistryHostsConfig registries;

    public Containerd(DataDirectoryLayout layout) {
        this.layout = layout;
        this.registries = new RegistryHostsConfig(layout.containerd().resolve("registries"));
    }

    public Path socket() {
        return layout.containerd().resolve("containerd.sock");
    }

    private Path configFile() {
        return layout.containerd().resolve("config.toml");
    }

    public Path state() {
        return layout.containerd().resolve("state");
    }

    public List<String> command() {
        // by a file, for a proxy's password must not be among the arguments
        return Files.exists(registries.environment())
                ? List.of(
                        "sh",
                        "-c",
                        ". \"$0\" && exec containerd --config \"$1\"",
                        registries.environment().toString(),
                        configFile().toString())
                : List.of("containerd", "--config", configFile().toString());
    }

    /** What is wrong with the socket's path, if anything. */
    public Optional<String> socketFault() {
        return socket().toString().getBytes(StandardCharsets.UTF_8).length > LONGEST_SOCKET_PATH
                ? Optional.of(socket() + " is too long for a unix socket; choose a shorter --data-dir")
                : Optional.empty();
    }

    /** @throws IOException also if the data folder's path is too long for a socket */
    public void configure(Settings settings) throws IOException {
        Optional<String> fault = socketFault();
        if (fault.isPresent()) {
            throw new IOException(fault.get());
        }
        PrivateFiles.createDirectory(layout.containerd());
        CniDirectories network = CniDirectories.of(settings);
        Files.createDirectories(network.configuration());
        if (!settings.ownNetwork()) {
            network.offer(settings.cniBinDir());
        }
        Map<Path, String> files = files(settings);
        DirectoryTreeOperations.delete(registries.folder());
        for (Map.Entry<Path, String> file : files.entrySet()) {
            PrivateFiles.createDirectory(file.getKey().getParent());
            PrivateFiles.write(file.getKey(), file.getValue());
        }
    }

    /** What is wrong with the files that the settings name, if anything. */
    public Optional<String> configurationFault(Settings settings) {
        try {
            files(settings);
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of(e.getMessage());
        }
    }

    /** Whether one that runs already has what these settings ask for. */
    public boolean isConfigured(Settings settings) throws IOException {
        Map<Path, String> files = files(settings);
        for (Map.Entry<Path, String> file : files.entrySet()) {
            if (!Files.exists(file.getKey()) || !Files.readString(file.getKey()).equals(file.getValue())) {
                return false;
            }
        }
        return files.containsKey(registries.environment()) || !Files.exists(registries.environment());
    }

    private Map<Path, String> files(Settings settings) throws IOException {
        Map<Path, String> files = registries.files(settings.node().images());
        String own = render(
                settings, Files.isDirectory(Path.of("/run/systemd/system")), ProcessCapabilities.mayLowerOomScore());
        Optional<Path> dropIns = settings.containerdConfigDir();
        files.put(configFile(), dropIns.isPresent() ? new ContainerdDropIns().merge(own, dropIns.get()) : own);
        return files;
    }

    /** The root of a pod with its own users is nobody on the machine, and has to get through to its files. 1.x has no such pods. */
    public void admitUserNamespaces() throws IOException, InterruptedException {
        if (ctr("version").output().matches("(?s).*Server:\\s+Version:\\s+v?[2-9].*")) {
            DataPermissions.closeToAllButOwner(layout.containerd().resolve("root"));
            // These hold the pods' /dev/shm, and containerd before 2.0.7 and 2.1.5 leaves them open (CVE-2024-25621).
            for (String plugin : List.of("io.containerd.grpc.v1.cri", "io.containerd.sandbox.controller.v1.shim")) {
                DataPermissions.closeToAllButOwner(Files.createDirectories(state().resolve(plugin)));
            }
            Files.setPosixFilePermissions(layout.containerd(), PosixFilePermissions.fromString("rwx--x--x"));
        }
    }

    String render(Settings settings, boolean systemd, boolean mayLowerOomScore) {
        CniDirectories network = CniDirectories.of(settings);
        return """
            version = 2
            root = "%1$s/root"
            state = "%1$s/state"
            # who else runs on this host has plugins of its own
            disabled_plugins = [
              "io.containerd.snapshotter.v1.aufs", "io.containerd.snapshotter.v1.btrfs",
              "io.containerd.snapshotter.v1.devmapper", "io.containerd.snapshotter.v1.zfs",
              "io.containerd.internal.v1.tracing", "io.containerd.tracing.processor.v1.otlp",
              # the restart monitor of 1.x and 2.x, which runs programs that an image's labels name (CVE-2026-53488)
              "io.containerd.internal.v1.restart", "io.containerd.monitor.container.v1.restart"
            ]

            [grpc]
              address = "%1$s/containerd.sock"

            # its socket would be the machine's one
            [plugins."io.containerd.nri.v1.nri"]
              disable = true

            [plugins."io.containerd.internal.v1.opt"]
              path = "%1$s/opt"

            [plugins."io.containerd.grpc.v1.cri"]
              sandbox_image = "%2$s"
              stream_server_address = "127.0.0.1"
              stream_server_port = "0"
              disable_apparmor = %3$s
              restrict_oom_score_adj = %4$s
              enable_cdi = true
              cdi_spec_dirs = ["/etc/cdi", "/var/run/cdi", "%8$s"]

              [plugins."io.containerd.grpc.v1.cri".cni]
                bin_dir = "%5$s"
                conf_dir = "%6$s"

              [plugins."io.containerd.grpc.v1.cri".containerd]
                snapshotter = "overlayfs"
                default_runtime_name = "runc"

                [plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc]
                  runtime_type = "io.containerd.runc.v2"

                  [plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc.options]
                    SystemdCgroup = %7$s
            """.formatted(
                                toml(layout.containerd()),
                                BundledImages.PAUSE,
                                !ProcessCapabilities.appArmor(),
                                !mayLowerOomScore,
                                toml(network.plugins()),
                                toml(network.configuration()),
                                systemd,
                                toml(layout.cdi()))
                + (settings.node().images().mirrors().isEmpty() ? "" : """

            [plugins."io.containerd.grpc.v1.cri".registry]
              config_path = "%s"
            """.formatted(toml(registries.hosts())));
    }

    /** The content of a TOML basic string, without the quotes. */
    private static String toml(Path path) {
        StringBuilder text = new StringBuilder();
        for (char c : path.toString().toCharArray()) {
            if (c == '"' || c == '\\' || Character.isISOControl(c)) {
                text.append("\\u%04x".formatted((int) c));
            } else {
                text.append(c);
            }
        }
        return text.toString();
    }

    /** The names of the images that are there. */
    public List<String> images() throws IOException, InterruptedException {
        HostCommand.Result result = ctr("images", "list", "--quiet");
        if (!result.ok()) {
            throw new IOException(
                    "failed to list containerd's images: " + result.output().strip());
        }
        return result.lines();
    }

    /** @return the names of its images */
    public List<String> importImage(Path archive) throws IOException, InterruptedException {
        List<String> arguments = new ArrayList<>(List.of("images", "import"));
        // else ctr 2 leaves it to the daemon, and does not say the whole names
        if (ctr("images", "import", "--help").output().contains("--local")) {
            arguments.add("--local");
        }
        arguments.add(archive.toString());
        HostCommand.Result result = ctr(Duration.ofMinutes(30), arguments);
        if (!result.ok()) {
            throw new IOException(
                    "failed to import " + archive + ": " + result.output().strip());
        }
        return IMPORTED.matcher(result.output())
                .results()
                .map(line -> line.group(1))
                .toList();
    }

    /** One for each pod, also while containerd is away. They name its socket in their arguments. */
    public List<ProcessRef> shims() throws IOException {
        return HostProcessFinder.withArgument(layout.containerd() + "/", "containerd-shim");
    }

    /** The ids of the containers and sandboxes that have a process, or an exit code that nobody has asked for yet. */
    List<String> tasks() throws IOException, InterruptedException {
        HostCommand.Result result = ctr("tasks", "list", "--quiet");
        if (!result.ok()) {
            throw new IOException(
                    "failed to list containerd's tasks: " + result.output().strip());
        }
        return result.lines();
    }

    /** containerd keeps running, and answers, when a plugin that pods need has failed to load. */
    public Optional<String> pluginFault() throws IOException, InterruptedException {
        return pluginFault(
                ctr("plugins", "list", "--detailed", "id==bolt", "id==cri").output());
    }

    Optional<String> pluginFault(String pluginDetails) {
        Matcher error = PLUGIN_ERROR.matcher(pluginDetails);
        if (!error.find()) {
            return Optional.empty();
        }
        String message = error.group(1).strip();
        // The runtime has no error code for this.
        String remedy = message.contains("fsnotify")
                ? "Raise the limit with `sysctl fs.inotify.max_user_instances=1024`, then run `nakhoda down` and `nakhoda up`"
                : resetAdvice();
        return Optional.of(
                "containerd cannot run pods: " + message + ". Its log is " + layout.log("containerd") + ". " + remedy);
    }

    public String resetAdvice() {
        return "If containerd's state is damaged, as after a power loss, run `nakhoda down`, delete "
                + layout.containerd() + " and run `nakhoda up`; volumes are kept, and images are pulled again";
    }

    /** Whether it answers. */
    public boolean answers() throws IOException, InterruptedException {
        return Files.exists(socket()) && ctr("version").ok();
    }

    private HostCommand.Result ctr(String... arguments) throws IOException, InterruptedException {
        return ctr(Duration.ofMinutes(2), List.of(arguments));
    }

    private HostCommand.Result ctr(Duration limit, List<String> arguments) throws IOException, InterruptedException {
        List<String> command =
                new ArrayList<>(List.of("ctr", "--address", socket().toString(), "--namespace", NAMESPACE));
        command.addAll(arguments);
        return HostCommand.attempt(limit, command);
    }
}

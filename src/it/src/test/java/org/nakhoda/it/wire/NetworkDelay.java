package org.nakhoda.it.wire;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.nakhoda.it.cluster.Shell;

/**
 * Lets all that goes to and comes from a port of the bridge wait, by a way around through VDE's {@code wirefilter}: a program, for not every
 * kernel has {@code netem}.
 *
 * <pre>
 *   port ── a bridge of its own ── tap ── hub ── wirefilter ── tap ── the machines' bridge
 * </pre>
 */
final class NetworkDelay implements AutoCloseable {
    private final Shell bridge;
    private final String port;
    private final String around;
    private final String near;
    private final String far;
    private final Path folder;

    private NetworkDelay(Shell bridge, String port, int number) throws IOException {
        this.bridge = bridge;
        this.port = port;
        this.around = "around-" + number;
        this.near = "near-" + number;
        this.far = "far-" + number;
        this.folder = Files.createTempDirectory("nkm-detour");
    }

    /** Why there is none on this machine. */
    static Optional<String> impossible(Shell shell) {
        boolean there = shell.run("sh", "-c", "command -v vde_switch && command -v wirefilter")
                        .exit()
                == 0;
        return there ? Optional.empty() : Optional.of("it needs the packages vde-switch and vde-wirefilter");
    }

    /** @param delay in each direction */
    static NetworkDelay of(Shell bridge, String port, int number, Duration delay) {
        try {
            NetworkDelay detour = new NetworkDelay(bridge, port, number);
            detour.open(delay);
            return detour;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void open(Duration delay) {
        ip("tuntap", "add", "dev", near, "mode", "tap");
        ip("tuntap", "add", "dev", far, "mode", "tap");
        ip("link", "add", around, "type", "bridge");
        ip("link", "set", around, "up");
        ip("link", "set", near, "master", around, "up");
        ip("link", "set", far, "master", Network.BRIDGE, "up");
        String hub = folder.resolve("hub").toString();
        daemon("vde_switch", "--hub", "--tap", near, "--sock", hub);
        daemon("wirefilter", "-v", hub + ":tap://" + far, "-d", Long.toString(delay.toMillis()));
        ip("link", "set", port, "master", around);
    }

    private void ip(String... words) {
        List<String> command = new ArrayList<>(List.of("ip"));
        command.addAll(List.of(words));
        bridge.run(command.toArray(String[]::new)).orFail();
    }

    private void daemon(String program, String... words) {
        List<String> command = new ArrayList<>(List.of(
                program,
                "--daemon",
                "--pidfile",
                folder.resolve(program + ".pid").toString()));
        command.addAll(List.of(words));
        bridge.run(command.toArray(String[]::new)).orFail();
    }

    @Override
    public void close() {
        ip("link", "set", port, "master", Network.BRIDGE);
        for (String program : List.of("wirefilter", "vde_switch")) {
            try {
                long pid = Long.parseLong(
                        Files.readString(folder.resolve(program + ".pid")).strip());
                ProcessHandle.of(pid).ifPresent(ProcessHandle::destroy);
            } catch (IOException | NumberFormatException e) {
                throw new IllegalStateException(program + " of " + port + " cannot be stopped", e);
            }
        }
        List.of(around, near, far).forEach(link -> ip("link", "delete", link));
        bridge.run("rm", "-rf", folder.toString());
    }
}

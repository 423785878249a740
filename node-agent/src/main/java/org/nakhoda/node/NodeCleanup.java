package org.nakhoda.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.node.cgroup.PodCgroups;
import org.nakhoda.node.cri.CriClient;
import org.nakhoda.node.cri.CriException;
import org.nakhoda.node.cri.v1.Container;
import org.nakhoda.node.cri.v1.ContainerState;
import org.nakhoda.node.cri.v1.PodSandbox;
import org.nakhoda.node.csi.CsiVolumeCleanup;
import org.nakhoda.node.deviceplugin.DevicePluginRegistrationServer;
import org.nakhoda.node.grpc.UnixSocketFile;
import org.nakhoda.node.network.NodeNetwork;
import org.nakhoda.node.podresources.PodResourcesService;
import org.nakhoda.node.runtime.RuntimeLabels;
import org.nakhoda.node.volume.AgentMounts;
import org.nakhoda.node.volume.DirectoryTrees;
import org.nakhoda.node.volume.KubeletVolumePaths;
import org.nakhoda.node.volume.PodDirectoryLayout;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes everything of the agent's off this machine: pods (asked to end, and then made to), their files, mounts and control
 * groups, its sockets, and the node's network. Pods with volumes of CSI drivers end first, so that the drivers can unmount them.
 * Every step is tried whatever became of the others.
 */
final class NodeCleanup {
    private static final Logger LOG = LoggerFactory.getLogger(NodeCleanup.class);
    private static final Duration GRACE = Duration.ofSeconds(2);
    private static final int AT_A_TIME = 8;

    private final Settings settings;
    private final List<String> faults = new ArrayList<>();

    NodeCleanup(Settings settings) {
        this.settings = settings;
    }

    /** @throws IOException naming everything that could not be removed */
    void run() throws IOException {
        PodDirectoryLayout files = PodDirectoryLayout.of(settings);
        Set<String> uids = new TreeSet<>();
        ExecutorService executor = Executors.newCachedThreadPool(task -> {
            Thread thread = new Thread(task, "cleanup");
            thread.setDaemon(true);
            return thread;
        });
        CsiVolumeCleanup csi = new CsiVolumeCleanup(settings.node().kubeletDir(), files);
        boolean systemd = false;
        if (Files.exists(NodeAgent.criSocket(settings))) {
            try (CriClient cri = new CriClient(NodeAgent.criSocket(settings), executor)) {
                systemd = RuntimeInfo.await(cri).systemdCgroups();
                Set<String> users = csi.users();
                stopContainers(cri, users::contains);
                if (faults.isEmpty()) {
                    csi.askDrivers(executor);
                }
                stopContainers(cri, any -> true);
                removeSandboxes(cri, uids);
            } catch (CriException e) {
                faults.add("the container runtime does not respond: " + e.getMessage());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                faults.add("interrupted");
            }
        }
        uids.addAll(files.uids());
        PodCgroups cgroups = new PodCgroups(Path.of("/sys/fs/cgroup"), settings.cgroupRoot(), systemd);
        for (String uid : uids) {
            attempt("cgroup of pod " + uid, () -> cgroups.remove(uid));
            attempt("volume mounts of pod " + uid, () -> new KubeletVolumePaths(files.kubelet()).remove(uid));
        }
        attempt("cgroup limits for all pods", cgroups::forgetTiers);
        attempt("CSI volumes", csi::unmountTheRest);
        attempt("mounts below " + files.node(), () -> AgentMounts.removeAll(files.node()));
        attempt("pod files", () -> DirectoryTrees.delete(files.pods()));
        attempt("memory volumes", () -> DirectoryTrees.delete(files.memory()));
        attempt("sockets", () -> removeSockets(settings.node().kubeletDir()));
        attempt("network", () -> NodeNetwork.remove(settings));
        executor.shutdownNow();
        if (!faults.isEmpty()) {
            throw new IOException("cleanup is incomplete: " + String.join("; ", faults));
        }
        LOG.info("Removed {} pods", uids.size());
    }

    /** Those that a killed agent has left. One on which somebody listens is another's, such as a kubelet's on the same machine. */
    static void removeSockets(Path kubeletDir) throws IOException {
        for (Path socket :
                List.of(DevicePluginRegistrationServer.socket(kubeletDir), PodResourcesService.socket(kubeletDir))) {
            if (Files.exists(socket) && !UnixSocketFile.listens(socket)) {
                Files.delete(socket);
            }
        }
    }

    /** @param pods by uid */
    private void stopContainers(CriClient cri, Predicate<String> pods) {
        List<Callable<Void>> stops = new ArrayList<>();
        for (Container container : cri.listContainers(Map.of())) {
            if (container.getState() == ContainerState.CONTAINER_RUNNING
                    && pods.test(container.getLabelsOrDefault(RuntimeLabels.POD_UID, ""))) {
                stops.add(() -> {
                    cri.stopContainer(container.getId(), GRACE);
                    return null;
                });
            }
        }
        all("container", stops);
    }

    private void removeSandboxes(CriClient cri, Set<String> uids) {
        List<Callable<Void>> removals = new ArrayList<>();
        for (PodSandbox sandbox : cri.listPodSandboxes(Map.of())) {
            uids.add(sandbox.getMetadata().getUid());
            removals.add(() -> {
                cri.stopPodSandbox(sandbox.getId());
                cri.removePodSandbox(sandbox.getId());
                return null;
            });
        }
        all("sandbox", removals);
    }

    private void all(String what, List<Callable<Void>> tasks) {
        ExecutorService few = Executors.newFixedThreadPool(AT_A_TIME);
        try {
            for (Future<Void> done : few.invokeAll(tasks)) {
                done.get();
            }
        } catch (ExecutionException e) {
            faults.add("failed to remove " + what + ": " + e.getCause().getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            faults.add("interrupted");
        } finally {
            few.shutdownNow();
        }
    }

    /** A step of the removal. */
    private interface Step {
        void run() throws IOException;
    }

    private void attempt(String what, Step step) {
        try {
            step.run();
        } catch (IOException e) {
            faults.add(what + ": " + e.getMessage());
        }
    }
}

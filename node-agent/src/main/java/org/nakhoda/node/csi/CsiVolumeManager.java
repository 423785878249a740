package org.nakhoda.node.csi;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeDevice;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.nakhoda.node.cri.CriClient;
import org.nakhoda.node.cri.v1.ContainerConfig;
import org.nakhoda.node.cri.v1.Device;
import org.nakhoda.node.csi.VolumePublication.Phase;
import org.nakhoda.node.csi.grpc.Ability;
import org.nakhoda.node.csi.grpc.VolumeUsage;
import org.nakhoda.node.event.PodEvents;
import org.nakhoda.node.objects.ApiReferencedObjects;
import org.nakhoda.node.plugin.PluginHandler;
import org.nakhoda.node.resourcemanager.NodeResourceManager;
import org.nakhoda.node.resourcemanager.ResourceAllocationException;
import org.nakhoda.node.volume.BoundClaim;
import org.nakhoda.node.volume.CsiMountedVolumes;
import org.nakhoda.node.volume.PodDirectoryLayout;
import org.nakhoda.node.volume.VolumeException;
import org.nakhoda.node.volume.VolumeManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives pods the volumes of CSI drivers. A pod's turn only writes down what it wants; {@link CsiVolumeReconciler} brings it about. */
public final class CsiVolumeManager implements NodeResourceManager, CsiMountedVolumes, AutoCloseable {
    /** As drivers call themselves when they register. */
    public static final String PLUGIN_TYPE = "CSIPlugin";

    private static final Logger LOG = LoggerFactory.getLogger(CsiVolumeManager.class);
    private static final Duration SETTLE = Duration.ofSeconds(30);

    /** Most drivers unmount within this time, and the pod then ends in one turn. */
    private static final Duration BRIEFLY = Duration.ofSeconds(1);

    private final AtomicBoolean settling = new AtomicBoolean();
    private final Dependencies dependencies;
    private final CsiMountPaths directory;
    private final VolumePublicationStore publications;
    private final NodeAttachmentTracker attachments;
    private final CsiNodeUpdater listing;
    private final CsiDriverRegistry drivers;
    private final CsiVolumeReconciler loops;

    /**
     * @param node this one; empty while it is not known
     * @param wake gives the pod with this uid a turn
     * @param fail ends the pod with this uid
     */
    public record Dependencies(
            String nodeName,
            Path kubeletDir,
            PodDirectoryLayout files,
            KubernetesClient client,
            ApiReferencedObjects objects,
            CriClient cri,
            Supplier<Optional<Node>> node,
            PodEvents events,
            Consumer<String> wake,
            BiConsumer<String, Rejection> fail,
            ExecutorService executor,
            ScheduledExecutorService timer,
            InstantSource clock) {}

    public CsiVolumeManager(Dependencies dependencies) throws IOException {
        this.dependencies = dependencies;
        directory = new CsiMountPaths(dependencies.kubeletDir, dependencies.files.csi());
        directory.create();
        publications = new VolumePublicationStore(dependencies.files.csi());
        attachments = new NodeAttachmentTracker(dependencies.client, dependencies.node, publications);
        listing = new CsiNodeUpdater(dependencies.client, dependencies.nodeName);
        drivers = new CsiDriverRegistry(
                listing, dependencies.objects, dependencies.executor, dependencies.clock, this::driverArrived);
        loops = new CsiVolumeReconciler(
                dependencies,
                publications,
                attachments,
                drivers,
                new VolumePublisher(dependencies, directory, publications, attachments));
    }

    /** Lets mounts pass between the host and pods that have the kubelet's directory. To be called before anything is mounted there. */
    public void shareKubeletDirectory() throws IOException {
        directory.share();
    }

    public PluginHandler registrar() {
        return drivers;
    }

    private void driverArrived(String name) {
        loops.driverArrived(name);
    }

    @Override
    public boolean prepare(Pod pod) {
        try {
            boolean ready = true;
            for (Volume volume : pod.getSpec().getVolumes()) {
                Optional<VolumePublication> publication = publication(pod, volume);
                if (publication.isPresent()) {
                    loops.keep(pod, publication.get());
                    ready &= publication.get().usable();
                }
            }
            return ready;
        } catch (IOException e) {
            dependencies.events.warning(
                    pod, "", "FailedMount", "failed to prepare the node for CSI volumes: " + e.getMessage());
            return false;
        }
    }

    /** Empty also while it is not known whose the volume is; {@link VolumeManager} then tells the pod why. */
    private Optional<VolumePublication> publication(Pod pod, Volume volume) throws IOException {
        if (volume.getCsi() == null && BoundClaim.nameIn(pod, volume).isEmpty()) {
            return Optional.empty();
        }
        Optional<VolumePublication> known = find(pod, volume.getName());
        if (known.isPresent()
                || Files.isSymbolicLink(
                        dependencies.files.claimed(pod.getMetadata().getUid(), volume.getName()))) {
            return known;
        }
        try {
            Optional<CsiVolumeRequest> order = CsiVolumeRequest.of(
                    pod, CsiVolumeRequest.twins(pod, volume.getName()).get(0), dependencies.objects, dependencies.node);
            return order.isEmpty()
                    ? Optional.empty()
                    : Optional.of(publications.put(
                            VolumePublication.wanted(order.get().subject(directory))));
        } catch (VolumeException | KubernetesClientException e) {
            return Optional.empty();
        }
    }

    private Optional<VolumePublication> find(Pod pod, String volume) {
        return CsiVolumeRequest.twins(pod, volume).stream()
                .findFirst()
                .flatMap(first -> publications.get(
                        new VolumePublication.Key(pod.getMetadata().getUid(), first.getName())));
    }

    private Optional<VolumePublication> published(Pod pod, String volume) {
        return find(pod, volume).filter(publication -> publication.phase() == Phase.PUBLISHED);
    }

    @Override
    public Optional<Path> path(Pod pod, String volume) {
        return published(pod, volume).map(VolumePublication::target);
    }

    @Override
    public void equip(Pod pod, Container container, ContainerConfig.Builder config) throws ResourceAllocationException {
        for (VolumeMount mount : container.getVolumeMounts()) {
            Optional<VolumePublication.Subject> subject =
                    find(pod, mount.getName()).map(VolumePublication::subject);
            if (subject.filter(VolumePublication.Subject::block).isPresent()) {
                throw new ResourceAllocationException("volume " + mount.getName()
                        + " has volumeMode Block, but is specified in volumeMounts; list it in volumeDevices");
            }
            if (subject.filter(VolumePublication.Subject::readOnly).isPresent()) {
                String path = (mount.getMountPath().startsWith("/") ? "" : "/") + mount.getMountPath();
                config.getMountsBuilderList().stream()
                        .filter(made -> made.getContainerPath().equals(path))
                        .forEach(made -> made.setReadonly(true));
            }
        }
        for (VolumeDevice device : container.getVolumeDevices()) {
            if (config.getDevicesList().stream()
                    .anyMatch(added -> added.getContainerPath().equals(device.getDevicePath()))) {
                continue; // a local volume
            }
            VolumePublication.Subject subject = published(pod, device.getName())
                    .map(VolumePublication::subject)
                    .filter(VolumePublication.Subject::block)
                    .orElseThrow(() -> new ResourceAllocationException("volume " + device.getName()
                            + " has volumeMode Filesystem, but is specified in volumeDevices; list"
                            + " it in volumeMounts"));
            config.addDevices(Device.newBuilder()
                    .setContainerPath(device.getDevicePath())
                    .setHostPath(subject.target())
                    .setPermissions(
                            subject.readOnly() || VolumeManager.isReadOnly(pod, device.getName()) ? "r" : "rwm"));
        }
    }

    @Override
    public Optional<Usage> usage(Pod pod, String volume) {
        Optional<VolumePublication> publication = published(pod, volume);
        if (publication.isEmpty()) {
            return Optional.empty();
        }
        try {
            CsiNodeClient driver = drivers.named(publication.get().id().driver());
            if (!driver.abilities().contains(Ability.GET_VOLUME_STATS)) {
                return Optional.empty();
            }
            List<VolumeUsage> said = driver.usage(publication.get());
            return Optional.of(new Usage(amount(said, VolumeUsage.Unit.BYTES), amount(said, VolumeUsage.Unit.INODES)));
        } catch (CsiDriverException | VolumeException e) {
            LOG.debug(
                    "Failed to get the statistics of volume {}: {}",
                    publication.get().subject().name(),
                    e.getMessage());
            return Optional.empty();
        }
    }

    private static Amount amount(List<VolumeUsage> said, VolumeUsage.Unit unit) {
        VolumeUsage usage =
                said.stream().filter(one -> one.getUnit() == unit).findFirst().orElse(VolumeUsage.getDefaultInstance());
        return new Amount(usage.getTotal(), usage.getUsed(), usage.getAvailable());
    }

    @Override
    public void release(String uid) throws IOException {
        CompletableFuture<?>[] releases =
                publications.ofPod(uid).stream().map(loops::release).toArray(CompletableFuture[]::new);
        try {
            CompletableFuture.allOf(releases).get(BRIEFLY.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException | ExecutionException e) {
            throw new IOException("its CSI volumes are not unmounted yet", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException();
        }
    }

    @Override
    public void keepOnly(Set<String> uids) {
        publications.all().stream()
                .filter(publication -> !uids.contains(publication.subject().podUid()))
                .forEach(loops::abandon);
        // drivers that are there have registered by then
        dependencies.timer.scheduleWithFixedDelay(
                () -> dependencies.executor.execute(this::settle),
                SETTLE.toSeconds(),
                SETTLE.toSeconds(),
                TimeUnit.SECONDS);
    }

    /** Asks the API server only if there are drivers, or something is amiss. */
    private void settle() {
        if (!settling.compareAndSet(false, true)) {
            return;
        }
        try {
            attachments.report();
            drivers.refreshLimits();
            dependencies.node.get().ifPresent(listing::settle);
        } catch (KubernetesClientException e) {
            LOG.debug("Failed to report the node's CSI drivers and volumes, retrying: {}", e.getMessage());
        } finally {
            settling.set(false);
        }
    }

    @Override
    public void close() {
        loops.close();
        drivers.close();
    }
}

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
import org.nakhoda.node.cri.Cri;
import org.nakhoda.node.cri.v1.ContainerConfig;
import org.nakhoda.node.cri.v1.Device;
import org.nakhoda.node.csi.Publication.Phase;
import org.nakhoda.node.csi.grpc.Ability;
import org.nakhoda.node.csi.grpc.VolumeUsage;
import org.nakhoda.node.equipment.Equipment;
import org.nakhoda.node.equipment.EquipmentException;
import org.nakhoda.node.event.PodEvents;
import org.nakhoda.node.objects.ApiObjects;
import org.nakhoda.node.plugin.PluginHandler;
import org.nakhoda.node.volume.BoundClaim;
import org.nakhoda.node.volume.DriverVolumes;
import org.nakhoda.node.volume.PodFiles;
import org.nakhoda.node.volume.VolumeException;
import org.nakhoda.node.volume.Volumes;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Gives pods the volumes of CSI drivers. A pod's turn only writes down what it wants; {@link VolumeLoops} brings it about. */
public final class CsiVolumes implements Equipment, DriverVolumes, AutoCloseable {
    /** As drivers call themselves when they register. */
    public static final String PLUGIN_TYPE = "CSIPlugin";

    private static final Logger LOG = LoggerFactory.getLogger(CsiVolumes.class);
    private static final Duration SETTLE = Duration.ofSeconds(30);

    /** Most drivers unmount within this time, and the pod then ends in one turn. */
    private static final Duration BRIEFLY = Duration.ofSeconds(1);

    private final AtomicBoolean settling = new AtomicBoolean();
    private final Means means;
    private final KubeletFolder folder;
    private final Publications publications;
    private final Attachments attachments;
    private final DriverListing listing;
    private final Drivers drivers;
    private final VolumeLoops loops;

    /**
     * @param node this one; empty while it is not known
     * @param wake gives the pod with this uid a turn
     * @param fail ends the pod with this uid
     */
    public record Means(
            String nodeName,
            Path kubeletDir,
            PodFiles files,
            KubernetesClient client,
            ApiObjects objects,
            Cri cri,
            Supplier<Optional<Node>> node,
            PodEvents events,
            Consumer<String> wake,
            BiConsumer<String, Refusal> fail,
            ExecutorService executor,
            ScheduledExecutorService timer,
            InstantSource clock) {}

    public CsiVolumes(Means means) throws IOException {
        this.means = means;
        folder = new KubeletFolder(means.kubeletDir, means.files.csi());
        folder.create();
        publications = new Publications(means.files.csi());
        attachments = new Attachments(means.client, means.node, publications);
        listing = new DriverListing(means.client, means.nodeName);
        drivers = new Drivers(listing, means.objects, means.executor, means.clock, this::driverArrived);
        loops = new VolumeLoops(
                means, publications, attachments, drivers, new Publisher(means, folder, publications, attachments));
    }

    /** Lets mounts pass between the host and pods that have the kubelet's directory. To be called before anything is mounted there. */
    public void shareKubeletDirectory() throws IOException {
        folder.share();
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
                Optional<Publication> publication = publication(pod, volume);
                if (publication.isPresent()) {
                    loops.keep(pod, publication.get());
                    ready &= publication.get().usable();
                }
            }
            return ready;
        } catch (IOException e) {
            means.events.warning(pod, "", "FailedMount", "the node cannot prepare for CSI volumes: " + e.getMessage());
            return false;
        }
    }

    /** Empty also while it is not known whose the volume is; {@link Volumes} then tells the pod why. */
    private Optional<Publication> publication(Pod pod, Volume volume) throws IOException {
        if (volume.getCsi() == null && BoundClaim.nameIn(pod, volume).isEmpty()) {
            return Optional.empty();
        }
        Optional<Publication> known = find(pod, volume.getName());
        if (known.isPresent()
                || Files.isSymbolicLink(means.files.claimed(pod.getMetadata().getUid(), volume.getName()))) {
            return known;
        }
        try {
            Optional<Order> order =
                    Order.of(pod, Order.twins(pod, volume.getName()).get(0), means.objects, means.node);
            return order.isEmpty()
                    ? Optional.empty()
                    : Optional.of(
                            publications.put(Publication.wanted(order.get().subject(folder))));
        } catch (VolumeException | KubernetesClientException e) {
            return Optional.empty();
        }
    }

    private Optional<Publication> find(Pod pod, String volume) {
        return Order.twins(pod, volume).stream()
                .findFirst()
                .flatMap(first ->
                        publications.get(new Publication.Key(pod.getMetadata().getUid(), first.getName())));
    }

    private Optional<Publication> published(Pod pod, String volume) {
        return find(pod, volume).filter(publication -> publication.phase() == Phase.PUBLISHED);
    }

    @Override
    public Optional<Path> path(Pod pod, String volume) {
        return published(pod, volume).map(Publication::target);
    }

    @Override
    public void equip(Pod pod, Container container, ContainerConfig.Builder config) throws EquipmentException {
        for (VolumeMount mount : container.getVolumeMounts()) {
            Optional<Publication.Subject> subject = find(pod, mount.getName()).map(Publication::subject);
            if (subject.filter(Publication.Subject::block).isPresent()) {
                throw new EquipmentException("volume " + mount.getName()
                        + " has volumeMode Block, but is specified in volumeMounts; name it in volumeDevices");
            }
            if (subject.filter(Publication.Subject::readOnly).isPresent()) {
                String path = (mount.getMountPath().startsWith("/") ? "" : "/") + mount.getMountPath();
                config.getMountsBuilderList().stream()
                        .filter(made -> made.getContainerPath().equals(path))
                        .forEach(made -> made.setReadonly(true));
            }
        }
        for (VolumeDevice device : container.getVolumeDevices()) {
            Publication.Subject subject = published(pod, device.getName())
                    .map(Publication::subject)
                    .filter(Publication.Subject::block)
                    .orElseThrow(
                            () -> new EquipmentException(
                                    "volume " + device.getName()
                                            + " has volumeMode Filesystem, but is specified in volumeDevices; name it in volumeMounts"));
            config.addDevices(Device.newBuilder()
                    .setContainerPath(device.getDevicePath())
                    .setHostPath(subject.target())
                    .setPermissions(subject.readOnly() || Volumes.isReadOnly(pod, device.getName()) ? "r" : "rwm"));
        }
    }

    @Override
    public Optional<Usage> usage(Pod pod, String volume) {
        Optional<Publication> publication = published(pod, volume);
        if (publication.isEmpty()) {
            return Optional.empty();
        }
        try {
            Driver driver = drivers.named(publication.get().id().driver());
            if (!driver.abilities().contains(Ability.GET_VOLUME_STATS)) {
                return Optional.empty();
            }
            List<VolumeUsage> said = driver.usage(publication.get());
            return Optional.of(new Usage(amount(said, VolumeUsage.Unit.BYTES), amount(said, VolumeUsage.Unit.INODES)));
        } catch (DriverException | VolumeException e) {
            LOG.debug(
                    "volume {} is not measured: {}", publication.get().subject().name(), e.getMessage());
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
        means.timer.scheduleWithFixedDelay(
                () -> means.executor.execute(this::settle), SETTLE.toSeconds(), SETTLE.toSeconds(), TimeUnit.SECONDS);
    }

    /** Asks the API server only if there are drivers, or something is amiss. */
    private void settle() {
        if (!settling.compareAndSet(false, true)) {
            return;
        }
        try {
            attachments.report();
            drivers.refreshLimits();
            means.node.get().ifPresent(listing::settle);
        } catch (KubernetesClientException e) {
            LOG.debug("the node's drivers and volumes are not reported yet: {}", e.getMessage());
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

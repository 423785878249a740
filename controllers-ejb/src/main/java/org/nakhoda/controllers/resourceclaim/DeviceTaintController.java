package org.nakhoda.controllers.resourceclaim;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.resource.v1.Device;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceRequestAllocationResult;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceSlice;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.nakhoda.client.informer.Informer;
import org.nakhoda.client.informer.Lister;
import org.nakhoda.client.meta.OwnerReferences;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.client.reconcile.ControllerRunner;
import org.nakhoda.client.reconcile.KeySource;
import org.nakhoda.client.reconcile.Reconciler;
import org.nakhoda.client.reconcile.Result;
import org.nakhoda.controllers.context.ControllerContext;
import org.nakhoda.controllers.pod.PodStatusAccessors;
import org.nakhoda.controllers.pod.TimedPodEviction;

/** Removes pods that use devices whose NoExecute taints they do not tolerate, or not any longer. Keys are pods. */
public final class DeviceTaintController implements Reconciler<ObjectName> {
    private static final String ACCOUNT = "device-taint-eviction-controller";
    private static final String BY_POOL = "devicePool";
    private static final TimedPodEviction.Messages WORDS = new TimedPodEviction.Messages(
            "DeviceTaintManagerEviction",
            "DeletionByDeviceTaintManager",
            "Device Taint manager: deleting due to NoExecute taint");

    private final Lister<Pod> pods;
    private final Lister<ResourceClaim> claims;
    private final Lister<ResourceSlice> slices;
    private final TimedPodEviction eviction;

    private DeviceTaintController(
            Lister<Pod> pods, Lister<ResourceClaim> claims, Lister<ResourceSlice> slices, TimedPodEviction eviction) {
        this.pods = pods;
        this.claims = claims;
        this.slices = slices;
        this.eviction = eviction;
    }

    public static ControllerRunner<ObjectName> runner(ControllerContext context) {
        Informer<Pod> pods = context.informers().of(Pod.class);
        Informer<ResourceClaim> claims = context.informers().of(ResourceClaim.class);
        Informer<ResourceSlice> slices = context.informers().of(ResourceSlice.class);
        claims.index(BY_POOL, claim -> devices(claim)
                .map(device -> pool(device.getDriver(), device.getPool()))
                .distinct()
                .toList());
        slices.index(BY_POOL, slice -> List.of(pool(slice)));
        KubernetesClient client = context.clientFor(ACCOUNT);
        return context.runner(
                        "device-taint-eviction",
                        new DeviceTaintController(
                                pods,
                                claims,
                                slices,
                                new TimedPodEviction(WORDS, client, context.events(client, ACCOUNT), context.clock())))
                .fedBy(KeySource.of(
                        pods, pod -> PodResourceClaims.claims(pod).findAny().map(claim -> ObjectName.of(pod)).stream()))
                .fedBy(KeySource.of(claims, DeviceTaintController::users))
                .fedBy(KeySource.of(slices, slice -> claims.indexed(BY_POOL, pool(slice)).stream()
                        .flatMap(DeviceTaintController::users)))
                .build();
    }

    private static String pool(ResourceSlice slice) {
        return pool(slice.getSpec().getDriver(), slice.getSpec().getPool().getName());
    }

    private static String pool(String driver, String name) {
        return driver + "/" + name;
    }

    private static Stream<DeviceRequestAllocationResult> devices(ResourceClaim claim) {
        return claim.getStatus() == null
                        || claim.getStatus().getAllocation() == null
                        || claim.getStatus().getAllocation().getDevices() == null
                ? Stream.empty()
                : claim.getStatus().getAllocation().getDevices().getResults().stream();
    }

    private static Stream<ObjectName> users(ResourceClaim claim) {
        return claim.getStatus() == null
                ? Stream.empty()
                : claim.getStatus().getReservedFor().stream()
                        .filter(user -> "pods".equals(user.getResource()))
                        .map(user -> new ObjectName(claim.getMetadata().getNamespace(), user.getName()));
    }

    @Override
    public Result reconcile(ObjectName key) {
        Optional<Pod> found =
                pods.get(key).filter(pod -> !OwnerReferences.isTerminating(pod) && !PodStatusAccessors.isFinished(pod));
        if (found.isEmpty()) {
            eviction.forget(key);
            return Result.done();
        }
        Pod pod = found.get();
        return !PodStatusAccessors.isScheduled(pod) || end(pod, Instant.EPOCH).isEmpty()
                ? eviction.spare(pod)
                : eviction.evict(pod, since -> end(pod, since).orElse(since));
    }

    private Optional<Instant> end(Pod pod, Instant seen) {
        return PodResourceClaims.claims(pod)
                .flatMap(name -> claims.get(name).stream())
                .filter(claim -> claim.getStatus() != null
                        && claim.getStatus().getReservedFor().stream()
                                .anyMatch(user -> pod.getMetadata().getUid().equals(user.getUid())))
                .flatMap(DeviceTaintController::devices)
                .flatMap(allocated -> device(allocated)
                        .flatMap(
                                device -> DeviceTaintDeadline.end(allocated.getTolerations(), device.getTaints(), seen))
                        .stream())
                .min(Instant::compareTo);
    }

    /** While a driver renews its pool, slices of an older generation are still there and say nothing. */
    private Optional<Device> device(DeviceRequestAllocationResult allocated) {
        List<ResourceSlice> pool = slices.indexed(BY_POOL, pool(allocated.getDriver(), allocated.getPool()));
        long newest =
                pool.stream().mapToLong(DeviceTaintController::generation).max().orElse(0);
        return pool.stream()
                .filter(slice -> generation(slice) == newest)
                .flatMap(slice -> slice.getSpec().getDevices().stream())
                .filter(device -> allocated.getDevice().equals(device.getName()))
                .findFirst();
    }

    private static long generation(ResourceSlice slice) {
        Long generation = slice.getSpec().getPool().getGeneration();
        return generation == null ? 0 : generation;
    }
}

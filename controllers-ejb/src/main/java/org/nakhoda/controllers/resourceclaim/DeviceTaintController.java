package org.nakhoda.controllers.resourceclaim;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.resource.v1.Device;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceRequestAllocationResult;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceTaint;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceTaintRule;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceSlice;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.nakhoda.client.informer.Informer;
import org.nakhoda.client.informer.Lister;
import org.nakhoda.client.meta.OwnerReferences;
import org.nakhoda.client.pod.DeviceTaintRules;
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
    private final Lister<DeviceTaintRule> rules;
    private final DeviceTaintRuleStatusController ruleStatus;
    private final TimedPodEviction eviction;
    private final InstantSource clock;

    private DeviceTaintController(
            ControllerContext context, KubernetesClient client, DeviceTaintRuleStatusController ruleStatus) {
        this.pods = context.informers().of(Pod.class);
        this.claims = context.informers().of(ResourceClaim.class);
        this.slices = context.informers().of(ResourceSlice.class);
        this.rules = context.informers().of(DeviceTaintRule.class);
        this.ruleStatus = ruleStatus;
        this.clock = context.clock();
        this.eviction = new TimedPodEviction(WORDS, client, context.events(client, ACCOUNT), clock);
    }

    public static List<ControllerRunner<ObjectName>> runners(ControllerContext context) {
        Informer<Pod> pods = context.informers().of(Pod.class);
        Informer<ResourceClaim> claims = context.informers().of(ResourceClaim.class);
        Informer<ResourceSlice> slices = context.informers().of(ResourceSlice.class);
        claims.index(BY_POOL, claim -> DeviceUsers.devices(claim)
                .map(device -> pool(device.getDriver(), device.getPool()))
                .distinct()
                .toList());
        slices.index(BY_POOL, slice -> List.of(pool(slice)));
        KubernetesClient client = context.clientFor(ACCOUNT);
        DeviceTaintRuleStatusController ruleStatus = new DeviceTaintRuleStatusController(context, client);
        ControllerRunner<ObjectName> evictions = context.runner(
                        "device-taint-eviction", new DeviceTaintController(context, client, ruleStatus))
                .fedBy(KeySource.of(
                        pods, pod -> PodResourceClaims.claims(pod).findAny().map(claim -> ObjectName.of(pod)).stream()))
                .fedBy(KeySource.of(claims, DeviceUsers::pods))
                .fedBy(KeySource.of(slices, slice -> claims.indexed(BY_POOL, pool(slice)).stream()
                        .flatMap(DeviceUsers::pods)))
                .fedBy(KeySource.of(context.informers().of(DeviceTaintRule.class), rule -> claims.stream()
                        .filter(claim ->
                                DeviceUsers.devices(claim).anyMatch(device -> DeviceUsers.selects(rule, device)))
                        .flatMap(DeviceUsers::pods)))
                .build();
        return List.of(evictions, ruleStatus.runner(context));
    }

    private static String pool(ResourceSlice slice) {
        return pool(slice.getSpec().getDriver(), slice.getSpec().getPool().getName());
    }

    private static String pool(String driver, String name) {
        return driver + "/" + name;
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
        if (!PodStatusAccessors.isScheduled(pod) || end(pod, Instant.EPOCH).isEmpty()) {
            return eviction.spare(pod);
        }
        rules.stream().filter(rule -> isDue(pod, rule)).forEach(rule -> ruleStatus.recordEviction(rule, pod));
        return eviction.evict(pod, since -> end(pod, since).orElse(since));
    }

    private boolean isDue(Pod pod, DeviceTaintRule rule) {
        Instant now = clock.instant();
        return devicesOf(pod)
                .filter(device -> DeviceUsers.selects(rule, device))
                .flatMap(device ->
                        DeviceTaintDeadline.end(
                                device.getTolerations(), List.of(rule.getSpec().getTaint()), now)
                                .stream())
                .anyMatch(end -> !end.isAfter(now));
    }

    private Optional<Instant> end(Pod pod, Instant seen) {
        return devicesOf(pod)
                .flatMap(allocated ->
                        DeviceTaintDeadline.end(allocated.getTolerations(), taints(allocated), seen).stream())
                .min(Instant::compareTo);
    }

    private List<DeviceTaint> taints(DeviceRequestAllocationResult allocated) {
        return Stream.concat(
                        device(allocated).stream().flatMap(device -> device.getTaints().stream()),
                        DeviceTaintRules.taints(
                                rules.stream(), allocated.getDriver(), allocated.getPool(), allocated.getDevice()))
                .toList();
    }

    private Stream<DeviceRequestAllocationResult> devicesOf(Pod pod) {
        return PodResourceClaims.claims(pod)
                .flatMap(name -> claims.get(name).stream())
                .filter(claim -> claim.getStatus() != null
                        && claim.getStatus().getReservedFor().stream()
                                .anyMatch(user -> pod.getMetadata().getUid().equals(user.getUid())))
                .flatMap(DeviceUsers::devices);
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

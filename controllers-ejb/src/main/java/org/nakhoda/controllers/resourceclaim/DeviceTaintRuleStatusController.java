package org.nakhoda.controllers.resourceclaim;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceTaint;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceTaintBuilder;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceTaintRule;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceTaintRuleBuilder;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceSlice;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.nakhoda.client.informer.Informer;
import org.nakhoda.client.meta.ConditionAccessor;
import org.nakhoda.client.meta.Timestamps;
import org.nakhoda.client.pod.DeviceTaintRules;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.client.reconcile.ControllerRunner;
import org.nakhoda.client.reconcile.KeySource;
import org.nakhoda.client.reconcile.Reconciler;
import org.nakhoda.client.reconcile.Result;
import org.nakhoda.controllers.context.ControllerContext;

/** Keeps a DeviceTaintRule's condition {@code EvictionInProgress}. With the effect {@code None}, it tells what NoExecute would do. */
final class DeviceTaintRuleStatusController implements Reconciler<ObjectName> {
    private static final String CONDITION = "EvictionInProgress";

    private final Informer<DeviceTaintRule> rules;
    private final Informer<ResourceClaim> claims;
    private final Informer<ResourceSlice> slices;
    private final KubernetesClient client;
    private final InstantSource clock;

    /** The UIDs of the pods that each rule has evicted since this master began to lead. */
    private final Map<ObjectName, Set<String>> evicted = new ConcurrentHashMap<>();

    DeviceTaintRuleStatusController(ControllerContext context, KubernetesClient client) {
        this.rules = context.informers().of(DeviceTaintRule.class);
        this.claims = context.informers().of(ResourceClaim.class);
        this.slices = context.informers().of(ResourceSlice.class);
        this.client = client;
        this.clock = context.clock();
        rules.onChange(change -> {
            if (change.isDeletion()) {
                evicted.remove(ObjectName.of(change.latest()));
            }
        });
    }

    ControllerRunner<ObjectName> runner(ControllerContext context) {
        return context.runner("device-taint-rule-status", this)
                .fedBy(KeySource.ofSpecChanges(rules))
                .fedBy(KeySource.of(claims, claim -> rules.stream()
                        .filter(rule ->
                                DeviceUsers.devices(claim).anyMatch(device -> DeviceUsers.selects(rule, device)))
                        .map(ObjectName::of)))
                .fedBy(KeySource.lookedUp(slices))
                .build();
    }

    void recordEviction(DeviceTaintRule rule, Pod pod) {
        evicted.computeIfAbsent(ObjectName.of(rule), name -> ConcurrentHashMap.newKeySet())
                .add(pod.getMetadata().getUid());
    }

    @Override
    public Result reconcile(ObjectName key) {
        DeviceTaintRule rule = rules.get(key).orElse(null);
        if (rule == null) {
            return Result.done();
        }
        List<Condition> present =
                rule.getStatus() == null ? List.of() : rule.getStatus().getConditions();
        List<Condition> wanted = ConditionAccessor.STANDARD.with(present, condition(rule));
        if (!wanted.equals(present)) {
            client.resource(new DeviceTaintRuleBuilder(rule)
                            .withNewStatus()
                            .withConditions(wanted)
                            .endStatus()
                            .build())
                    .updateStatus();
        }
        return Result.done();
    }

    private Condition condition(DeviceTaintRule rule) {
        ConditionBuilder condition = new ConditionBuilder()
                .withType(CONDITION)
                .withStatus(ConditionAccessor.FALSE)
                .withObservedGeneration(rule.getMetadata().getGeneration())
                .withLastTransitionTime(Timestamps.time(clock.instant()));
        List<ObjectName> pods = intolerantPods(rule);
        String where = count(pods.stream().map(ObjectName::namespace).distinct().count(), "namespace");
        int done = evicted.getOrDefault(ObjectName.of(rule), Set.of()).size();
        String effect = rule.getSpec().getTaint().getEffect();
        if (effect.equals("None")) {
            condition
                    .withReason("NoEffect")
                    .withMessage("%s selected. %s selected. %s would be evicted in %s if the effect was NoExecute."
                            .formatted(
                                    count(publishedDevices(rule), "published device"),
                                    count(allocatedDevices(rule), "allocated device"),
                                    count(pods.size(), "pod"),
                                    where));
        } else if (!effect.equals(DeviceTaintDeadline.NO_EXECUTE)) {
            condition.withReason("OtherEffect").withMessage("Only the effect NoExecute evicts pods.");
        } else if (!pods.isEmpty()) {
            condition
                    .withStatus(ConditionAccessor.TRUE)
                    .withReason("PodsPendingEviction")
                    .withMessage(count(pods.size(), "pod") + " to be evicted in " + where + ".");
        } else if (done > 0) {
            condition
                    .withReason("Completed")
                    .withMessage(count(done, "pod") + " evicted since starting the controller.");
        } else {
            condition.withReason("NotStarted").withMessage("");
        }
        return condition.build();
    }

    private List<ObjectName> intolerantPods(DeviceTaintRule rule) {
        List<DeviceTaint> evicting =
                List.of(new DeviceTaintBuilder(rule.getSpec().getTaint())
                        .withEffect(DeviceTaintDeadline.NO_EXECUTE)
                        .build());
        return claims.stream()
                .filter(claim -> DeviceUsers.devices(claim)
                        .anyMatch(device -> DeviceUsers.selects(rule, device)
                                && DeviceTaintDeadline.end(device.getTolerations(), evicting, Instant.EPOCH)
                                        .isPresent()))
                .flatMap(DeviceUsers::pods)
                .distinct()
                .toList();
    }

    private long allocatedDevices(DeviceTaintRule rule) {
        return claims.stream()
                .flatMap(DeviceUsers::devices)
                .filter(device -> DeviceUsers.selects(rule, device))
                .count();
    }

    private long publishedDevices(DeviceTaintRule rule) {
        return slices.stream()
                .map(ResourceSlice::getSpec)
                .flatMap(slice -> slice.getDevices().stream()
                        .filter(device -> DeviceTaintRules.selects(
                                rule, slice.getDriver(), slice.getPool().getName(), device.getName())))
                .count();
    }

    private static String count(long number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }
}

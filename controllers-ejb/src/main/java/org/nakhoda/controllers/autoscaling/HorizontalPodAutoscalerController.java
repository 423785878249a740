package org.nakhoda.controllers.autoscaling;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.autoscaling.v2.CrossVersionObjectReference;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerBuilder;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscalerStatus;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricSpec;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.nakhoda.api.selector.InvalidSelectorException;
import org.nakhoda.api.selector.LabelSelector;
import org.nakhoda.client.event.EventRecorder;
import org.nakhoda.client.informer.Lister;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.client.reconcile.ControllerRunner;
import org.nakhoda.client.reconcile.KeySource;
import org.nakhoda.client.reconcile.Reconciler;
import org.nakhoda.client.reconcile.Result;
import org.nakhoda.client.write.StatusEquality;
import org.nakhoda.controllers.context.ControllerContext;
import org.nakhoda.controllers.pod.PodControl;
import org.nakhoda.controllers.scale.ScaleClient;

/** Scales workloads as their HorizontalPodAutoscalers specify. A timer queues all autoscalers once per period. */
public final class HorizontalPodAutoscalerController implements Reconciler<ObjectName> {
    private static final String ACCOUNT = "horizontal-pod-autoscaler";

    private final AutoscalerStateCache states = new AutoscalerStateCache();
    private final Lister<HorizontalPodAutoscaler> autoscalers;
    private final Lister<Pod> pods;
    private final KubernetesClient client;
    private final ScaleClient scales;
    private final MetricsClient metrics;
    private final EventRecorder events;
    private final InstantSource clock;

    HorizontalPodAutoscalerController(
            Lister<HorizontalPodAutoscaler> autoscalers,
            Lister<Pod> pods,
            KubernetesClient client,
            EventRecorder events,
            InstantSource clock) {
        this.autoscalers = autoscalers;
        this.pods = pods;
        this.client = client;
        this.scales = new ScaleClient(client);
        this.metrics = new MetricsClient(client, scales);
        this.events = events;
        this.clock = clock;
    }

    public static ControllerRunner<ObjectName> runner(ControllerContext context) {
        var autoscalers = context.informers().of(HorizontalPodAutoscaler.class);
        KubernetesClient client = context.clientFor(ACCOUNT);
        return context.runner(
                        ACCOUNT,
                        new HorizontalPodAutoscalerController(
                                autoscalers,
                                context.informers().of(Pod.class),
                                client,
                                context.events(client, ACCOUNT),
                                context.clock()))
                .fedBy(KeySource.of(autoscalers))
                .fedBy(KeySource.lookedUp(context.informers().of(Pod.class)))
                .build();
    }

    @Override
    public Result reconcile(ObjectName key) {
        Optional<HorizontalPodAutoscaler> found = autoscalers.get(key);
        if (found.isEmpty()) {
            states.forget(key);
            return Result.done();
        }
        HorizontalPodAutoscaler autoscaler = found.get();
        Instant now = clock.instant();
        Duration wait = states.begin(key, autoscaler.getSpec(), now);
        if (!wait.isZero()) {
            return Result.after(wait);
        }
        HorizontalPodAutoscalerStatus status = evaluate(key, autoscaler, now);
        if (!StatusEquality.areEqual(client, status, autoscaler.getStatus())) {
            client.resource(new HorizontalPodAutoscalerBuilder(autoscaler)
                            .withStatus(status)
                            .build())
                    .updateStatus();
        }
        return Result.done();
    }

    private HorizontalPodAutoscalerStatus evaluate(ObjectName key, HorizontalPodAutoscaler autoscaler, Instant now) {
        AutoscalerStatusBuilder report = new AutoscalerStatusBuilder(autoscaler, now);
        Optional<TargetScale> found = scale(autoscaler, report);
        if (found.isEmpty()) {
            return report.status();
        }
        TargetScale scale = found.get();
        int present = scale.wanted();
        ScalingHistory history = states.history(key, present, now);
        report.found(present, List.of());
        Optional<ScalingPlan> plan =
                ScalingPlan.withoutMetrics(autoscaler.getSpec(), present, report.wasScaledToZero());
        if (plan.isEmpty()) {
            plan = planByMetrics(key, autoscaler, scale, history, report, now);
        }
        plan.ifPresent(size -> apply(key, autoscaler, scale, size, report, now));
        return report.status();
    }

    private Optional<TargetScale> scale(HorizontalPodAutoscaler autoscaler, AutoscalerStatusBuilder report) {
        CrossVersionObjectReference target = autoscaler.getSpec().getScaleTargetRef();
        String error;
        try {
            String namespace = autoscaler.getMetadata().getNamespace();
            Optional<TargetScale> scale = scales.of(version(target), target.getKind(), namespace, target.getName())
                    .map(TargetScale::of);
            if (scale.isPresent()) {
                report.add(AutoscalerCondition.ableToScale(
                        true, "SucceededGetScale", "the HPA controller was able to get the target's current scale"));
                return scale;
            }
            error = missing(target);
        } catch (KubernetesClientException e) {
            error = PodControl.reason(e);
        }
        events.warning(autoscaler, "FailedGetScale", error);
        report.add(AutoscalerCondition.ableToScale(
                false, "FailedGetScale", "the HPA controller was unable to get the target's current scale: " + error));
        return Optional.empty();
    }

    private String missing(CrossVersionObjectReference target) {
        String version = version(target);
        if (scales.plural(version, target.getKind()).isEmpty()) {
            String group = version.contains("/") ? version.substring(0, version.indexOf('/')) : "";
            return "no matches for kind \"" + target.getKind() + "\" in group \"" + group + "\"";
        }
        return scales.resource(version, target.getKind()) + " \"" + target.getName() + "\" not found";
    }

    private static String version(CrossVersionObjectReference target) {
        return target.getApiVersion() == null || target.getApiVersion().isEmpty() ? "v1" : target.getApiVersion();
    }

    /** Empty if nothing can be said of the right size; the report says why. */
    private Optional<ScalingPlan> planByMetrics(
            ObjectName key,
            HorizontalPodAutoscaler autoscaler,
            TargetScale scale,
            ScalingHistory history,
            AutoscalerStatusBuilder report,
            Instant now) {
        Optional<List<Pod>> selected = pods(key, autoscaler, scale.selector(), report);
        if (selected.isEmpty()) {
            return Optional.empty();
        }
        ScaleTarget workload = new ScaleTarget(
                selected.get(),
                scale.wanted(),
                scale.present(),
                Tolerance.of(autoscaler.getSpec().getBehavior()),
                now);
        List<MetricReplicaProposal> proposals = new ArrayList<>();
        for (MetricSpec metric : autoscaler.getSpec().getMetrics()) {
            proposals.add(propose(metric, key.namespace(), scale.selector(), workload));
        }
        proposals.stream()
                .flatMap(proposal -> proposal.failure().stream())
                .forEach(failure -> events.warning(autoscaler, failure.reason(), failure.message()));
        CombinedReplicaRecommendation recommendation = CombinedReplicaRecommendation.of(proposals, scale.wanted());
        report.found(scale.wanted(), recommendation.statuses());
        report.add(recommendation.active());
        if (recommendation.replicas().isEmpty()) {
            events.warning(autoscaler, "FailedComputeMetricsReplicas", recommendation.fault());
            return Optional.empty();
        }
        int recommended = recommendation.replicas().get();
        ScalingPlan plan = ScalingPlan.byMetrics(
                autoscaler.getSpec(), scale.wanted(), recommended, recommendation.metric(), history, now);
        states.keep(key, history.recommending(recommended, now));
        return Optional.of(plan);
    }

    private MetricReplicaProposal propose(MetricSpec metric, String namespace, String selector, ScaleTarget workload) {
        try {
            return MetricEvaluator.propose(metric, metrics.read(metric, namespace, selector), workload);
        } catch (MetricUnavailableException e) {
            return MetricReplicaProposal.none(metric, e.getMessage());
        }
    }

    /** The target's pods; empty if they cannot be told, or another autoscaler takes them for its own. */
    private Optional<List<Pod>> pods(
            ObjectName key, HorizontalPodAutoscaler autoscaler, String text, AutoscalerStatusBuilder report) {
        if (text.isEmpty()) {
            AutoscalerCondition condition = AutoscalerCondition.active(
                    false, "InvalidSelector", "the HPA target's scale is missing a selector");
            return reject(autoscaler, "SelectorRequired", "selector is required", condition, report);
        }
        LabelSelector selector;
        try {
            selector = LabelSelector.parse(text);
        } catch (InvalidSelectorException e) {
            String error = "couldn't convert selector into a corresponding internal selector object: " + e.getMessage();
            return reject(
                    autoscaler,
                    "InvalidSelector",
                    error,
                    AutoscalerCondition.active(false, "InvalidSelector", error),
                    report);
        }
        states.keep(key, selector);
        List<Pod> selected = pods.inNamespace(key.namespace()).stream()
                .filter(pod -> AutoscalerStateCache.selects(selector, pod))
                .toList();
        List<ObjectName> selecting = states.selecting(key.namespace(), selected);
        if (selecting.size() > 1) {
            String names = selecting.stream()
                    .map(name -> "{" + name.name() + " " + name.namespace() + "}")
                    .collect(Collectors.joining(" "));
            String error = "pods by selector " + text + " are controlled by multiple HPAs: [" + names + "]";
            AutoscalerCondition condition = AutoscalerCondition.active(false, "AmbiguousSelector", error);
            return reject(autoscaler, "AmbiguousSelector", error, condition, report);
        }
        return Optional.of(selected);
    }

    private Optional<List<Pod>> reject(
            HorizontalPodAutoscaler autoscaler,
            String event,
            String error,
            AutoscalerCondition condition,
            AutoscalerStatusBuilder report) {
        events.warning(autoscaler, event, error);
        events.warning(autoscaler, "FailedComputeMetricsReplicas", error);
        report.add(condition);
        return Optional.empty();
    }

    private void apply(
            ObjectName key,
            HorizontalPodAutoscaler autoscaler,
            TargetScale scale,
            ScalingPlan plan,
            AutoscalerStatusBuilder report,
            Instant now) {
        plan.remarks().forEach(report::add);
        int present = scale.wanted();
        if (plan.replicas() == present) {
            report.wants(present);
            return;
        }
        String change = "New size: " + plan.replicas() + "; reason: " + plan.reason();
        Optional<String> error = resize(autoscaler, scale, plan.replicas());
        if (error.isPresent()) {
            events.warning(autoscaler, "FailedRescale", change + "; error: " + error.get());
            report.add(AutoscalerCondition.ableToScale(
                    false,
                    "FailedUpdateScale",
                    "the HPA controller was unable to update the target scale: " + error.get()));
            return;
        }
        events.normal(autoscaler, "SuccessfulRescale", change);
        report.add(AutoscalerCondition.ableToScale(
                true,
                "SucceededRescale",
                "the HPA controller was able to update the target scale to " + plan.replicas()));
        report.wants(plan.replicas());
        report.resized();
        report.add(AutoscalerCondition.scaledToZero(plan.replicas() == 0));
        states.keep(key, states.history(key, present, now).resized(present, plan.replicas(), now));
    }

    /** @return what went wrong */
    private Optional<String> resize(HorizontalPodAutoscaler autoscaler, TargetScale scale, int replicas) {
        CrossVersionObjectReference target = autoscaler.getSpec().getScaleTargetRef();
        try {
            boolean there = scales.resize(
                    version(target),
                    target.getKind(),
                    autoscaler.getMetadata().getNamespace(),
                    target.getName(),
                    scale.object(),
                    replicas);
            return there ? Optional.empty() : Optional.of(missing(target));
        } catch (KubernetesClientException e) {
            return Optional.of(PodControl.reason(e));
        }
    }
}

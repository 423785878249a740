package org.nakhoda.scheduler.binding;

import io.fabric8.kubernetes.api.model.ReplicationController;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.nakhoda.api.selector.LabelSelector;
import org.nakhoda.client.informer.Informer;
import org.nakhoda.client.informer.Informers;
import org.nakhoda.client.informer.Lister;
import org.nakhoda.client.meta.OwnerReferences;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.scheduler.snapshot.PodInfo;
import org.nakhoda.scheduler.snapshot.PodSelector;

/** Selects the pods that a pod belongs with: those of all its services and of its controller. Everything if it has neither. */
public final class DefaultSpreadSelector implements Function<PodInfo, LabelSelector> {
    private final Informer<Service> services;
    private final Lister<ReplicationController> controllers;
    private final Lister<ReplicaSet> replicaSets;
    private final Lister<StatefulSet> statefulSets;

    public DefaultSpreadSelector(Informers informers) {
        this.services = informers.of(Service.class);
        this.controllers = informers.of(ReplicationController.class);
        this.replicaSets = informers.of(ReplicaSet.class);
        this.statefulSets = informers.of(StatefulSet.class);
    }

    @Override
    public LabelSelector apply(PodInfo pod) {
        Map<String, String> labels = new HashMap<>();
        services.matching(
                        Informers.BY_SELECTOR,
                        pod.namespace(),
                        selector ->
                                !selector.isEmpty() && pod.labels().entrySet().containsAll(selector.entrySet()))
                .forEach(service -> labels.putAll(service.getSpec().getSelector()));
        LabelSelector ofServices = LabelSelector.ofLabels(labels);
        return OwnerReferences.controllerOf(pod.wishes().pod())
                .flatMap(owner -> selector(
                        owner.getApiVersion() + " " + owner.getKind(),
                        new ObjectName(pod.namespace(), owner.getName())))
                .map(ofOwner -> PodSelector.both(ofServices, ofOwner))
                .orElse(ofServices);
    }

    private Optional<LabelSelector> selector(String kind, ObjectName name) {
        return switch (kind) {
            case "v1 ReplicationController" ->
                controllers
                        .get(name)
                        .map(owner -> LabelSelector.ofLabels(owner.getSpec().getSelector()));
            case "apps/v1 ReplicaSet" ->
                replicaSets
                        .get(name)
                        .map(owner -> PodSelector.selector(owner.getSpec().getSelector()));
            case "apps/v1 StatefulSet" ->
                statefulSets
                        .get(name)
                        .map(owner -> PodSelector.selector(owner.getSpec().getSelector()));
            default -> Optional.empty();
        };
    }
}

package org.nakhoda.apiserver.console.view;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.selector.LabelSelector;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** What an object has to do with besides its owners and what it owns: by name, or by the labels of pods. */
final class RelatedObjectFinder {
    /** Of each sort of relation. */
    private static final int MOST = 60;

    private static final String USER = "user";
    private static final Map<GroupResource, String> HOW = Map.ofEntries(
            Map.entry(WellKnownKinds.SERVICES, "service"),
            Map.entry(WellKnownKinds.CLAIMS, "claim"),
            Map.entry(WellKnownKinds.VOLUMES, "volume"),
            Map.entry(WellKnownKinds.POLICIES, "policy"),
            Map.entry(WellKnownKinds.BUDGETS, "budget"),
            Map.entry(WellKnownKinds.SCALERS, "scaler"),
            Map.entry(WellKnownKinds.CONFIG_MAPS, "config"),
            Map.entry(WellKnownKinds.SECRETS, "config"),
            Map.entry(WellKnownKinds.ACCOUNTS, "account"),
            Map.entry(WellKnownKinds.NODES, "node"),
            Map.entry(WellKnownKinds.INGRESSES, "ingress"));
    private static final List<GroupResource> SELECTING =
            List.of(WellKnownKinds.SERVICES, WellKnownKinds.POLICIES, WellKnownKinds.BUDGETS);

    private final AuthorizedStoreView look;
    private final SummarizedObject subject;
    private final List<StoredItem> owners;
    private final List<SummarizedObject> owned;
    private final String namespace;
    private final Map<ResourceKey, Found> found = new LinkedHashMap<>();

    private record Found(String how, HealthState health, ObjectNode described) {}

    RelatedObjectFinder(
            AuthorizedStoreView look, SummarizedObject subject, List<StoredItem> owners, List<SummarizedObject> owned) {
        this.look = look;
        this.subject = subject;
        this.owners = owners;
        this.owned = owned;
        this.namespace = subject.item().namespace();
    }

    /** The worst first. */
    ArrayNode all() {
        selectors();
        ingresses();
        scalers();
        subject.facts().links().forEach(this::follow);
        // a StatefulSet's claims are named by its pods only
        owned.stream()
                .filter(one -> one.item().resource().equals(WellKnownKinds.PODS))
                .flatMap(pod -> pod.facts().links().stream())
                .filter(link -> link.resource().equals(WellKnownKinds.CLAIMS))
                .forEach(this::follow);
        if (HOW.containsKey(subject.item().resource())) {
            users();
        }
        Map<String, Integer> counts = new HashMap<>();
        ArrayNode all = Json.array();
        for (Found one : found.values().stream()
                .sorted(Comparator.comparing(Found::health))
                .toList()) {
            if (counts.merge(one.how(), 1, Integer::sum) <= MOST) {
                all.add(one.described().put("how", one.how()));
            }
        }
        return all;
    }

    /** The labels of the pod that it is, or of those that it makes; null for anything else. */
    private static Map<String, String> podLabels(StoredItem item, ObjectSummary facts) {
        return item.resource().equals(WellKnownKinds.PODS) ? item.stored().labels() : facts.podLabels();
    }

    private void selectors() {
        Map<String, String> labels = podLabels(subject.item(), subject.facts());
        if (labels == null) {
            return;
        }
        for (GroupResource resource : SELECTING) {
            for (StoredItem item : look.items(resource, namespace)) {
                LabelSelector selector = look.facts(item).selector();
                if (selector != null && selector.matches(labels)) {
                    add(item, HOW.get(resource));
                }
            }
        }
    }

    /** Those that lead to the object, or to a service of it. */
    private void ingresses() {
        Set<ResourceKey> targets = new HashSet<>(found.keySet());
        targets.add(subject.item().stored().key());
        for (StoredItem ingress : inNamespace(WellKnownKinds.INGRESSES)) {
            if (look.facts(ingress).links().stream().anyMatch(link -> targets.contains(link.key()))) {
                add(ingress, HOW.get(WellKnownKinds.INGRESSES));
            }
        }
    }

    private void scalers() {
        for (StoredItem scaler : inNamespace(WellKnownKinds.SCALERS)) {
            KindReference scaled = look.facts(scaler).scaled();
            if (Stream.concat(Stream.of(subject.item()), owners.stream())
                    .anyMatch(item -> scaled.isOf(item.type()) && scaled.name().equals(item.name()))) {
                add(scaler, HOW.get(WellKnownKinds.SCALERS));
            }
        }
        KindReference scaled = subject.facts().scaled();
        if (scaled != null) {
            look.kind(scaled)
                    .ifPresent(type -> follow(
                            new ObjectLink(type.resource(), type.namespaced() ? namespace : "", scaled.name(), false)));
        }
    }

    private List<StoredItem> inNamespace(GroupResource resource) {
        return namespace.isEmpty() ? List.of() : look.items(resource, namespace);
    }

    /** Whether something is there or not is told only to those who may read it. */
    private void follow(ObjectLink link) {
        if (found.containsKey(link.key()) || !look.mayRead(link.key())) {
            return;
        }
        ResourceType type = look.kinds().get(link.resource());
        String how = HOW.getOrDefault(link.resource(), USER);
        Optional<StoredItem> item = look.item(type, link.namespace(), link.name());
        if (item.isPresent()) {
            add(item.get(), how);
            if (link.resource().equals(WellKnownKinds.CLAIMS)) {
                look.facts(item.get()).links().forEach(this::follow);
            }
        } else if (!link.optional()) {
            ObjectNode missing =
                    HealthStatus.NOT_FOUND.into(StoredItem.reference(type, link.namespace(), link.name(), ""));
            found.put(link.key(), new Found(how, HealthState.FAILING, missing));
        }
    }

    /** Pods and ReplicaSets are many: the workload at their top stands for them. */
    private void users() {
        LabelSelector selector = subject.facts().selector();
        ResourceKey key = subject.item().stored().key();
        Set<String> represented = new HashSet<>();
        for (GroupResource resource : Stream.concat(WellKnownKinds.WORKLOADS.stream(), Stream.of(WellKnownKinds.PODS))
                .toList()) {
            for (StoredItem item : look.items(resource, namespace)) {
                ObjectSummary facts = look.facts(item);
                boolean past = !facts.owners().isEmpty() && facts.verdict().health() == HealthState.IDLE;
                boolean uses = selector != null
                        ? selector.matches(podLabels(item, facts))
                        : facts.links().stream().anyMatch(link -> link.leadsTo(key));
                if (uses && !past) {
                    String owner = facts.owners().isEmpty()
                            ? item.uid()
                            : facts.owners().get(0).uid();
                    if (!represented.contains(owner)) {
                        StoredItem top = top(item);
                        add(top, USER);
                        represented.add(top.uid().equals(item.uid()) ? item.uid() : owner);
                    }
                }
            }
        }
    }

    private StoredItem top(StoredItem item) {
        return look.owners(item).stream()
                .takeWhile(owner -> WellKnownKinds.WORKLOADS.contains(owner.resource()))
                .reduce(item, (nearer, further) -> further);
    }

    private void add(StoredItem item, String how) {
        if (!item.uid().equals(subject.item().uid())) {
            HealthStatus verdict = look.verdict(item);
            found.putIfAbsent(item.stored().key(), new Found(how, verdict.health(), verdict.into(item.reference())));
        }
    }
}

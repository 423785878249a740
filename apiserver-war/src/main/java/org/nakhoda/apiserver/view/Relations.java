package org.nakhoda.apiserver.view;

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
final class Relations {
    /** Of each sort of relation. */
    private static final int MOST = 60;

    private static final String USER = "user";
    private static final Map<GroupResource, String> HOW = Map.ofEntries(
            Map.entry(Kinds.SERVICES, "service"),
            Map.entry(Kinds.CLAIMS, "claim"),
            Map.entry(Kinds.VOLUMES, "volume"),
            Map.entry(Kinds.POLICIES, "policy"),
            Map.entry(Kinds.BUDGETS, "budget"),
            Map.entry(Kinds.SCALERS, "scaler"),
            Map.entry(Kinds.CONFIG_MAPS, "config"),
            Map.entry(Kinds.SECRETS, "config"),
            Map.entry(Kinds.ACCOUNTS, "account"),
            Map.entry(Kinds.NODES, "node"),
            Map.entry(Kinds.INGRESSES, "ingress"));
    private static final List<GroupResource> SELECTING = List.of(Kinds.SERVICES, Kinds.POLICIES, Kinds.BUDGETS);

    private final Look look;
    private final Judged subject;
    private final List<Item> owners;
    private final List<Judged> owned;
    private final String namespace;
    private final Map<ResourceKey, Found> found = new LinkedHashMap<>();

    private record Found(String how, Health health, ObjectNode described) {}

    Relations(Look look, Judged subject, List<Item> owners, List<Judged> owned) {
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
                .filter(one -> one.item().resource().equals(Kinds.PODS))
                .flatMap(pod -> pod.facts().links().stream())
                .filter(link -> link.resource().equals(Kinds.CLAIMS))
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
    private static Map<String, String> podLabels(Item item, Facts facts) {
        return item.resource().equals(Kinds.PODS) ? item.stored().labels() : facts.podLabels();
    }

    private void selectors() {
        Map<String, String> labels = podLabels(subject.item(), subject.facts());
        if (labels == null) {
            return;
        }
        for (GroupResource resource : SELECTING) {
            for (Item item : look.items(resource, namespace)) {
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
        for (Item ingress : inNamespace(Kinds.INGRESSES)) {
            if (look.facts(ingress).links().stream().anyMatch(link -> targets.contains(link.key()))) {
                add(ingress, HOW.get(Kinds.INGRESSES));
            }
        }
    }

    private void scalers() {
        for (Item scaler : inNamespace(Kinds.SCALERS)) {
            Named scaled = look.facts(scaler).scaled();
            if (Stream.concat(Stream.of(subject.item()), owners.stream())
                    .anyMatch(item -> scaled.isOf(item.type()) && scaled.name().equals(item.name()))) {
                add(scaler, HOW.get(Kinds.SCALERS));
            }
        }
        Named scaled = subject.facts().scaled();
        if (scaled != null) {
            look.kind(scaled)
                    .ifPresent(type -> follow(
                            new Link(type.resource(), type.namespaced() ? namespace : "", scaled.name(), false)));
        }
    }

    private List<Item> inNamespace(GroupResource resource) {
        return namespace.isEmpty() ? List.of() : look.items(resource, namespace);
    }

    /** Whether something is there or not is told only to those who may read it. */
    private void follow(Link link) {
        if (found.containsKey(link.key()) || !look.mayRead(link.key())) {
            return;
        }
        ResourceType type = look.kinds().get(link.resource());
        String how = HOW.getOrDefault(link.resource(), USER);
        Optional<Item> item = look.item(type, link.namespace(), link.name());
        if (item.isPresent()) {
            add(item.get(), how);
            if (link.resource().equals(Kinds.CLAIMS)) {
                look.facts(item.get()).links().forEach(this::follow);
            }
        } else if (!link.optional()) {
            ObjectNode missing = Verdict.NOT_FOUND.into(Item.reference(type, link.namespace(), link.name(), ""));
            found.put(link.key(), new Found(how, Health.FAILING, missing));
        }
    }

    /** Pods and ReplicaSets are many: the workload at their top stands for them. */
    private void users() {
        LabelSelector selector = subject.facts().selector();
        ResourceKey key = subject.item().stored().key();
        Set<String> represented = new HashSet<>();
        for (GroupResource resource :
                Stream.concat(Kinds.WORKLOADS.stream(), Stream.of(Kinds.PODS)).toList()) {
            for (Item item : look.items(resource, namespace)) {
                Facts facts = look.facts(item);
                boolean past = !facts.owners().isEmpty() && facts.verdict().health() == Health.IDLE;
                boolean uses = selector != null
                        ? selector.matches(podLabels(item, facts))
                        : facts.links().stream().anyMatch(link -> link.leadsTo(key));
                if (uses && !past) {
                    String owner = facts.owners().isEmpty()
                            ? item.uid()
                            : facts.owners().get(0).uid();
                    if (!represented.contains(owner)) {
                        Item top = top(item);
                        add(top, USER);
                        represented.add(top.uid().equals(item.uid()) ? item.uid() : owner);
                    }
                }
            }
        }
    }

    private Item top(Item item) {
        return look.owners(item).stream()
                .takeWhile(owner -> Kinds.WORKLOADS.contains(owner.resource()))
                .reduce(item, (nearer, further) -> further);
    }

    private void add(Item item, String how) {
        if (!item.uid().equals(subject.item().uid())) {
            Verdict verdict = look.verdict(item);
            found.putIfAbsent(item.stored().key(), new Found(how, verdict.health(), verdict.into(item.reference())));
        }
    }
}

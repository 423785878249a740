package org.nakhoda.controllers.resourceclaim;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodResourceClaim;
import io.fabric8.kubernetes.api.model.PodResourceClaimStatus;
import io.fabric8.kubernetes.api.model.PodResourceClaimStatusBuilder;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaimBuilder;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaimTemplate;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.nakhoda.client.event.EventRecorder;
import org.nakhoda.client.informer.Informer;
import org.nakhoda.client.informer.Lister;
import org.nakhoda.client.meta.OwnerReferences;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.client.reconcile.ControllerRunner;
import org.nakhoda.client.reconcile.Expectations;
import org.nakhoda.client.reconcile.KeySource;
import org.nakhoda.client.reconcile.Reconciler;
import org.nakhoda.client.reconcile.Result;
import org.nakhoda.controllers.context.ControllerContext;
import org.nakhoda.controllers.pod.PodControl;
import org.nakhoda.controllers.pod.PodOwnerLookup;
import org.nakhoda.controllers.pod.PodStatusAccessors;

/**
 * Makes the claims to devices for which pods have templates, and tells the pods their names, for which the scheduler waits.
 * Pods that came to their nodes without the scheduler get their allocated claims reserved here. Keys are pods.
 */
public final class ResourceClaimController implements Reconciler<ObjectName> {
    static final String ACCOUNT = "resource-claim-controller";

    private static final String FIELD_MANAGER = "ResourceClaimController";
    private static final String BY_CLAIM = "resourceClaim";
    private static final String BY_TEMPLATE = "resourceClaimTemplate";
    private static final int MOST_CONSUMERS = 256;

    private final Lister<Pod> pods;
    private final Lister<ResourceClaim> claims;
    private final Lister<ResourceClaimTemplate> templates;
    private final KubernetesClient client;
    private final EventRecorder events;

    /** By pod: claims that were made, and that the cache does not show yet. */
    private final Expectations<ObjectName> unseen;

    private ResourceClaimController(
            Informer<Pod> pods,
            Informer<ResourceClaim> claims,
            Informer<ResourceClaimTemplate> templates,
            ControllerContext context) {
        this.pods = pods;
        this.claims = claims;
        this.templates = templates;
        this.client = context.clientFor(ACCOUNT);
        this.events = context.events(client, "resource_claim");
        this.unseen = new Expectations<>(context.clock());
        pods.index(
                BY_CLAIM,
                pod -> PodResourceClaims.claims(pod).map(ObjectName::toString).toList());
        pods.index(BY_TEMPLATE, pod -> PodResourceClaims.templates(pod)
                .map(ObjectName::toString)
                .toList());
        claims.onChange(change -> {
            if (change.isAddition()) {
                PodOwnerLookup.controllerName(change.latest(), "Pod").ifPresent(unseen::creationObserved);
            }
        });
    }

    public static ControllerRunner<ObjectName> runner(ControllerContext context) {
        Informer<Pod> pods = context.informers().of(Pod.class);
        Informer<ResourceClaim> claims = context.informers().of(ResourceClaim.class);
        Informer<ResourceClaimTemplate> templates = context.informers().of(ResourceClaimTemplate.class);
        return context.runner("resource-claim", new ResourceClaimController(pods, claims, templates, context))
                .fedBy(KeySource.of(
                        pods,
                        pod -> pod.getSpec().getResourceClaims().isEmpty()
                                ? Stream.empty()
                                : Stream.of(ObjectName.of(pod))))
                .fedBy(KeySource.of(
                        claims,
                        claim -> Stream.concat(
                                PodOwnerLookup.controllerName(claim, "Pod").stream(),
                                pods.indexed(BY_CLAIM, ObjectName.of(claim).toString()).stream()
                                        .map(ObjectName::of))))
                .fedBy(KeySource.of(
                        templates, template -> pods
                                .indexed(BY_TEMPLATE, ObjectName.of(template).toString())
                                .stream()
                                .map(ObjectName::of)))
                .build();
    }

    @Override
    public Result reconcile(ObjectName key) {
        Optional<Pod> found = pods.get(key);
        if (found.isEmpty()) {
            unseen.forget(key);
            return Result.done();
        }
        Pod pod = found.get();
        if (OwnerReferences.isTerminating(pod) || PodStatusAccessors.isFinished(pod) || !unseen.satisfied(key)) {
            return Result.done();
        }
        List<PodResourceClaim> missing = pod.getSpec().getResourceClaims().stream()
                .filter(entry -> PodResourceClaims.isGenerated(pod, entry) && !isMade(pod, entry))
                .toList();
        if (!missing.isEmpty()) {
            // the pod's own change then brings it here again
            make(pod, missing);
        } else if (PodStatusAccessors.isScheduled(pod)) {
            pod.getSpec().getResourceClaims().forEach(entry -> reserve(pod, entry));
        }
        return Result.done();
    }

    /** Asks the API before it takes a claim for lost: the cache of claims may be behind that of pods. */
    private boolean isMade(Pod pod, PodResourceClaim entry) {
        return PodResourceClaims.claim(pod, entry)
                .flatMap(name -> claims.get(new ObjectName(pod.getMetadata().getNamespace(), name))
                        .or(() -> Optional.ofNullable(client.resources(ResourceClaim.class)
                                .inNamespace(pod.getMetadata().getNamespace())
                                .withName(name)
                                .get())))
                .filter(claim -> OwnerReferences.isControlledBy(claim, pod))
                .isPresent();
    }

    private void make(Pod pod, List<PodResourceClaim> entries) {
        Map<String, String> names = new TreeMap<>();
        List<ResourceClaim> wanted = new ArrayList<>();
        for (PodResourceClaim entry : entries) {
            Optional<ResourceClaim> untold = untold(pod, entry);
            Optional<ResourceClaimTemplate> template = templates.get(
                    new ObjectName(pod.getMetadata().getNamespace(), entry.getResourceClaimTemplateName()));
            if (untold.isPresent()) {
                names.put(entry.getName(), untold.get().getMetadata().getName());
            } else if (template.isPresent()) {
                wanted.add(PodResourceClaims.fromTemplate(pod, entry, template.get()));
            } else {
                // its creation brings the pod here again
                complain(
                        pod,
                        entry.getName(),
                        "ResourceClaimTemplate " + entry.getResourceClaimTemplateName() + " not found");
                return;
            }
        }
        create(pod, wanted, names);
        tell(pod, names);
    }

    /** What was made for the pod before, when the pod could not be told. */
    private Optional<ResourceClaim> untold(Pod pod, PodResourceClaim entry) {
        return claims.controlledBy(pod).stream()
                .filter(claim -> !OwnerReferences.isTerminating(claim))
                .filter(claim -> entry.getName().equals(entry(claim)))
                .findFirst();
    }

    private static String entry(ResourceClaim claim) {
        Map<String, String> annotations = claim.getMetadata().getAnnotations();
        return annotations == null ? "" : annotations.getOrDefault(PodResourceClaims.ENTRY, "");
    }

    /** @param names gets the new claims' names by their entries */
    private void create(Pod pod, List<ResourceClaim> wanted, Map<String, String> names) {
        ObjectName key = ObjectName.of(pod);
        unseen.expectCreations(key, wanted.size());
        int left = wanted.size();
        try {
            for (ResourceClaim claim : wanted) {
                try {
                    names.put(
                            entry(claim),
                            client.resource(claim).create().getMetadata().getName());
                    left--;
                } catch (KubernetesClientException e) {
                    complain(pod, entry(claim), PodControl.reason(e));
                    throw e;
                }
            }
        } finally {
            unseen.creationsObserved(key, left);
        }
    }

    private void complain(Pod pod, String entry, String why) {
        events.warning(pod, "FailedResourceClaimCreation", "PodResourceClaim " + entry + ": " + why);
    }

    private void tell(Pod pod, Map<String, String> names) {
        List<PodResourceClaimStatus> statuses = new ArrayList<>(
                pod.getStatus() == null ? List.of() : pod.getStatus().getResourceClaimStatuses());
        statuses.removeIf(status -> names.containsKey(status.getName()));
        names.forEach((entry, claim) -> statuses.add(new PodResourceClaimStatusBuilder()
                .withName(entry)
                .withResourceClaimName(claim)
                .build()));
        Pod told = new PodBuilder()
                .withNewMetadata()
                .withNamespace(pod.getMetadata().getNamespace())
                .withName(pod.getMetadata().getName())
                .withUid(pod.getMetadata().getUid())
                .endMetadata()
                .withNewStatus()
                .withResourceClaimStatuses(statuses)
                .endStatus()
                .build();
        try {
            client.resource(told)
                    .subresource("status")
                    .patch(
                            new PatchContext.Builder()
                                    .withPatchType(PatchType.SERVER_SIDE_APPLY)
                                    .withFieldManager(FIELD_MANAGER)
                                    .withForce(true)
                                    .build(),
                            client.getKubernetesSerialization().asJson(told));
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
                throw e;
            }
        }
    }

    private void reserve(Pod pod, PodResourceClaim entry) {
        PodResourceClaims.claim(pod, entry)
                .flatMap(name -> claims.get(new ObjectName(pod.getMetadata().getNamespace(), name)))
                .filter(claim -> mayReserve(pod, claim))
                .ifPresent(claim -> client.resource(new ResourceClaimBuilder(claim)
                                .editStatus()
                                .addNewReservedFor()
                                .withResource("pods")
                                .withName(pod.getMetadata().getName())
                                .withUid(pod.getMetadata().getUid())
                                .endReservedFor()
                                .endStatus()
                                .build())
                        .updateStatus());
    }

    private static boolean mayReserve(Pod pod, ResourceClaim claim) {
        return claim.getStatus() != null
                && claim.getStatus().getAllocation() != null
                && claim.getStatus().getReservedFor().size() < MOST_CONSUMERS
                && claim.getStatus().getReservedFor().stream()
                        .noneMatch(user -> pod.getMetadata().getUid().equals(user.getUid()));
    }
}

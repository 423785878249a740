package org.nakhoda.apiserver.registry;

import java.time.Clock;
import java.util.Optional;
import org.nakhoda.api.catalogue.Catalogue;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.selector.LabelSelector;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.status.Reason;
import org.nakhoda.api.status.StatusCause;
import org.nakhoda.apiserver.admission.AdmissionPlugin.Operation;
import org.nakhoda.apiserver.admission.ObjectKind;
import org.nakhoda.apiserver.registry.UpdateOperation.Part;
import org.nakhoda.apiserver.request.ApiErrors;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.representation.StoredToServedConverter;
import org.nakhoda.db.store.ClusterStore;
import org.nakhoda.db.store.StoredObject;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code pods/eviction}: a deletion that the disruption budgets of the pod must allow. */
final class EvictionHandler {
    private static final GroupResource BUDGETS = new GroupResource("policy", "poddisruptionbudgets");
    private static final String DISRUPTION = "DisruptionTarget";
    private static final String ALLOWED = "DisruptionAllowed";
    private static final String IGNORE_READ_ERRORS = "ignoreStoreReadErrorWithClusterBreakingPotential";
    private static final int MAX_DISRUPTED_PODS = 2000;

    private final ClusterStore store;
    private final Catalogue catalogue;
    private final GetHandler get;
    private final UpdateOperation update;
    private final DeleteHandler delete;
    private final AdmissionChain admission;
    private final Clock clock;

    EvictionHandler(
            ClusterStore store,
            Catalogue catalogue,
            GetHandler get,
            UpdateOperation update,
            DeleteHandler delete,
            AdmissionChain admission,
            Clock clock) {
        this.store = store;
        this.catalogue = catalogue;
        this.get = get;
        this.update = update;
        this.delete = delete;
        this.admission = admission;
        this.clock = clock;
    }

    ApiResponse handle(RequestContext call) {
        if (!call.target().verb().equals("create")) {
            throw ApiErrors.methodNotAllowed();
        }
        ResourceType type = catalogue
                .byKind("policy", "v1", "Eviction")
                .orElseThrow(() -> new IllegalStateException("the catalogue has no policy/v1 Eviction"));
        ObjectNode eviction = RequestBodyDecoder.object(call, type);
        String name = ServerSetMetadata.text(eviction, "name");
        if (!name.equals(call.name())) {
            throw ApiException.badRequest("name in URL does not match name in Eviction object");
        }
        ServerSetMetadata.requireOwnNamespace(eviction, call);
        admission.ask(AdmissionChain.request(Operation.CREATE, call, ObjectKind.of(type), eviction, null));
        JsonNode sent = eviction.path("deleteOptions");
        ValidationErrors.check(type, name, errors -> {
            if (JsonTreeAccessors.flag(sent, IGNORE_READ_ERRORS)) {
                errors.invalid(
                        "deleteOptions." + IGNORE_READ_ERRORS,
                        sent.path(IGNORE_READ_ERRORS),
                        "cannot be set for an eviction");
            }
        });
        DeleteOptions options = DeleteOptions.read(call, sent.isObject() ? (ObjectNode) sent : Json.object());
        evict(options.dryRun() ? call.asDryRun() : call, options);
        return ObjectResponses.success(call, 201, "");
    }

    private void evict(RequestContext call, DeleteOptions options) {
        StoredObject pod = get.current(call);
        DeleteHandler.checkPreconditions(call, options, pod);
        if (!finished(pod)) {
            spendBudget(call, pod);
        }
        if (options.dryRun()) {
            delete.delete(call, options, AdmissionInvoker.NONE);
            return;
        }
        byte[] disrupted = update.update(
                call, Part.SERVER, current -> disrupted(current.deepCopy(), options), AdmissionInvoker.NONE);
        ObjectNode told = StoredToServedConverter.tree(call.type(), disrupted);
        delete.delete(call, options.following(ServerSetMetadata.text(told, "resourceVersion")), AdmissionInvoker.NONE);
    }

    /** The pod's condition tells its owner why it ends. */
    private ObjectNode disrupted(ObjectNode pod, DeleteOptions options) {
        ServerSetMetadata.of(pod).put("resourceVersion", options.resourceVersion());
        ObjectNode condition = condition(pod);
        if (!condition.path("status").asString("").equals("True")) {
            condition.put("lastTransitionTime", ServerSetMetadata.seconds(clock.instant()));
        }
        condition.put("status", "True").put("reason", "EvictionByEvictionAPI").put("message", "Eviction API: evicting");
        return pod;
    }

    private static ObjectNode condition(ObjectNode pod) {
        for (ObjectNode condition : JsonTreeAccessors.objects(pod.path("status"), "conditions")) {
            if (JsonTreeAccessors.text(condition, "type").equals(DISRUPTION)) {
                return condition;
            }
        }
        return pod.withObject("/status").withArray("/conditions").addObject().put("type", DISRUPTION);
    }

    /** Who has ended, or is going anyway, disturbs nobody. */
    private static boolean finished(StoredObject pod) {
        JsonNode tree = Json.parse(pod.json());
        String phase = tree.path("status").path("phase").asString("");
        return phase.equals("Succeeded")
                || phase.equals("Failed")
                || phase.equals("Pending")
                || tree.path("metadata").hasNonNull("deletionTimestamp");
    }

    private void spendBudget(RequestContext call, StoredObject pod) {
        StoredObject budget = null;
        for (StoredObject candidate : store.list(BUDGETS, call.namespace()).objects()) {
            if (selects(candidate, pod)) {
                if (budget != null) {
                    throw ApiException.of(
                            Reason.INTERNAL_ERROR,
                            "This pod has more than one PodDisruptionBudget, which the eviction subresource does not support.");
                }
                budget = candidate;
            }
        }
        if (budget == null || !ready(pod) && unreadyMayGo(budget)) {
            return;
        }
        ResourceType type = catalogue
                .storage(BUDGETS)
                .orElseThrow(() -> new IllegalStateException("the catalogue has no PodDisruptionBudget"));
        RequestContext about = call.about(
                type, call.target().object(call.namespace(), budget.key().name()));
        update.update(about, Part.SERVER, current -> spent(call, current.deepCopy()), AdmissionInvoker.NONE);
    }

    private static boolean ready(StoredObject pod) {
        for (JsonNode condition : Json.parse(pod.json()).path("status").path("conditions")) {
            if (condition.path("type").asString("").equals("Ready")) {
                return condition.path("status").asString("").equals("True");
            }
        }
        return false;
    }

    /** A pod that is not ready serves nobody: it may go if the budget says so, or if enough others are healthy. */
    private static boolean unreadyMayGo(StoredObject budget) {
        JsonNode tree = Json.parse(budget.json());
        JsonNode status = tree.path("status");
        long desired = status.path("desiredHealthy").asLong(0);
        return tree.path("spec").path("unhealthyPodEvictionPolicy").asString("").equals("AlwaysAllow")
                || desired > 0 && status.path("currentHealthy").asLong(0) >= desired;
    }

    private static boolean selects(StoredObject budget, StoredObject pod) {
        JsonNode selector = Json.parse(budget.json()).path("spec").path("selector");
        return LabelSelector.fromObject(selector).matches(pod.labels());
    }

    private ObjectNode spent(RequestContext call, ObjectNode budget) {
        ServerSetMetadata.of(budget).remove("resourceVersion");
        ObjectNode status = budget.withObject("/status");
        long allowed = status.path("disruptionsAllowed").asLong(0);
        boolean current = status.path("observedGeneration").asLong(0)
                >= ServerSetMetadata.of(budget).path("generation").asLong(0);
        String name = ServerSetMetadata.text(budget, "name");
        if (!current) {
            throw refusal("The disruption budget " + name + " is still being processed by the server.", 10);
        }
        if (status.path("disruptedPods").size() > MAX_DISRUPTED_PODS) {
            throw ApiException.forbidden(
                    BUDGETS,
                    name,
                    "status.disruptedPods has more than " + MAX_DISRUPTED_PODS
                            + " evictions that the disruption controller has not confirmed; try again later");
        }
        if (allowed <= 0) {
            throw refusal("The disruption budget " + name + reason(status), 0);
        }
        status.put("disruptionsAllowed", allowed - 1);
        if (allowed == 1) {
            exhaust(status);
        }
        status.withObject("/disruptedPods").put(call.name(), ServerSetMetadata.seconds(clock.instant()));
        return budget;
    }

    /** Why a budget allows nothing. Where nobody could count its pods, its numbers mean nothing. */
    private static String reason(ObjectNode status) {
        ObjectNode condition = allowance(status).orElseGet(Json::object);
        String message = JsonTreeAccessors.text(condition, "message");
        boolean told = JsonTreeAccessors.text(condition, "status").equals("False") && !message.isEmpty();
        String refusal = " does not allow evicting pods currently";
        if (told && JsonTreeAccessors.text(condition, "reason").equals("SyncFailed")) {
            return refusal + " because it failed sync: " + message;
        }
        long desired = status.path("desiredHealthy").asLong(0);
        long healthy = status.path("currentHealthy").asLong(0);
        if (healthy <= desired) {
            return " needs " + desired + " healthy pods and has " + healthy + " currently";
        }
        return told ? refusal + " (" + JsonTreeAccessors.text(condition, "reason") + "): " + message : refusal;
    }

    private static Optional<ObjectNode> allowance(ObjectNode status) {
        for (ObjectNode condition : JsonTreeAccessors.objects(status, "conditions")) {
            if (JsonTreeAccessors.text(condition, "type").equals(ALLOWED)) {
                return Optional.of(condition);
            }
        }
        return Optional.empty();
    }

    /** Who waits for the budget's condition need not wait for its controller. */
    private void exhaust(ObjectNode status) {
        ObjectNode condition = allowance(status)
                .orElseGet(() -> status.withArray("/conditions").addObject().put("type", ALLOWED));
        if (!JsonTreeAccessors.text(condition, "status").equals("False")) {
            condition.put("lastTransitionTime", ServerSetMetadata.seconds(clock.instant()));
        }
        condition
                .put("status", "False")
                .put("reason", "InsufficientPods")
                .put("message", "")
                .put("observedGeneration", status.path("observedGeneration").asLong(0));
    }

    /** @param seconds after which a client may try again by itself; 0 to leave it to the client */
    private static ApiException refusal(String why, int seconds) {
        String message = "Cannot evict pod as it would violate the pod's disruption budget.";
        return ApiException.tryAgain(Reason.TOO_MANY_REQUESTS, message, seconds, "")
                .because(new StatusCause("DisruptionBudget", why, ""));
    }
}

package org.nakhoda.apiserver.registry;

import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.scheduling.PodSchedulingKind;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.apiserver.request.ApiErrors;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.RequestInfo;
import org.nakhoda.apiserver.request.SubresourceHandler;
import org.nakhoda.db.store.ClusterStore;
import tools.jackson.databind.node.ObjectNode;

/** {@code pods/scheduling}: a scheduler adds its decisions by updates, and people get the last ones. Nothing of it is stored. */
public final class SchedulingExplanationHandler implements SubresourceHandler {
    private static final int LARGEST = 256 << 10;
    private static final long ROOM = 16 << 20;

    private final ClusterStore store;
    private final ResourceType kind;
    private final SchedulingDecisionCache recent = new SchedulingDecisionCache(ROOM);

    /** @param kind PodScheduling */
    public SchedulingExplanationHandler(ClusterStore store, ResourceType kind) {
        this.store = store;
        this.kind = kind;
    }

    @Override
    public boolean handles(ResourceType type, String subresource) {
        return subresource.equals(PodSchedulingKind.SUBRESOURCE)
                && type.subresources().contains(subresource);
    }

    @Override
    public ApiResponse handle(ApiRequest request, RequestInfo target, ResourceType type) {
        RequestContext call = RequestContext.of(request, target, type);
        if (!target.verb().equals("get") && !target.verb().equals("update")) {
            throw ApiErrors.methodNotAllowed();
        }
        byte[] pod = store.get(call.key(call.name()))
                .orElseThrow(() -> ApiException.notFound(call.resource(), call.name()))
                .json();
        if (target.verb().equals("get")) {
            return get(call, JsonTreeAccessors.text(Json.parse(pod), "metadata", "uid"));
        }
        ObjectNode sent = RequestBodyDecoder.object(call, kind);
        String uid = ServerSetMetadata.text(sent, "uid");
        byte[] decision = Json.bytes(sent.path("decisions").path(0));
        if (uid.isEmpty() || sent.path("decisions").size() != 1 || decision.length + uid.length() > LARGEST) {
            throw ApiException.badRequest(
                    "send the pod's metadata.uid, and in decisions one of at most " + LARGEST + " bytes");
        }
        if (!call.options().dryRun()) {
            recent.add(
                    key(call, uid),
                    JsonTreeAccessors.text(sent.path("decisions").path(0), "time"),
                    decision);
        }
        return ObjectResponses.success(call, 200, "");
    }

    private ApiResponse get(RequestContext call, String uid) {
        ObjectNode answer = Json.object().put("apiVersion", kind.apiVersion()).put("kind", kind.kind());
        answer.putObject("metadata")
                .put("name", call.name())
                .put("namespace", call.target().namespace())
                .put("uid", uid);
        recent.of(key(call, uid)).stream().map(Json::parse).forEach(answer.putArray("decisions")::add);
        return ObjectResponses.plain(call, 200, answer);
    }

    /** Who may write about one pod cannot write about another by its uid. */
    private static String key(RequestContext call, String uid) {
        return call.target().namespace() + "/" + call.name() + "/" + uid;
    }
}

package org.nakhoda.apiserver.registry;

import java.util.List;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.apiserver.admission.AdmissionPlugin;
import org.nakhoda.apiserver.admission.AdmissionPlugin.Operation;
import org.nakhoda.apiserver.admission.ObjectKind;
import org.nakhoda.apiserver.request.ApiErrors;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.RequestInfo;
import org.nakhoda.apiserver.request.SubresourceHandler;
import org.nakhoda.apiserver.request.representation.NegotiatedRepresentation;
import org.nakhoda.apiserver.security.authn.UserInfo;
import tools.jackson.databind.node.ObjectNode;

/** Handles a kind that is not stored: the object that is sent comes back with its result (SubjectAccessReview, TokenRequest). */
public final class ReviewHandler implements SubresourceHandler {
    private final Asked asked;
    private final Body body;
    private final Answerer answerer;
    private final AdmissionChain admission;

    /** Questions that nobody else is asked about. */
    public ReviewHandler(Asked asked, Body body, Answerer answerer) {
        this(asked, body, answerer, List.of());
    }

    /** @param admission the steps that are asked about a question first, as about any creation */
    public ReviewHandler(Asked asked, Body body, Answerer answerer, List<AdmissionPlugin> admission) {
        this.asked = asked;
        this.body = body;
        this.answerer = answerer;
        this.admission = new AdmissionChain(admission);
    }

    /** Which requests these questions are. */
    @FunctionalInterface
    public interface Asked {
        boolean handles(ResourceType type, String subresource);
    }

    /** The kind of the question, given the kind of the URL. */
    @FunctionalInterface
    public interface Body {
        ResourceType of(ResourceType type);
    }

    /** Answers one question. */
    @FunctionalInterface
    public interface Answerer {
        ObjectNode answer(RequestInfo target, ObjectNode question, UserInfo caller);
    }

    @Override
    public boolean handles(ResourceType type, String subresource) {
        return asked.handles(type, subresource);
    }

    @Override
    public ApiResponse handle(ApiRequest request, RequestInfo target, ResourceType type) {
        if (!target.verb().equals("create")) {
            throw ApiErrors.methodNotAllowed();
        }
        RequestContext call = RequestContext.of(request, target, type);
        ResourceType kind = body.of(type);
        ObjectNode question = RequestBodyDecoder.object(call, kind);
        if (type.namespaced()) {
            ServerSetMetadata.requireOwnNamespace(question, call);
        }
        admission.ask(AdmissionChain.request(Operation.CREATE, call, ObjectKind.of(kind), question, null));
        NegotiatedRepresentation.refuseUnlessWhole(request);
        return ObjectResponses.plain(call, 201, answerer.answer(target, question, request.caller()));
    }
}

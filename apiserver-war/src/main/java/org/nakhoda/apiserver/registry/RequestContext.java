package org.nakhoda.apiserver.registry;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.nakhoda.api.builtin.BuiltinCatalogue;
import org.nakhoda.api.catalogue.Catalogue;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.apiserver.registry.history.WriteOriginIndexer;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.AuditTrail;
import org.nakhoda.apiserver.request.RequestInfo;
import org.nakhoda.apiserver.request.representation.MediaRange;
import org.nakhoda.apiserver.security.authn.UserInfo;

/**
 * One request about one kind, on its way through a verb.
 *
 * @param time when it came
 * @param warnings what the client is to be told in {@code Warning} headers; filled on the way
 * @param repeated the fields that stand several times in the body; known when it has been read
 * @param catalogue in which the kind was found
 */
record RequestContext(
        ApiRequest request,
        RequestInfo target,
        ResourceType type,
        WriteOptions options,
        Instant time,
        List<String> warnings,
        List<String> repeated,
        Catalogue catalogue) {
    /** A call that writes nothing, and whose time therefore does not matter. */
    static RequestContext of(ApiRequest request, RequestInfo target, ResourceType type) {
        return of(request, target, type, Instant.EPOCH, BuiltinCatalogue.instance());
    }

    static RequestContext of(
            ApiRequest request, RequestInfo target, ResourceType type, Instant time, Catalogue catalogue) {
        List<String> warnings = new ArrayList<>(0);
        if (!type.deprecation().isEmpty()) {
            warnings.add(type.deprecation());
            request.audit().annotate("k8s.io/deprecated", "true");
        }
        return new RequestContext(
                request, target, type, WriteOptions.of(request), time, warnings, new ArrayList<>(0), catalogue);
    }

    /** The same caller and options, about another object or kind. */
    RequestContext about(ResourceType otherType, RequestInfo otherTarget) {
        return new RequestContext(request, otherTarget, otherType, options, time, warnings, repeated, catalogue);
    }

    /** The same call, but that nothing is to be kept. */
    RequestContext asDryRun() {
        return new RequestContext(request, target, type, options.asDryRun(), time, warnings, repeated, catalogue);
    }

    /** Whether this is a server-side apply. */
    boolean applies() {
        return target.verb().equals("patch")
                && MediaRange.parse(request.headers().getOrDefault("content-type", ""))
                        .type()
                        .equals(AppliedConfiguration.MEDIA_TYPE);
    }

    AuditTrail audit() {
        return request.audit();
    }

    UserInfo user() {
        return request.caller();
    }

    /** Tells the client once, however often its change is tried. */
    void warn(String warning) {
        if (!warnings.contains(warning)) {
            warnings.add(warning);
        }
    }

    /** What its writes leave in the history. */
    WriteOriginIndexer origins() {
        return new WriteOriginIndexer(catalogue, type, user().name(), FieldManagerName.of(this));
    }

    GroupResource resource() {
        return type.resource();
    }

    String name() {
        return target.name();
    }

    String namespace() {
        return target.namespace();
    }

    ResourceKey key() {
        return key(target.name());
    }

    ResourceKey key(String name) {
        return new ResourceKey(type.storageResource(), target.namespace(), name);
    }
}

package org.nakhoda.apiserver.admission;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.nakhoda.apiserver.request.AuditTrail;
import tools.jackson.databind.node.ObjectNode;

/** What belongs to a request on its way through admission beside its objects. Used by one thread. */
public final class AdmissionContext {
    private final String verb;
    private final ObjectKind body;
    private final Supplier<ObjectNode> options;
    private final AuditTrail audit;
    private final ReinvocationTracker reinvocation = new ReinvocationTracker();
    private Map<String, String> annotations = Map.of();

    public AdmissionContext() {
        this("", null, () -> null, AuditTrail.NONE);
    }

    /**
     * @param verb for which the request was authorized
     * @param body the kind of the object where it is not the resource's own; else null
     * @param options the CreateOptions, UpdateOptions or DeleteOptions of the request, made when somebody asks; null for none
     */
    public AdmissionContext(String verb, ObjectKind body, Supplier<ObjectNode> options, AuditTrail audit) {
        this.verb = verb;
        this.body = body;
        this.options = options;
        this.audit = audit;
    }

    /** Differs from the operation: a {@code patch} updates an object, or creates it. */
    String verb() {
        return verb;
    }

    ObjectKind body() {
        return body;
    }

    /** Null if there are none. */
    public ObjectNode options() {
        return options.get();
    }

    public ReinvocationTracker reinvocation() {
        return reinvocation;
    }

    /** For notes that are of use in an audit log only. */
    public AuditTrail audit() {
        return audit;
    }

    /** Notes something for the audit log, or for the server's where there is none. What is noted first under a key stays. */
    public void annotate(String key, String value) {
        if (audit != AuditTrail.NONE) {
            audit.annotate(key, value);
            return;
        }
        if (annotations.isEmpty()) {
            annotations = new LinkedHashMap<>();
        }
        annotations.putIfAbsent(key, value);
    }

    /** What the server's log is to have of this request. */
    public Map<String, String> annotations() {
        return annotations;
    }
}

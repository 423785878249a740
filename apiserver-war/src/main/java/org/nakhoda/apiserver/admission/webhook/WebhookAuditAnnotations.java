package org.nakhoda.apiserver.admission.webhook;

import org.nakhoda.api.json.Json;
import org.nakhoda.apiserver.admission.AdmissionContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The audit annotations for one webhook call, under Kubernetes' keys. */
record WebhookAuditAnnotations(AdmissionContext context, AdmissionWebhookSpec hook, String type, int round, int index) {
    static WebhookAuditAnnotations ofMutating(AdmissionContext context, AdmissionWebhookSpec hook, int index) {
        return new WebhookAuditAnnotations(
                context, hook, "mutation", context.reinvocation().again() ? 1 : 0, index);
    }

    static WebhookAuditAnnotations ofValidating(AdmissionContext context, AdmissionWebhookSpec hook, int index) {
        return new WebhookAuditAnnotations(context, hook, "validating", 0, index);
    }

    void called(boolean mutated) {
        context.annotate(key(type), named().put("mutated", mutated).toString());
    }

    void patched(JsonNode patch) {
        if (context.audit().kept() && !patch.isEmpty()) {
            ObjectNode note = named().set("patch", patch).put("patchType", "JSONPatch");
            context.audit().annotateContent(key("patch"), note.toString());
        }
    }

    /** The hook could not be asked, and the write went on without it. */
    void failedOpen() {
        context.audit().annotate(key("failed-open." + type), hook.name());
    }

    private String key(String prefix) {
        return prefix + ".webhook.admission.k8s.io/round_" + round + "_index_" + index;
    }

    private ObjectNode named() {
        return Json.object().put("configuration", hook.configuration()).put("webhook", hook.name());
    }
}

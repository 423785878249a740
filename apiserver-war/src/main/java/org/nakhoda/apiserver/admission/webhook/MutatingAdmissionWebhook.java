package org.nakhoda.apiserver.admission.webhook;

import java.time.Clock;
import java.util.List;
import java.util.Optional;
import org.nakhoda.api.catalogue.Catalogue;
import org.nakhoda.api.patch.JsonPatch;
import org.nakhoda.api.patch.PatchException;
import org.nakhoda.apiserver.admission.AdmissionAttributes;
import org.nakhoda.apiserver.admission.AdmissionPlugin;
import org.nakhoda.apiserver.admission.MutationResultApplier;
import org.nakhoda.apiserver.admission.ReinvocationTracker;
import org.nakhoda.apiserver.admission.webhook.AdmissionReviewCodec.Answer;
import org.nakhoda.apiserver.admission.webhook.ConfiguredWebhooks.Match;
import org.nakhoda.apiserver.security.authz.Authorizer;
import org.nakhoda.db.store.ClusterStore;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Lets hooks change an object, one after the other, each seeing what those before it made. When one of them changed it, all
 * mutating steps run once more, and with them the hooks that ask for it.
 */
public final class MutatingAdmissionWebhook implements AdmissionPlugin {
    private final ConfiguredWebhooks hooks;
    private final WebhookCaller caller;
    private final Clock clock;

    public MutatingAdmissionWebhook(
            ClusterStore store, Catalogue catalogue, Authorizer authorizer, WebhookCaller caller, Clock clock) {
        this.hooks = new ConfiguredWebhooks(store, catalogue, authorizer, "mutatingwebhookconfigurations");
        this.caller = caller;
        this.clock = clock;
    }

    @Override
    public String name() {
        return "MutatingAdmissionWebhook";
    }

    @Override
    public boolean handles(AdmissionRequest request) {
        return hooks.mayMatch(request);
    }

    /** A deletion has nothing to change, and is refused here all the same. */
    @Override
    public void validate(AdmissionRequest request) {
        if (request.operation() == Operation.DELETE) {
            mutate(request);
        }
    }

    @Override
    public void mutate(AdmissionRequest request) {
        ReinvocationTracker.Calls calls = request.context().reinvocation().turn(name(), request.object());
        List<AdmissionWebhookSpec> all = hooks.current();
        for (int index = 0; index < all.size(); index++) {
            AdmissionWebhookSpec hook = all.get(index);
            Optional<Match> match = hooks.match(hook, request);
            if (match.isPresent() && calls.isDue(hook.id())) {
                if (ask(request, match.get(), index)) {
                    calls.objectChanged();
                }
                if (hook.isCalledAgain()) {
                    calls.repeatable(hook.id());
                }
            }
        }
        calls.end(request.object());
    }

    /**
     * @param index of the hook among all mutating ones
     * @return whether the hook changed the object
     */
    private boolean ask(AdmissionRequest request, Match match, int index) {
        WebhookAuditAnnotations notes = WebhookAuditAnnotations.ofMutating(request.context(), match.hook(), index);
        boolean changed = false;
        try {
            Optional<Answer> answer =
                    WebhookResponseHandler.of(match.hook(), request, caller.ask(request, match, "admit"));
            if (answer.isEmpty()) {
                notes.failedOpen();
            } else if (answer.get().patch() != null && request.object() != null) {
                changed = patch(request, match, answer.get().patch());
                notes.patched(answer.get().patch());
            }
        } catch (WebhookCallException e) {
            WebhookResponseHandler.failed(match.hook(), e.getMessage());
            notes.failedOpen();
        } finally {
            notes.called(changed);
        }
        return changed;
    }

    private boolean patch(AdmissionRequest request, Match match, JsonNode operations) throws WebhookCallException {
        ObjectNode seen = AdmissionAttributes.seen(request, request.object(), match.type());
        try {
            if (new JsonPatch(operations).apply(seen) instanceof ObjectNode changed) {
                return MutationResultApplier.adopt(request, changed, match.type(), clock.instant());
            }
            throw new WebhookCallException("the result of the patch is not an object");
        } catch (PatchException e) {
            throw new WebhookCallException("the patch cannot be applied: " + e.getMessage());
        } catch (MutationResultApplier.FaultyException e) {
            throw new WebhookCallException("the patched object is invalid: " + e.getMessage());
        }
    }
}

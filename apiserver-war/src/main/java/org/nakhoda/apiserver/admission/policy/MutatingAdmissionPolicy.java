package org.nakhoda.apiserver.admission.policy;

import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.nakhoda.api.catalogue.Catalogue;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.cel.PolicyActivation;
import org.nakhoda.apiserver.admission.AdmissionAttributes;
import org.nakhoda.apiserver.admission.AdmissionObserver;
import org.nakhoda.apiserver.admission.AdmissionPlugin;
import org.nakhoda.apiserver.admission.MutationResultApplier;
import org.nakhoda.apiserver.admission.ReinvocationTracker;
import org.nakhoda.apiserver.admission.policy.MutatingPolicyEvaluator.Mutation;
import org.nakhoda.apiserver.admission.policy.MutatingPolicyEvaluator.MutationFault;
import org.nakhoda.apiserver.admission.policy.PolicyParameterResolver.ConfigurationFault;
import org.nakhoda.apiserver.security.authz.Authorizer;
import org.nakhoda.db.store.ClusterStore;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Lets every MutatingAdmissionPolicy that is about a request change its object, one after the other, once for each binding
 * and each parameter object. A policy that asks for it looks again if something changed the object after it did.
 */
public final class MutatingAdmissionPolicy implements AdmissionPlugin {
    private final ClusterStore store;
    private final Authorizer authorizer;
    private final AdmissionObserver observer;
    private final Clock clock;
    private final BoundPolicies<MutatingPolicyEvaluator> policies;
    private final PolicyParameterResolver parameters;

    public MutatingAdmissionPolicy(
            ClusterStore store, Catalogue catalogue, Authorizer authorizer, AdmissionObserver observer, Clock clock) {
        this.store = store;
        this.observer = observer;
        this.authorizer = authorizer;
        this.clock = clock;
        this.policies = new BoundPolicies<>(
                store,
                catalogue,
                "mutatingadmissionpolicies",
                "mutatingadmissionpolicybindings",
                MutatingPolicyEvaluator::compile);
        this.parameters = new PolicyParameterResolver(store, catalogue);
    }

    @Override
    public String name() {
        return "MutatingAdmissionPolicy";
    }

    @Override
    public boolean handles(AdmissionRequest request) {
        return request.object() != null && policies.mayMatch(request);
    }

    @Override
    public void mutate(AdmissionRequest request) {
        new Run(request).all();
    }

    /** One request's way through the policies. */
    private final class Run {
        private final AdmissionRequest request;
        private final ReinvocationTracker.Calls calls;
        private final List<String> faults = new ArrayList<>(0);
        private JsonNode namespace;

        Run(AdmissionRequest request) {
            this.request = request;
            this.calls = request.context().reinvocation().turn(name(), request.object());
        }

        void all() {
            for (BoundPolicies.Bound<MutatingPolicyEvaluator> bound : policies.current()) {
                policies.match(bound.policy(), request).ifPresent(seen -> mutate(bound, seen));
            }
            calls.end(request.object());
            if (!faults.isEmpty()) {
                throw PolicyDenialErrors.mutating(request, faults);
            }
        }

        private void mutate(BoundPolicies.Bound<MutatingPolicyEvaluator> bound, ResourceType seen) {
            AdmissionPolicy<MutatingPolicyEvaluator> policy = bound.policy();
            Optional<ResourceType> kind;
            try {
                kind = parameters.type(policy);
            } catch (ConfigurationFault e) {
                failed(
                        policy,
                        "policy \"" + policy.name() + "\" denied request: failed to configure policy: "
                                + e.getMessage());
                return;
            }
            for (PolicyBinding binding : bound.bindings()) {
                if (policies.matches(binding, request)) {
                    mutate(policy, kind, binding, seen);
                }
            }
        }

        private void mutate(
                AdmissionPolicy<MutatingPolicyEvaluator> policy,
                Optional<ResourceType> kind,
                PolicyBinding binding,
                ResourceType seen) {
            String said = "policy '" + policy.name() + "' with binding '" + binding.name() + "' denied request: ";
            try {
                for (JsonNode params : parameters.of(kind, binding, request.namespace())) {
                    String key = policy.name() + "/" + binding.name() + "/" + identity(params);
                    if (calls.isDue(key)) {
                        long start = System.nanoTime();
                        boolean fault = false;
                        try {
                            mutate(policy, key, seen, params);
                        } catch (MutationFault e) {
                            fault = true;
                            failed(policy, said + e.getMessage());
                        }
                        observer.mutated(policy.name(), binding.name(), fault, System.nanoTime() - start);
                    }
                }
            } catch (ConfigurationFault e) {
                failed(policy, said + "failed to configure binding: " + e.getMessage());
            }
        }

        private static String identity(JsonNode params) {
            return params == null ? "" : params.path("metadata").path("uid").asString("");
        }

        private void failed(AdmissionPolicy<?> policy, String why) {
            if (!policy.ignoresFailure()) {
                faults.add(why);
            }
        }

        private void mutate(
                AdmissionPolicy<MutatingPolicyEvaluator> policy, String key, ResourceType seen, JsonNode params)
                throws MutationFault {
            MutatingPolicyEvaluator mutations = policy.program();
            if (!mutations.conditions().isEmpty()) {
                MatchConditionsResult matched =
                        mutations.conditions().judge(activation(mutations, seen, params), policy.ignoresFailure());
                if (matched instanceof MatchConditionsResult.Failed failed) {
                    throw new MutationFault(failed.why());
                }
                if (matched instanceof MatchConditionsResult.Unconcerned) {
                    return;
                }
            }
            for (Mutation mutation : mutations.list()) {
                mutate(mutation, seen, activation(mutations, seen, params));
            }
            if (JsonTreeAccessors.text(policy.spec(), "reinvocationPolicy").equals("IfNeeded")) {
                calls.repeatable(key);
            }
        }

        /** Each mutation sees what those before it made. */
        private PolicyActivation activation(MutatingPolicyEvaluator mutations, ResourceType seen, JsonNode params) {
            if (namespace == null) {
                namespace = PolicyInput.namespace(request, store);
            }
            return PolicyInput.of(request, seen, namespace, authorizer)
                    .objects()
                    .with(params, mutations.variables());
        }

        private void mutate(Mutation mutation, ResourceType seen, PolicyActivation activation) throws MutationFault {
            ObjectNode object = AdmissionAttributes.seen(request, request.object(), seen);
            ObjectNode changed = mutation.apply(object, request.wholeObject() ? seen.schema() : null, activation);
            try {
                if (MutationResultApplier.adopt(request, changed, seen, clock.instant())) {
                    calls.objectChanged();
                }
            } catch (MutationResultApplier.FaultyException e) {
                throw new MutationFault("the object is invalid after the mutation: " + e.getMessage());
            }
        }
    }
}

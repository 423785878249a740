package org.nakhoda.controllers.role;

import io.fabric8.kubernetes.api.model.rbac.ClusterRole;
import io.fabric8.kubernetes.api.model.rbac.ClusterRoleBuilder;
import io.fabric8.kubernetes.api.model.rbac.PolicyRule;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.nakhoda.client.informer.Lister;
import org.nakhoda.client.meta.Selectors;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.client.reconcile.ControllerRunner;
import org.nakhoda.client.reconcile.KeySource;
import org.nakhoda.client.reconcile.Reconciler;
import org.nakhoda.client.reconcile.Result;
import org.nakhoda.controllers.context.ControllerContext;

/** Writes into each ClusterRole with an {@code aggregationRule} the rules of the ClusterRoles that it selects. */
public final class ClusterRoleAggregationController implements Reconciler<ObjectName> {
    private static final String ACCOUNT = "clusterrole-aggregation-controller";

    private final Lister<ClusterRole> roles;
    private final KubernetesClient client;

    private ClusterRoleAggregationController(Lister<ClusterRole> roles, KubernetesClient client) {
        this.roles = roles;
        this.client = client;
    }

    public static ControllerRunner<ObjectName> runner(ControllerContext context) {
        var roles = context.informers().of(ClusterRole.class);
        return context.runner(
                        "clusterrole-aggregation",
                        new ClusterRoleAggregationController(roles, context.clientFor(ACCOUNT)))
                .fedBy(KeySource.of(roles, changed -> roles.all().stream()
                        .filter(role -> role.getAggregationRule() != null)
                        .map(ObjectName::of)))
                .build();
    }

    @Override
    public Result reconcile(ObjectName key) {
        Optional<ClusterRole> role = roles.get(key).filter(found -> found.getAggregationRule() != null);
        if (role.isEmpty()) {
            return Result.done();
        }
        List<PolicyRule> gathered = gathered(role.get());
        if (!gathered.equals(role.get().getRules())) {
            client.resource(new ClusterRoleBuilder()
                            .withNewMetadata()
                            .withName(key.name())
                            .endMetadata()
                            .withRules(gathered)
                            .build())
                    .fieldManager(ACCOUNT)
                    .forceConflicts()
                    .serverSideApply();
        }
        return Result.done();
    }

    /** The rules of all selected roles, selector by selector and in the order of the roles' names, each once. */
    private List<PolicyRule> gathered(ClusterRole role) {
        List<ClusterRole> others = roles.all().stream()
                .filter(other ->
                        !other.getMetadata().getName().equals(role.getMetadata().getName()))
                .sorted(Comparator.comparing(other -> other.getMetadata().getName()))
                .toList();
        return role.getAggregationRule().getClusterRoleSelectors().stream()
                .map(Selectors::of)
                .flatMap(selector -> others.stream().filter(other -> selector.matches(labels(other))))
                .flatMap(other -> other.getRules().stream())
                .distinct()
                .toList();
    }

    private static Map<String, String> labels(ClusterRole role) {
        return Objects.requireNonNullElse(role.getMetadata().getLabels(), Map.of());
    }
}

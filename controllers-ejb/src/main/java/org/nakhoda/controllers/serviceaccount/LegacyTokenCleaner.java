package org.nakhoda.controllers.serviceaccount;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Optional;
import org.nakhoda.client.informer.Informer;
import org.nakhoda.client.informer.Lister;
import org.nakhoda.client.meta.OwnerReferences;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.client.reconcile.ControllerRunner;
import org.nakhoda.client.reconcile.KeySource;
import org.nakhoda.client.reconcile.Reconciler;
import org.nakhoda.client.reconcile.Result;
import org.nakhoda.client.write.MergePatch;
import org.nakhoda.client.write.UidPreconditionDelete;
import org.nakhoda.controllers.context.ControllerContext;

/**
 * Invalidates and later deletes auto-generated service account tokens that no client has used for a year and no pod mounts. A token
 * that a user requested by creating a Secret is kept. Keys are Secrets; a timer queues them daily.
 */
public final class LegacyTokenCleaner implements Reconciler<ObjectName> {
    private static final String SYSTEM = "kube-system";
    private static final String TRACKING = "kube-apiserver-legacy-service-account-token-tracking";

    private final Lister<Secret> secrets;
    private final Lister<ServiceAccount> accounts;
    private final Lister<Pod> pods;
    private final KubernetesClient client;
    private final InstantSource clock;

    LegacyTokenCleaner(
            Lister<Secret> secrets,
            Lister<ServiceAccount> accounts,
            Lister<Pod> pods,
            KubernetesClient client,
            InstantSource clock) {
        this.secrets = secrets;
        this.accounts = accounts;
        this.pods = pods;
        this.client = client;
        this.clock = clock;
    }

    public static ControllerRunner<ObjectName> runner(ControllerContext context) {
        Informer<Secret> secrets =
                context.informers().selected(Secret.class, Map.of("type", ServiceAccountTokenController.TYPE));
        return context.runner(
                        "legacy-serviceaccount-token-cleaner",
                        new LegacyTokenCleaner(
                                secrets,
                                context.informers().of(ServiceAccount.class),
                                context.informers().of(Pod.class),
                                context.clientFor("legacy-service-account-token-cleaner"),
                                context.clock()))
                .fedBy(KeySource.of(secrets))
                .fedBy(KeySource.lookedUp(context.informers().of(ServiceAccount.class)))
                .fedBy(KeySource.lookedUp(context.informers().of(Pod.class)))
                .workers(1)
                .build();
    }

    @Override
    public Result reconcile(ObjectName key) {
        Optional<Secret> found = secrets.get(key).filter(secret -> !OwnerReferences.isTerminating(secret));
        if (found.isEmpty()) {
            return Result.done();
        }
        Secret secret = found.get();
        Instant now = clock.instant();
        LegacyTokenAge step = LegacyTokenAge.of(secret, now);
        if (step != LegacyTokenAge.KEEP && isGenerated(secret) && !isInUse(secret) && isTracked(now)) {
            if (step == LegacyTokenAge.DELETE) {
                // not if it has been used at the last moment
                UidPreconditionDelete.plain()
                        .ifStill(secret.getMetadata().getResourceVersion())
                        .of(secret, client);
                return Result.done();
            }
            MergePatch.of(secret)
                    .metadata(metadata -> metadata.putObject("labels")
                            .put(
                                    LegacyTokenAge.INVALID_SINCE,
                                    now.atOffset(ZoneOffset.UTC).toLocalDate().toString()))
                    .send(client);
        }
        return Result.done();
    }

    private boolean isGenerated(Secret secret) {
        return ServiceAccountTokenController.account(secret, accounts)
                .filter(account -> account.getSecrets().stream()
                        .anyMatch(reference -> secret.getMetadata().getName().equals(reference.getName())))
                .isPresent();
    }

    private boolean isInUse(Secret secret) {
        return pods.inNamespace(secret.getMetadata().getNamespace()).stream()
                .map(pod -> client.getKubernetesSerialization().convertValue(pod.getSpec(), Map.class))
                .anyMatch(spec -> SecretsReferencedByPods.of(spec)
                        .contains(secret.getMetadata().getName()));
    }

    private boolean isTracked(Instant now) {
        ConfigMap tracking =
                client.configMaps().inNamespace(SYSTEM).withName(TRACKING).get();
        return tracking != null
                && tracking.getData() != null
                && LegacyTokenAge.isTracked(tracking.getData().get("since"), now);
    }
}

package org.nakhoda.node.image;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.Optional;
import org.nakhoda.node.objects.ReferencedObjects;
import org.nakhoda.node.runtime.PodIdentity;

/** Reads pods' service accounts from the API. */
public record ApiServiceAccountReader(KubernetesClient client, ReferencedObjects objects)
        implements CredentialProviders.Accounts {
    private static final Duration LIFETIME = Duration.ofHours(1);

    @Override
    public Optional<ServiceAccount> of(Pod pod) {
        return Optional.ofNullable(pod.getSpec().getServiceAccountName())
                .filter(name -> !name.isEmpty())
                .map(name -> client.serviceAccounts()
                        .inNamespace(pod.getMetadata().getNamespace())
                        .withName(name)
                        .get());
    }

    @Override
    public String token(Pod pod, String audience) {
        return objects.token(
                PodIdentity.of(pod), pod.getSpec().getServiceAccountName(), audience, LIFETIME.toSeconds());
    }
}

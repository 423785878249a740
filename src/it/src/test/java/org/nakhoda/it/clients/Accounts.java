package org.nakhoda.it.clients;

import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.authentication.TokenRequest;
import io.fabric8.kubernetes.api.model.authentication.TokenRequestBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A new namespace and tokens for it; closing deletes the namespace.
 *
 * @param editors tokens that may write ConfigMaps, of up to 5 KB: the longest are larger than HTTP/2's table of headers
 * @param stranger a valid token that may not
 */
record Accounts(KubernetesClient administrator, String namespace, List<String> editors, String stranger)
        implements AutoCloseable {
    private static final int TOKENS = 16;

    static Accounts create(KubernetesClient administrator) {
        String namespace = administrator
                .resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withGenerateName("clients-")
                        .endMetadata()
                        .build())
                .create()
                .getMetadata()
                .getName();
        administrator
                .resourceList("""
                apiVersion: v1
                kind: List
                items:
                - {apiVersion: v1, kind: ServiceAccount, metadata: {name: editor}}
                - {apiVersion: v1, kind: ServiceAccount, metadata: {name: stranger}}
                - apiVersion: rbac.authorization.k8s.io/v1
                  kind: Role
                  metadata: {name: editor}
                  rules: [{apiGroups: [""], resources: [configmaps], verbs: [create, get, update, delete]}]
                - apiVersion: rbac.authorization.k8s.io/v1
                  kind: RoleBinding
                  metadata: {name: editor}
                  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: editor}
                  subjects: [{kind: ServiceAccount, name: editor, namespace: %s}]
                """.formatted(namespace))
                .inNamespace(namespace)
                .create();
        var accounts = administrator.serviceAccounts().inNamespace(namespace);
        TokenRequest plain = accounts.withName("stranger").tokenRequest(request(List.of()));
        List<String> editors = new ArrayList<>();
        for (int i = 0; i < TOKENS; i++) {
            List<String> audiences = new ArrayList<>(plain.getSpec().getAudiences());
            audiences.add("a".repeat(1 + i * i * i));
            editors.add(accounts.withName("editor")
                    .tokenRequest(request(audiences))
                    .getStatus()
                    .getToken());
        }
        return new Accounts(administrator, namespace, editors, plain.getStatus().getToken());
    }

    private static TokenRequest request(List<String> audiences) {
        return new TokenRequestBuilder()
                .withNewSpec()
                .withAudiences(audiences)
                .withExpirationSeconds(Duration.ofDays(1).toSeconds())
                .endSpec()
                .build();
    }

    @Override
    public void close() {
        administrator.namespaces().withName(namespace).delete();
    }
}

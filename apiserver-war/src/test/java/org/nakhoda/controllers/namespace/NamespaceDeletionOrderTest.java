package org.nakhoda.controllers.namespace;

import static org.nakhoda.apiserver.testing.TestControllerManager.eventually;

import org.junit.jupiter.api.Test;
import org.nakhoda.apiserver.testing.SharedApiServer;
import org.nakhoda.apiserver.testing.TestClient;
import org.nakhoda.apiserver.testing.TestControllerManager;

/** A pod must not outlive the NetworkPolicies that isolate it (CVE-2024-7598). */
class NamespaceDeletionOrderTest {
    private static final String NAMESPACE = "/api/v1/namespaces/deletion-order";
    private static final String POLICIES = "/apis/networking.k8s.io/v1/namespaces/deletion-order/networkpolicies";
    private static final String API_SERVICES = "/apis/apiregistration.k8s.io/v1/apiservices";

    private final TestClient api = SharedApiServer.admin();

    @Test
    void policies_stay_until_the_pods_are_gone_even_while_an_aggregated_api_is_down() {
        api.post("/api/v1/namespaces", "{metadata: {name: deletion-order}}").expect(201);
        api.post(POLICIES, "{metadata: {name: closed}, spec: {podSelector: {}}}")
                .expect(201);
        api.post(
                        API_SERVICES,
                        "{metadata: {name: v1.down.example.com}, spec: {group: down.example.com, version: v1,"
                                + " groupPriorityMinimum: 100, versionPriority: 1, insecureSkipTLSVerify: true, service: {namespace: deletion-order, name: absent}}}")
                .expect(201);
        try (TestControllerManager controllers = new TestControllerManager()) {
            eventually(
                    "the account",
                    () -> api.get(NAMESPACE + "/serviceaccounts/default").status() == 200);
            eventually("the outage", () -> api.get("/apis/down.example.com/v1").status() == 503);
            api.post(
                            NAMESPACE + "/pods",
                            "{metadata: {name: p, finalizers: [example.com/held]}, spec: {containers: [{name: c, image: i}]}}")
                    .expect(201);

            api.delete(NAMESPACE).expect(200);

            eventually(
                    "an attempt to delete the content",
                    () -> api.get(NAMESPACE).expect(200).toString().contains("DiscoveryFailed"));
            api.get(POLICIES + "/closed").expect(200);

            api.merge(NAMESPACE + "/pods/p", "{metadata: {finalizers: null}}").expect(200);
            eventually(
                    "the policy's deletion", () -> api.get(POLICIES + "/closed").status() == 404);
        } finally {
            api.delete(API_SERVICES + "/v1.down.example.com").expect(200);
        }
    }
}

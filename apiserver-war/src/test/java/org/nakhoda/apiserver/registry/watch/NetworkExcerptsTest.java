package org.nakhoda.apiserver.registry.watch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.nakhoda.api.json.Yaml;
import org.nakhoda.apiserver.security.authn.UserInfo;
import org.nakhoda.apiserver.testing.SharedApiServer;
import org.nakhoda.apiserver.testing.TestClient;
import org.nakhoda.apiserver.testing.WatchReader;

/** What nodes are sent of the objects that all of them watch. */
class NetworkExcerptsTest {
    private final TestClient admin = SharedApiServer.admin();
    private final String name = SharedApiServer.namespace();
    private final TestClient node = SharedApiServer.client(new UserInfo(
            "system:node:other", "", Set.of(UserInfo.GROUP_NODES, UserInfo.GROUP_AUTHENTICATED), Map.of()));

    @Test
    void every_watcher_sees_a_nodes_readiness_and_none_its_heartbeats() throws InterruptedException {
        String status =
                "{status: {conditions: [{type: Ready, status: '%s', lastHeartbeatTime: '2026-01-01T00:00:0%dZ'}]}}";
        String path = "/api/v1/nodes/" + name;
        admin.post(
                        "/api/v1/nodes",
                        "{metadata: {name: %1$s, labels: {test: %1$s}}, spec: {podCIDR: 10.9.0.0/24}}".formatted(name))
                .expect(201);
        admin.merge(path + "/status", status.formatted("True", 1)).expect(200);
        String nodes = "/api/v1/nodes?excerpt=network&labelSelector=test%3D" + name;
        TestClient.Answer list = node.get(nodes);
        assertThat(list.expect(200).at("/items/0/spec/podCIDR").asString()).isEqualTo("10.9.0.0/24");
        assertThat(list.text()).doesNotContain("managedFields", "lastHeartbeatTime");

        // more than are woken at once
        List<WatchReader> watches = Stream.generate(
                        () -> new WatchReader(node.watch(nodes + "&watch=1&resourceVersion=" + list.revision())))
                .limit(60)
                .toList();
        try {
            admin.merge(path + "/status", status.formatted("True", 2)).expect(200);
            admin.merge(path + "/status", status.formatted("False", 3)).expect(200);
            // a label that the excerpt does not show
            admin.merge(path, "{metadata: {labels: {test: null}}}").expect(200);
            for (WatchReader watch : watches) {
                assertThat(watch.next().at("/object/status/conditions"))
                        .isEqualTo(Yaml.parse("[{type: Ready, status: 'False'}]"));
                assertThat(watch.next().path("type").asString()).isEqualTo("DELETED");
            }
        } finally {
            watches.forEach(WatchReader::close);
            admin.delete(path).expect(200);
        }
    }

    @Test
    void a_slice_keeps_its_addresses_and_other_kinds_are_whole() {
        String slices = "/apis/discovery.k8s.io/v1/namespaces/" + name + "/endpointslices";
        admin.post(slices, """
                {metadata: {name: web}, addressType: IPv4, endpoints:
                  [{addresses: [10.9.0.5], hostname: a, nodeName: n1, targetRef: {kind: Pod, name: a}}]}""").expect(201);

        assertThat(node.get(slices + "?excerpt=network")
                        .expect(200)
                        .at("/items/0/endpoints/0")
                        .propertyNames())
                .contains("addresses", "hostname", "nodeName")
                .doesNotContain("targetRef");
        assertThat(node.get(slices).text()).contains("targetRef");
        assertThat(node.get("/api/v1/namespaces?excerpt=network").text()).contains("managedFields");
    }
}

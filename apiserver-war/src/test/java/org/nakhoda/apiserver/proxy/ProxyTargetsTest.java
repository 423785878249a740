package org.nakhoda.apiserver.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.apiserver.extension.client.ServiceEndpoints.Endpoint;
import org.nakhoda.apiserver.memory.MemoryStore;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.security.authn.Authenticator.Credentials;

/** Where the proxy would connect. A {@link ProxyDestination} is only a plan: nothing here opens a connection. */
class ProxyTargetsTest {
    private static final ApiRequest REQUEST =
            new ApiRequest("GET", List.of("proxy"), Map.of(), Map.of(), new byte[0], new Credentials(null, null), null);
    private static final StreamingHttpProxy RELAY = new StreamingHttpProxy(Runnable::run);

    private final MemoryStore store = new MemoryStore();

    private void pod(String namespace, String name, String address, String phase) {
        store.put(
                "",
                "pods",
                "{'metadata':{'namespace':'%s','name':'%s'},'status':{'phase':'%s','podIP':'%s','podIPs':[{'ip':'%4$s'}]}}"
                        .formatted(namespace, name, phase, address));
    }

    private void node(String address) {
        store.put(
                "",
                "nodes",
                "{'metadata':{'name':'n'},'status':{'addresses':[{'type':'InternalIP','address':'%s'}],'daemonEndpoints':{'kubeletEndpoint':{'Port':10250}}}}"
                        .formatted(address));
    }

    private void service(String spec) {
        store.put("", "services", "{'metadata':{'namespace':'own','name':'s'},'spec':" + spec + "}");
    }

    private List<Endpoint> ofService() {
        return new ServiceProxy(store, RELAY)
                .passage(REQUEST, "own", "s:80", List.of())
                .servers();
    }

    private ProxyDestination ofNode(String target) {
        return new NodeProxy(store, null, RELAY, IpAddress.parse("192.0.2.1")).passage(REQUEST, target, List.of());
    }

    private static String reference(String namespace, String name) {
        return "'targetRef':{'kind':'Pod','namespace':'%s','name':'%s'}".formatted(namespace, name);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "127.0.0.1",
                "127.8.9.10",
                "169.254.169.254",
                "0.0.0.0",
                "224.0.0.1",
                "255.255.255.255",
                "::",
                "::1",
                "fe80::1",
                "::ffff:127.0.0.1",
                "::ffff:169.254.0.1",
                "localhost",
                "name.invalid",
                "2130706433",
                "127.1",
                "0177.0.0.1",
                "[::1]",
                ""
            })
    void only_a_global_unicast_address_is_allowed(String address) {
        assertThatThrownBy(() -> ProxyAddressCheck.require(address)).hasMessageContaining("is not allowed");
    }

    @Test
    void a_loopback_address_in_a_status_is_rejected() {
        pod("own", "p", "127.0.0.1", "Running");
        node("127.0.0.1");

        assertThatThrownBy(() -> new PodProxy(store, RELAY).passage(REQUEST, "own", "p", List.of()))
                .hasMessageContaining("is not allowed");
        for (String target : List.of("n", "n:10250", "n:80")) {
            assertThatThrownBy(() -> ofNode(target)).hasMessageContaining("is not allowed");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"localhost", "192.0.2.7:10250/containerLogs/kube-system/p/c?", "a@192.0.2.7"})
    void a_node_whose_address_is_other_text_has_no_agent(String address) {
        node(address);

        assertThatThrownBy(() -> new AgentLocator(store).locate("n")).hasMessageContaining("lacks a valid InternalIP");
    }

    @Test
    void an_agent_may_have_an_ipv6_address() {
        node("2001:db8::7");

        assertThat(new AgentLocator(store).locate("n").uri("/pods")).hasToString("https://[2001:db8::7]:10250/pods");
    }

    @Test
    void the_address_of_a_completed_pod_may_be_another_pods_and_is_not_used() {
        pod("own", "p", "192.0.2.7", "Succeeded");

        assertThatThrownBy(() -> new PodProxy(store, RELAY).passage(REQUEST, "own", "p", List.of()))
                .hasMessageContaining("has completed");
    }

    @Test
    void an_external_name_is_not_followed() {
        service("{'type':'ExternalName','externalName':'192.0.2.7','ports':[{'port':80}]}");

        assertThatThrownBy(this::ofService).hasMessage("no endpoints available for service \"s\"");
    }

    @Test
    void an_endpoint_counts_only_if_it_is_a_pod_of_the_services_namespace() {
        service("{'ports':[{'port':80}]}");
        pod("own", "mine", "192.0.2.7", "Running");
        pod("own", "done", "192.0.2.8", "Failed");
        pod("other", "theirs", "192.0.2.8", "Running");
        List<String> forged = List.of(
                "'hostname':'none'",
                reference("other", "theirs"),
                reference("own", "mine"),
                reference("own", "done"),
                reference("own", "absent"));

        store.put(
                "",
                "endpoints",
                "{'metadata':{'namespace':'own','name':'s'},'subsets':[{'ports':[{'port':8080}],'addresses':["
                        + forged.stream()
                                .map(rest -> "{'ip':'192.0.2.8'," + rest + "},")
                                .collect(Collectors.joining())
                        + "{'ip':'192.0.2.7'," + reference("own", "mine") + "}]}]}");
        assertThat(ofService()).containsExactly(new Endpoint("192.0.2.7", 8080));

        store.put(
                "discovery.k8s.io",
                "endpointslices",
                "{'metadata':{'namespace':'own','name':'s','labels':{'kubernetes.io/service-name':'s'}},'addressType':'IPv4','ports':[{'port':9090}],'endpoints':["
                        + forged.stream()
                                .map(rest -> "{'addresses':['192.0.2.8']," + rest + "},")
                                .collect(Collectors.joining())
                        + "{'addresses':['192.0.2.7','192.0.2.8']," + reference("own", "mine") + "}]}");
        assertThat(ofService()).containsExactly(new Endpoint("192.0.2.7", 9090));
    }
}

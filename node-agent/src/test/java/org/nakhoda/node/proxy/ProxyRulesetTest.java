package org.nakhoda.node.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.api.net.IpPrefix;
import org.nakhoda.api.net.IpRange.Family;
import org.nakhoda.host.process.HostCommand;
import org.nakhoda.node.firewall.Protocol;

/** The rules, loaded by the real nft into network namespaces of the test's own. */
class ProxyRulesetTest {
    private final String stepwise = "nkt-a-" + ProcessHandle.current().pid();
    private final String atOnce = "nkt-b-" + ProcessHandle.current().pid();

    @BeforeEach
    void makeNamespaces() throws IOException {
        assumeTrue("root".equals(System.getProperty("user.name")), "network namespaces need root");
        HostCommand.run("ip", "netns", "add", stepwise);
        HostCommand.run("ip", "netns", "add", atOnce);
    }

    @AfterEach
    void removeNamespaces() throws IOException {
        if ("root".equals(System.getProperty("user.name"))) {
            HostCommand.run("ip", "netns", "delete", stepwise);
            HostCommand.run("ip", "netns", "delete", atOnce);
        }
    }

    @ParameterizedTest
    @EnumSource(Family.class)
    void a_table_changed_step_by_step_equals_one_that_was_made_at_once(Family family) throws IOException {
        Random random = new Random(20261101);
        ProxyNodeConfig site = family == Family.IPV4 ? ProxyNodeFixtures.IPV4 : ProxyNodeFixtures.IPV6;
        ProxyRuleset changing = new ProxyRuleset(family);
        changing.change(Map.of("node", ProxyBaseRules.of(site)));
        load(stepwise, changing.anew());
        Map<String, NftRulesOfOwner> present = new HashMap<>(Map.of("node", ProxyBaseRules.of(site)));

        for (int step = 0; step < 25; step++) {
            Map<String, NftRulesOfOwner> changes = someServices(random, site);
            present.putAll(changes);
            load(stepwise, changing.change(changes));
            load(stepwise, changing.deletion());
            ProxyRuleset made = new ProxyRuleset(family);
            made.change(present);
            load(atOnce, made.anew());

            assertThat(sorted(list(stepwise, family)))
                    .as("after step %d", step)
                    .isEqualTo(sorted(list(atOnce, family)));
        }
    }

    @Test
    void a_table_that_an_earlier_agent_left_is_taken_over_and_its_clients_stay_known() throws IOException {
        NftRulesOfOwner sticky = rules(
                1,
                Optional.of(Duration.ofMinutes(10)),
                List.of(endpoint(ProxyNodeFixtures.IPV4, 1)),
                ProxyNodeFixtures.IPV4);
        NftRulesOfOwner old = rules(
                2,
                Optional.of(Duration.ofMinutes(10)),
                List.of(endpoint(ProxyNodeFixtures.IPV4, 2)),
                ProxyNodeFixtures.IPV4);
        ProxyRuleset earlier = new ProxyRuleset(Family.IPV4);
        earlier.change(Map.of("node", ProxyBaseRules.of(ProxyNodeFixtures.IPV4), "sticky", sticky, "old", old));
        load(stepwise, earlier.anew());
        String set = sticky.containers().firstKey();
        load(stepwise, "add element ip nakhoda " + set + " { 10.244.0.77 }\n");

        ProxyRuleset next = new ProxyRuleset(Family.IPV4);
        next.change(Map.of("node", ProxyBaseRules.of(ProxyNodeFixtures.IPV4), "sticky", sticky));
        load(stepwise, next.whole(ProxyRuleset.KernelState.of(list(stepwise, Family.IPV4))));
        load(stepwise, next.deletion());

        ProxyRuleset made = new ProxyRuleset(Family.IPV4);
        made.change(Map.of("node", ProxyBaseRules.of(ProxyNodeFixtures.IPV4), "sticky", sticky));
        load(atOnce, made.anew());
        assertThat(list(stepwise, Family.IPV4)).contains("10.244.0.77");
        load(stepwise, "flush set ip nakhoda " + set + "\n");
        assertThat(sorted(list(stepwise, Family.IPV4))).isEqualTo(sorted(list(atOnce, Family.IPV4)));
    }

    @Test
    void a_change_of_one_service_says_nothing_of_the_others() {
        ProxyRuleset ruleset = new ProxyRuleset(Family.IPV4);
        Map<String, NftRulesOfOwner> services = new HashMap<>();
        IntStream.range(0, 200)
                .forEach(i -> services.put(
                        "service " + i,
                        rules(
                                i,
                                Optional.empty(),
                                List.of(endpoint(ProxyNodeFixtures.IPV4, i)),
                                ProxyNodeFixtures.IPV4)));
        ruleset.change(services);

        String change = ruleset.change(Map.of(
                "service 7",
                rules(
                        7,
                        Optional.empty(),
                        List.of(endpoint(ProxyNodeFixtures.IPV4, 7), endpoint(ProxyNodeFixtures.IPV4, 8)),
                        ProxyNodeFixtures.IPV4)));

        assertThat(change.lines().filter(line -> !line.contains("service-7")))
                .allMatch(line -> line.contains("hairpins"));
        assertThat(ruleset.change(services)).contains("service-7").doesNotContain("service-8");
        assertThat(ruleset.change(services)).isEmpty();
    }

    @Test
    void an_address_that_two_services_want_passes_on_when_the_first_lets_go() {
        ProxyRuleset ruleset = new ProxyRuleset(Family.IPV4);
        NftRulesOfOwner first = new NftRulesOfOwner.Builder()
                .element("services", "192.0.2.1 . tcp . 80", "goto first")
                .build();
        NftRulesOfOwner second = new NftRulesOfOwner.Builder()
                .element("services", "192.0.2.1 . tcp . 80", "goto second")
                .build();

        assertThat(ruleset.change(Map.of("b", second))).contains("goto second");
        assertThat(ruleset.change(Map.of("a", first))).contains("delete element", "goto first");
        assertThat(ruleset.change(Map.of("a", NftRulesOfOwner.NONE))).contains("delete element", "goto second");
        assertThat(ruleset.change(Map.of("b", NftRulesOfOwner.NONE)))
                .contains("delete element")
                .doesNotContain("add element");
    }

    private static Map<String, NftRulesOfOwner> someServices(Random random, ProxyNodeConfig site) {
        Map<String, NftRulesOfOwner> changes = new HashMap<>();
        for (int i = 0; i < 8; i++) {
            List<Endpoint> endpoints = IntStream.range(1, 6)
                    .filter(n -> random.nextBoolean())
                    .mapToObj(n -> endpoint(site, n))
                    .toList();
            Optional<Duration> affinity =
                    random.nextInt(3) == 0 ? Optional.of(Duration.ofMinutes(10)) : Optional.empty();
            switch (random.nextInt(4)) {
                case 0 -> changes.put("service " + i, NftRulesOfOwner.NONE);
                case 1 -> {
                    // stays as it is
                }
                default -> changes.put("service " + i, rules(i, affinity, endpoints, site));
            }
        }
        return changes;
    }

    private static NftRulesOfOwner rules(
            int i, Optional<Duration> affinity, List<Endpoint> endpoints, ProxyNodeConfig site) {
        boolean four = site.family() == Family.IPV4;
        ServicePort port = new ServicePort(
                "ns/service-" + i + ":http",
                Protocol.values()[i % 3],
                80,
                IpAddress.parse((four ? "10.96.1." : "fd00:96::") + (i + 1)),
                new ServicePort.ExternalAccess(
                        List.of(IpAddress.parse(four ? "198.51.100.1" : "2001:db8::1")),
                        List.of(IpAddress.parse((four ? "198.51.100." : "2001:db8::") + (i + 2))),
                        i % 4 == 0
                                ? Optional.of(List.of(IpPrefix.parse(four ? "192.0.2.0/24" : "2001:db8::/32")))
                                : Optional.empty(),
                        30000 + i,
                        i % 2 == 0),
                affinity,
                i % 5 == 0,
                endpoints);
        return ServiceRules.of(List.of(port), site);
    }

    private static Endpoint endpoint(ProxyNodeConfig site, int n) {
        String address = (site.family() == Family.IPV4 ? "10.244.0." : "fd00:244::") + n;
        return new Endpoint(IpAddress.parse(address), 8080, n % 2 == 0, true, false, Set.of(), Set.of());
    }

    private static void load(String namespace, String script) throws IOException {
        if (!script.isEmpty()) {
            HostCommand.runWithInput(script, "ip", "netns", "exec", namespace, "nft", "-f", "-");
        }
    }

    private static String list(String namespace, Family family) throws IOException {
        return HostCommand.run(
                "ip",
                "netns",
                "exec",
                namespace,
                "nft",
                "list",
                "table",
                ProxyNodeConfig.keyword(family),
                ProxyRuleset.NAME);
    }

    /** Chains and elements are listed in the order in which they came: order them, and the elements inside a line too. */
    private static List<String> sorted(String table) {
        List<String> blocks = new ArrayList<>();
        String content = table.substring(table.indexOf('{') + 1, table.lastIndexOf('}'));
        for (String block : content.split("\n\n|\n\t}\n", -1)) {
            String[] words =
                    block.contains("elements = ") ? block.split("[\\s,{}]+", -1) : new String[] {block.strip()};
            Arrays.sort(words);
            blocks.add(String.join(" ", words));
        }
        return blocks.stream().filter(b -> !b.isBlank()).sorted().toList();
    }
}

package org.nakhoda.node.firewall;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.nakhoda.host.process.HostCommand;
import org.nakhoda.node.firewall.NftTable.Chain;
import org.nakhoda.node.firewall.NftTable.Elements;

/** Tables, loaded by the real nft into a network namespace of the test's own. */
class NftTableTest {
    private static final String NAME = "inet try";

    private final String namespace = "nkf-" + ProcessHandle.current().pid();

    @BeforeEach
    void makeNamespace() throws IOException {
        assumeTrue("root".equals(System.getProperty("user.name")), "network namespaces need root");
        HostCommand.run("ip", "netns", "add", namespace);
    }

    @AfterEach
    void removeNamespace() throws IOException {
        if ("root".equals(System.getProperty("user.name"))) {
            HostCommand.run("ip", "netns", "delete", namespace);
        }
    }

    @Test
    void steps_lead_to_what_a_replacement_makes() throws IOException {
        Random random = new Random(7);
        NftTable before = NftTable.empty(NAME);
        load(before.replacement());
        for (int step = 0; step < 30; step++) {
            NftTable after = random(random);
            String changes = after.changesFrom(before);
            if (!changes.isEmpty()) {
                load(changes);
            }
            List<String> stepwise = words();
            load(after.replacement());

            assertThat(stepwise).as("after step %d", step).isEqualTo(words());
            before = after;
        }
    }

    @Test
    void equal_tables_need_no_transaction() {
        assertThat(random(new Random(3)).changesFrom(random(new Random(3)))).isEmpty();
    }

    /** Chains that lead to chains, sets and maps that come, change and go; now and then nothing at all. */
    private static NftTable random(Random random) {
        NftTable table = new NftTable(NAME, new TreeMap<>(), new TreeMap<>());
        List<Integer> some =
                IntStream.range(0, 6).filter(i -> random.nextBoolean()).boxed().toList();
        if (some.isEmpty() || random.nextInt(6) == 0) {
            return table;
        }
        TreeMap<String, String> verdicts = new TreeMap<>();
        for (int i : some) {
            table.sets().put("set" + i, Elements.set("ipv4_addr", List.of("10.0.0." + random.nextInt(3), "10.0.1.1")));
            table.chains().put("chain" + i, Chain.of(List.of("ip saddr @set" + i + " accept", "drop")));
            verdicts.put("10.1.0." + random.nextInt(4), "goto chain" + i);
        }
        table.sets().put("choice", Elements.verdicts("ipv4_addr", verdicts));
        table.chains()
                .put("entry", new Chain("type filter hook forward priority filter;", List.of("ip daddr vmap @choice")));
        return table;
    }

    private void load(String script) throws IOException {
        HostCommand.runWithInput(script, "ip", "netns", "exec", namespace, "nft", "-f", "-");
    }

    /** The table's, in an order that does not depend on how it came to be. */
    private List<String> words() throws IOException {
        String table = HostCommand.run("ip", "netns", "exec", namespace, "nft", "list", "ruleset");
        return table.replaceAll("[,{}]", " ")
                .strip()
                .lines()
                .flatMap(line -> line.contains("elements") || line.contains(" : ") || line.isBlank()
                        ? List.of(line.strip().split("\\s+")).stream()
                        : List.of(line.strip()).stream())
                .sorted()
                .toList();
    }
}

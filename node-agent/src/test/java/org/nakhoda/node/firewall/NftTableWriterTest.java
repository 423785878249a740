package org.nakhoda.node.firewall;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nakhoda.node.firewall.NftTable.Chain;
import org.nakhoda.node.firewall.NftTable.Elements;

class NftTableWriterTest {
    @ParameterizedTest
    @ValueSource(strings = {"flush ruleset", "delete table inet try", "flush table inet try"})
    void a_table_that_a_firewall_reload_removed_is_restored(String reload) throws IOException {
        try (TestNamespace namespace = new TestNamespace()) {
            NftCommand nft = namespace.nft();
            NftTableWriter store = new NftTableWriter(nft);
            store.apply(dropping("192.0.2.1"));
            assertThat(store.restore()).isFalse();

            nft.load(reload + "\n");
            assertThat(store.restore()).isTrue();
            assertThat(nft.run("list", "ruleset")).contains("192.0.2.1", "@blocked drop");
            assertThat(store.restore()).isFalse();

            // an update between the reload and the check must not hide the reload
            nft.load(reload + "\n");
            store.apply(dropping("192.0.2.2"));
            store.restore();
            assertThat(nft.run("list", "ruleset")).contains("192.0.2.2", "@blocked drop");
        }
    }

    @Test
    void a_saved_copy_of_an_older_table_is_replaced() throws IOException {
        try (TestNamespace namespace = new TestNamespace()) {
            NftCommand nft = namespace.nft();
            NftTableWriter store = new NftTableWriter(nft);
            store.apply(dropping("192.0.2.1"));
            String saved = nft.run("list", "ruleset");
            store.apply(dropping("192.0.2.2"));

            nft.load("flush ruleset\n" + saved);

            assertThat(store.restore()).isTrue();
            assertThat(nft.run("list", "ruleset")).contains("192.0.2.2").doesNotContain("192.0.2.1");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"flush ruleset", "flush table inet try"})
    void the_next_agent_restores_the_saved_table_until_it_has_its_own(String reload, @TempDir Path directory)
            throws IOException {
        try (TestNamespace namespace = new TestNamespace()) {
            NftCommand nft = namespace.nft();
            NftTableWriter store = new NftTableWriter(nft);
            store.apply(dropping("192.0.2.1"));
            store.saveTo(new SavedNftTable(nft, "inet try", directory));
            store.apply(dropping("192.0.2.2"));
            SavedNftTable next = new SavedNftTable(nft, "inet try", directory);

            next.restore();
            assertThat(nft.run("list", "ruleset")).as("the newer table stays").contains("192.0.2.2");

            nft.load(reload + "\n");
            next.restore();
            assertThat(nft.run("list", "ruleset")).contains("192.0.2.1", "@blocked drop");

            next.stopRestoring();
            nft.load(reload + "\n");
            assertThat(next.restore()).isFalse();
            assertThat(nft.run("list", "ruleset")).doesNotContain("drop");

            store.apply(NftTable.empty("inet try"));
            store.saveTo(next);
            assertThat(directory).isEmptyDirectory();
        }
    }

    private static NftTable dropping(String address) {
        NftTable table = NftTable.empty("inet try");
        table.sets().put("blocked", Elements.set("ipv4_addr", List.of(address)));
        table.chains()
                .put(
                        "entry",
                        new Chain("type filter hook forward priority filter;", List.of("ip saddr @blocked drop")));
        return table;
    }
}

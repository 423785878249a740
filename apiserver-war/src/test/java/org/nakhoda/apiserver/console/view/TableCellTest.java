package org.nakhoda.apiserver.console.view;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.nakhoda.api.builtin.BuiltinCatalogue;
import org.nakhoda.api.catalogue.Column;
import org.nakhoda.api.catalogue.ColumnFactories;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.json.Yaml;
import tools.jackson.databind.node.ObjectNode;

class TableCellTest {
    private static final Instant NOW = Instant.parse("2026-03-01T12:00:00Z");

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a | web | web-2 | Web-10 | web-10a | web-10b | <none>",
                "-3 | 2 | 10 | 10.5 | many | <unknown>",
                "45s | 119s | 2m | 9m59s | 3h | 47h | 2d1h | 2y",
                "5m | 250m | 1 | 2",
                "900Mi | 1G | 1Gi | 2Ti",
                "0/1 | 0/3 | 1/3 | 1/2 | 1/1 | 10/10",
                "0 | 5 (2h ago) | 5 (3m ago) | 12 (4d ago)",
                "10.0.0.2 | 10.0.0.10 | 10.0.1.1",
                "v1.9.3 | v1.10.0 | v99999999999999999999999"
            })
    void cells_are_ordered_as_people_read_them(String ascending) {
        List<String> texts = List.of(ascending.split(" \\| ", -1));
        List<CellOrder> places = CellOrder.of(
                texts.stream()
                        .map(text -> TableCell.fixed(ColumnFactories.node(text)))
                        .toList(),
                NOW);

        for (int i = 0; i < places.size(); i++) {
            for (int j = 0; j < places.size(); j++) {
                assertThat(Integer.signum(places.get(i).compareTo(places.get(j))))
                        .as("%s and %s", texts.get(i), texts.get(j))
                        .isEqualTo(Integer.signum(i - j));
            }
        }
    }

    @Test
    void a_cell_finds_the_second_that_its_age_counts_from_also_in_the_future() {
        Random random = new Random(1);
        for (int i = 0; i < 2000; i++) {
            Instant created = NOW.minusSeconds(random.nextLong(1L << random.nextInt(1, 31)) * (i % 5 == 0 ? -1 : 1));
            ObjectNode object = Json.object();
            object.putObject("metadata").put("creationTimestamp", created.toString());

            assertThat(TableCell.of(ColumnFactories.AGE, object, NOW).since()).isEqualTo(created);
        }
    }

    @Test
    void cells_that_were_made_once_show_later_what_their_columns_would() {
        ObjectNode pod = (ObjectNode) Yaml.parse("""
                {metadata: {name: 5m, creationTimestamp: '2026-02-20T01:02:03Z'}, spec: {containers: [{}]}, status: {containerStatuses:
                  [{restartCount: 4, lastState: {terminated: {finishedAt: '2026-03-01T11:58:30.25Z'}}}]}}""");
        for (Column column : BuiltinCatalogue.instance()
                .storage(WellKnownKinds.PODS)
                .orElseThrow()
                .columns()) {
            TableCell cell = TableCell.of(column, pod, NOW);
            for (long seconds : new long[] {0, 29, 30, 31, 4000, 400_000}) {
                Instant later = NOW.plusSeconds(seconds);
                assertThat(cell.at(later)).isEqualTo(column.cell().of(pod, later));
            }
        }
    }
}

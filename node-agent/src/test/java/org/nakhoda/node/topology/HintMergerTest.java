package org.nakhoda.node.topology;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nakhoda.config.settings.CpuMemoryTopologySettings.TopologyPolicy;

class HintMergerTest {
    /** Resources are parted by {@code &}, their hints by spaces; a star marks a preferred one, and {@code -} stands for none. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0* 1* 0-1 & 1* 0-1      | 1   | 1       | 1
            0* 1* 0-1 & 0* 1* 0-1   | 0   | 0       | 0
            0* 0-1 & 1* 0-1         | 0   | refused | refused
            0-1* & 0-1*             | 0-1 | 0-1     | refused
            0-1* & 0* 0-1           | 0-1 | refused | refused
            0-1 1-2 0-2             | 0-1 | refused | refused
            1* 0-1 & -              | 1   | refused | refused
            0* & 1*                 | ''  | refused | refused
            """)
    void each_policy_asks_more_than_the_one_before(String text, String bestEffort, String restricted, String single) {
        List<List<TopologyHint>> hints = Stream.of(text.split(" & "))
                .map(resource -> Stream.of(resource.split(" "))
                        .filter(hint -> !hint.equals("-"))
                        .map(hint -> new TopologyHint(CpuSetList.parse(hint.replace("*", "")), hint.endsWith("*")))
                        .toList())
                .toList();

        assertThat(Stream.of(TopologyPolicy.values()).map(policy -> HintMerger.choose(policy, Set.of(0, 1, 2), hints)
                        .map(CpuSetList::text)
                        .orElse("refused")))
                .containsExactly("", bestEffort, restricted, single);
    }
}

package org.nakhoda.node.cpu;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nakhoda.config.settings.CpuMemoryTopologySettings.CpuOption;
import org.nakhoda.node.topology.CpuSetList;
import org.nakhoda.node.topology.InsufficientResourcesException;
import org.nakhoda.node.topology.TopologyFixtures;

class CpuSelectorTest {
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            a whole core               |                                  | 0-15         | 2  | '' | 0,8
            the half of a core         |                                  | 0-8,10-15    | 1  | '' | 1
            a core and a half          |                                  | 0-8,10-15    | 3  | '' | 0-1,8
            the fuller socket          |                                  | 0-6,8-14     | 2  | '' | 4,12
            the socket that has enough |                                  | 0-4,8-12     | 4  | '' | 0-1,8-9
            a whole socket             |                                  | 1-15         | 9  | '' | 4-8,12-15
            near                       |                                  | 1-15         | 2  | 1  | 4,12
            near as far as it goes     |                                  | 0-4,8-12     | 4  | 1  | 0,4,8,12
            two halves                 |                                  | 0-1          | 2  | '' | 0-1
            too many                   |                                  | 0-1          | 3  | '' | UnexpectedAdmissionError
            no halves                  | FULL_PCPUS_ONLY                  | 0-1          | 2  | '' | SMTAlignmentError
            no odd count               | FULL_PCPUS_ONLY                  | 0-15         | 3  | '' | SMTAlignmentError
            a core elsewhere           | FULL_PCPUS_ONLY                  | 0-1,4-7,12   | 2  | '' | 4,12
            evenly                     | DISTRIBUTE_CPUS_ACROSS_NUMA      | 0-15         | 10 | '' | 0-2,4-6,8-9,12-13
            one node if it will do     | DISTRIBUTE_CPUS_ACROSS_NUMA      | 0-15         | 6  | '' | 0-2,8-10
            unevenly if it must        | DISTRIBUTE_CPUS_ACROSS_NUMA      | 0-4,8-12     | 10 | '' | 0-4,8-12
            across caches              |                                  | 1-3,9-11     | 4  | '' | 1-2,9-10
            within a cache             | PREFER_ALIGN_CPUS_BY_UNCORECACHE | 1-3,9-11     | 4  | '' | 2-3,10-11
            """)
    void of_two_sockets(String story, CpuOption option, String free, int count, String near, String taken) {
        CpuSelector choice = new CpuSelector(TopologyFixtures.TWO_SOCKETS, option == null ? Set.of() : Set.of(option));
        String outcome;
        try {
            outcome = CpuSetList.text(choice.take(count, CpuSetList.parse(free), Set.of(), CpuSetList.parse(near)));
        } catch (InsufficientResourcesException e) {
            outcome = e.reason();
        }
        assertThat(outcome).isEqualTo(taken);
    }
}

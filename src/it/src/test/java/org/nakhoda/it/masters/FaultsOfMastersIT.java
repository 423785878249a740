package org.nakhoda.it.masters;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestMethodOrder;
import org.nakhoda.it.cluster.Eventually;
import org.nakhoda.it.masters.fault.Faults;
import org.nakhoda.it.masters.topology.MasterNode;
import org.nakhoda.it.masters.topology.MastersCluster;

/**
 * Three masters under load, to which one thing after the other happens. {@code src/it/run-faults} does the same with all
 * faults, for as long as one likes, and under full load while masters come back. At last, in the long round, two masters are
 * lost for good.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class FaultsOfMastersIT extends MastersUnderFaults {
    @Override
    MastersCluster masters() {
        return MastersCluster.start(3);
    }

    @Test
    @Order(0)
    void a_follower_tells_what_only_the_leader_knows_of_a_pod() {
        MasterNode follower = cluster().follower();
        Eventually.eventually(() ->
                cluster().kubectl(follower, "run", "nowhere", "--image=none").orFail());

        Eventually.eventually(() -> {
            assertThat(follower.nakhoda(List.of("why", "nowhere")).orFail()).contains("no nodes available");
        });
        cluster().kubectl(follower, "delete", "pod", "nowhere").orFail();
    }

    @TestFactory
    @Order(1)
    List<DynamicTest> all_promises_are_kept_while_there_is() {
        return rounds(Faults.few());
    }

    @TestFactory
    @Order(2)
    @Tag("long")
    List<DynamicTest> and_while_there_is() {
        return rounds(Faults.more());
    }

    @Test
    @Order(3)
    @Tag("long")
    void the_last_master_goes_on_with_what_was_acknowledged_and_others_join_it() {
        new QuorumLoss(cluster()).run();
    }
}

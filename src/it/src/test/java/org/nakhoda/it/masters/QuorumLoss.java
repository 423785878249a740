package org.nakhoda.it.masters;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.nakhoda.api.json.Json;
import org.nakhoda.it.masters.topology.MasterNode;
import org.nakhoda.it.masters.topology.MastersCluster;

/** Two of three masters are gone for good, and an administrator lets the last one go on. */
final class QuorumLoss {
    private static final String MAPS = "/api/v1/namespaces/default/configmaps";

    private final MastersCluster cluster;

    /** @param cluster with two masters left when this is over */
    QuorumLoss(MastersCluster cluster) {
        this.cluster = cluster;
    }

    private String write(MasterNode at, String name) {
        return cluster.kubectl(at, "create", "configmap", name, "-o", "json").orFail();
    }

    private static long revision(String json) {
        return Json.parse(json).at("/metadata/resourceVersion").asLong();
    }

    void run() {
        // given three masters, of which the leader and another one are lost with all that they have
        MasterNode lost = cluster.leader();
        long before = revision(write(lost, "before"));
        MasterNode last = cluster.others(lost).get(0);
        cluster.others(last).forEach(cluster::wipe);
        assertThat(cluster.kubectl(last, "create", "configmap", "nobody-leads", "--request-timeout=5s")
                        .exit())
                .isNotZero();

        // when the last one is told to go on
        List<String> alone = List.of("masters", "alone", "--yes");
        assertThat(last.nakhoda(alone).all()).contains("nakhoda down");
        last.nakhoda(List.of("down")).orFail();
        last.nakhoda(alone).orFail();
        last.up().orFail();

        // then it has what was acknowledged, and gives no revision again that a client may have seen
        assertThat(revision(cluster.kubectl(last, "get", "configmap", "before", "-o", "json")
                        .orFail()))
                .isEqualTo(before);
        long after = revision(write(last, "after"));
        assertThat(after).isGreaterThan(before + 1_000_000);
        assertThat(cluster.kubectl(last, "get", "--raw", MAPS + "?watch=true&resourceVersion=" + before)
                        .all())
                .contains("Expired");

        // and is as good a beginning as any
        cluster.join(lost);
        assertThat(cluster.votes(last, lost)).isTrue();
        last.nakhoda(List.of("down")).orFail();
        last.up().orFail();
        assertThat(revision(cluster.kubectl(last, "get", "--raw", MAPS).orFail()))
                .isBetween(after, after + 10_000);
    }
}

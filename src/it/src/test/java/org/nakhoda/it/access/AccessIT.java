package org.nakhoda.it.access;

import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.nakhoda.it.access.AccessChecks.Check;
import org.nakhoda.it.cluster.ControlPlaneCluster;

/** The access checks on one master without machines. The node's certificate is obtained with the join token. */
class AccessIT extends AccessTests {
    private AccessChecks checks;

    @BeforeAll
    void setUp() throws Exception {
        ControlPlaneCluster cluster = ControlPlaneCluster.shared();
        checks = AccessChecks.setUp(new Topology(
                cluster.kubeconfig(),
                List.of(cluster.server().toString()),
                ControlPlaneCluster.sharedExtensions(),
                cluster.nakhoda(List.of("token", "--worker")).orFail(),
                "worker-a",
                "worker-b",
                null));
    }

    @AfterAll
    void tearDown() {
        if (checks != null) {
            checks.close();
        }
    }

    @Override
    List<String> run(Check check) {
        return checks.run(check);
    }
}

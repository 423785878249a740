package org.nakhoda.it.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.nakhoda.it.cluster.ControlPlaneCluster;

/** Some thousand requests, and what Kubernetes' own API server answered to them. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ComparisonIT {
    @Test
    @Order(1)
    void this_api_server_answers_as_kubernetes_does() throws Exception {
        Recording kubernetes = Recording.stored();
        Report report = new Report(KnownDifferences.none());

        try (LiveServer ours = new LiveServer(ControlPlaneCluster.quiet().kubeconfig())) {
            new Round(ours, kubernetes, kubernetes::knows, report).run((question, answer) -> {});
        }

        // in one line, for the summaries of test runs keep only the first
        assertThat(String.join(" | ", report.lines()))
                .as("answers that were the same once, and are no more")
                .isEqualTo("");
        assertThat(report.asked()).as("questions").isEqualTo(kubernetes.size());
    }

    @Test
    @Order(2)
    void no_request_is_allowed_that_kubernetes_denies() {
        AccessRecording kubernetes = AccessRecording.stored();
        Report report = new Report(KnownDifferences.stated());
        Path kubeconfig = ControlPlaneCluster.quiet().kubeconfig();

        try (LiveServer server = new LiveServer(kubeconfig);
                Tenants ours = Tenants.at(server, kubeconfig)) {
            new AccessRound(ours, kubernetes, kubernetes::knows, report).run((question, codes) -> {});
        }

        assertThat(String.join(" | ", report.lines()))
                .as("differences without a reason in reasons.yaml")
                .isEqualTo("");
        assertThat(report.asked()).as("requests").isEqualTo(kubernetes.size() * Tenants.CALLERS.size());
    }
}

package org.nakhoda.controllers.autoscaling;

import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricStatus;
import java.util.List;
import java.util.Optional;

/**
 * What all metrics of an autoscaler say together.
 *
 * @param replicas the most that any of them asks for; empty if they allow no decision
 * @param metric the one that asks for it
 * @param active whether and why scaling works
 * @param fault what is wrong with the metrics; empty if nothing is
 */
record CombinedReplicaRecommendation(
        Optional<Integer> replicas,
        String metric,
        List<MetricStatus> statuses,
        AutoscalerCondition active,
        String fault) {
    /**
     * A metric that says nothing might ask for more than the others: these may add pods then, but remove none.
     *
     * @param present the present number of replicas
     */
    static CombinedReplicaRecommendation of(List<MetricReplicaProposal> proposals, int present) {
        List<MetricStatus> statuses =
                proposals.stream().map(MetricReplicaProposal::status).toList();
        List<MetricFailureReason> failures = proposals.stream()
                .flatMap(proposal -> proposal.failure().stream())
                .toList();
        Optional<MetricFailureReason> failure = failures.stream().findFirst();
        String fault = failure.map(first -> "invalid metrics (" + failures.size() + " invalid out of "
                        + proposals.size() + "), first error is: " + first.summary())
                .orElse("");
        Optional<MetricReplicaProposal> highest = proposals.stream()
                .filter(proposal -> proposal.failure().isEmpty())
                // of equals the first
                .reduce((one, other) -> other.replicas() > one.replicas() ? other : one)
                .filter(proposal -> failure.isEmpty() || proposal.replicas() >= present);
        if (highest.isEmpty()) {
            return new CombinedReplicaRecommendation(
                    Optional.empty(),
                    "",
                    statuses,
                    failure.map(MetricFailureReason::remark)
                            .orElse(AutoscalerCondition.active(
                                    false, "InvalidMetricSourceType", "no metrics are specified")),
                    fault);
        }
        String metric = highest.get().metric();
        return new CombinedReplicaRecommendation(
                Optional.of(highest.get().replicas()),
                metric,
                statuses,
                AutoscalerCondition.active(
                        true,
                        "ValidMetricFound",
                        "the HPA was able to successfully calculate a replica count from " + metric),
                fault);
    }
}

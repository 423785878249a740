package org.nakhoda.controllers.autoscaling;

import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricSpec;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricStatus;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricStatusBuilder;
import java.util.Optional;

/**
 * What one metric says about the size of a workload.
 *
 * @param metric its name, for people
 * @param status what the autoscaler's status is to say of it
 * @param failure why it says nothing; the rest means nothing then
 */
record MetricReplicaProposal(int replicas, String metric, MetricStatus status, Optional<MetricFailureReason> failure) {
    /** The status keeps the place of a metric that says nothing, for readers find metrics by their place. */
    static MetricReplicaProposal none(MetricSpec spec, String why) {
        return new MetricReplicaProposal(
                0, "", new MetricStatusBuilder().withType("").build(), Optional.of(MetricFailureReason.of(spec, why)));
    }
}

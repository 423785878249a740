/**
 * HorizontalPodAutoscalers: how many replicas a workload is to have for what its pods use. Each metric's {@code MetricReading}
 * becomes a {@code MetricReplicaProposal}, all of them one {@code CombinedReplicaRecommendation}, and that a {@code ScalingPlan}. Only {@code MetricsClient} and
 * the controller do I/O.
 */
package org.nakhoda.controllers.autoscaling;

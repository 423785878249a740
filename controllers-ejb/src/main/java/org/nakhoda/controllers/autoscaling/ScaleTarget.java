package org.nakhoda.controllers.autoscaling;

import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.util.List;

/**
 * What is scaled, as it is now.
 *
 * @param pods those that its selector selects
 * @param wanted the replicas that it is to have
 * @param present the replicas that it says it has
 */
record ScaleTarget(List<Pod> pods, int wanted, int present, Tolerance tolerance, Instant now) {}

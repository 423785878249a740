package org.nakhoda.node.registration;

import io.fabric8.kubernetes.api.model.NodeCondition;
import java.util.List;
import java.util.Set;

/**
 * How the machine is, beside what its runtime says.
 *
 * @param pressures those that hold
 * @param problems further conditions, without their times
 */
public record Health(Set<PressureKind> pressures, List<NodeCondition> problems, boolean shuttingDown) {
    public static final Health WELL = new Health(Set.of(), List.of(), false);
}

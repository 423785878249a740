package org.nakhoda.apiserver.admission;

import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.pod.TerminatedContainerStatusRule;
import org.nakhoda.apiserver.security.authz.NodeIdentity;
import tools.jackson.databind.node.ArrayNode;

/**
 * Keeps a finished container terminated when its node reports it as waiting or running, and lets the rest of that status through.
 *
 * <p>This happens when init containers run again in a new sandbox, as after a reboot. The kubelet withholds such a status; our agents
 * send it. Rejecting it would leave the pod's readiness stale and could block its deletion. All other callers are rejected by validation.
 */
public final class KeepTerminatedContainers implements AdmissionPlugin {
    private static final GroupResource PODS = GroupResource.core("pods");

    @Override
    public String name() {
        return "KeepTerminatedContainers";
    }

    @Override
    public boolean handles(AdmissionRequest request) {
        return request.operation() == Operation.UPDATE
                && request.subresource().equals("status")
                && request.type().resource().equals(PODS)
                && NodeIdentity.of(request.user()).isPresent();
    }

    @Override
    public void mutate(AdmissionRequest request) {
        for (TerminatedContainerStatusRule.Reversal reversal :
                TerminatedContainerStatusRule.reversals(request.object(), request.old())) {
            ArrayNode statuses = (ArrayNode) request.object().path("status").path(reversal.list());
            statuses.set(reversal.index(), reversal.terminated().deepCopy());
        }
    }
}

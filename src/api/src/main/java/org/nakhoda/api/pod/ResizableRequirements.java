package org.nakhoda.api.pod;

import java.util.Optional;
import org.nakhoda.api.quantity.ResourceList;

/**
 * Requirements that may change while the pod runs. Until the node has followed, the most of what is wanted, promised and in
 * force counts; what the node has refused for good does not.
 *
 * @param wanted by the specification
 * @param applied what is in force on the node; empty until the node has said so
 * @param allocated the requests that the node has promised
 */
public record ResizableRequirements(Requirements wanted, Optional<Requirements> applied, ResourceList allocated) {
    /** Requirements that stay as the specification has them. */
    public static ResizableRequirements fixed(Requirements wanted) {
        return new ResizableRequirements(wanted, Optional.empty(), ResourceList.EMPTY);
    }

    ResourceList requests(boolean refused) {
        if (applied.isEmpty()) {
            return wanted.requests();
        }
        ResourceList held = applied.get().requests().max(allocated);
        return refused ? held : held.max(wanted.requests());
    }

    ResourceList limits(boolean refused) {
        if (applied.isEmpty()) {
            return wanted.limits();
        }
        ResourceList held = applied.get().limits();
        return refused ? held : held.max(wanted.limits());
    }
}

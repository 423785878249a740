package org.nakhoda.controllers.volume;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import org.nakhoda.client.event.EventRecorder;

/** What a claim needs next. */
sealed interface ClaimBindingStep {
    /** Tie the claim and this volume to each other, where they are not yet. */
    record Bind(PersistentVolume volume) implements ClaimBindingStep {}

    /** Its volume is gone or another claim's, and it gets no other one. */
    record MarkLost(String reason, String message) implements ClaimBindingStep {}

    /** It named no class and is of the default one from now on. */
    record AssignDefaultClass(String name) implements ClaimBindingStep {}

    /** A volume that is made here, for this claim alone. */
    record Provision(PersistentVolume volume) implements ClaimBindingStep {}

    /** The node that was chosen for it is gone: the scheduler chooses anew. */
    record Unselect() implements ClaimBindingStep {}

    /** Tell a provisioner outside of this process that it is its turn. */
    record RequestExternalProvisioning(String provisioner) implements ClaimBindingStep {}

    /** Only a change elsewhere can help. */
    record Wait(EventRecorder.Type type, String reason, String message) implements ClaimBindingStep {
        static Wait calmly(String reason, String message) {
            return new Wait(EventRecorder.Type.NORMAL, reason, message);
        }

        static Wait inVain(String reason, String message) {
            return new Wait(EventRecorder.Type.WARNING, reason, message);
        }
    }
}

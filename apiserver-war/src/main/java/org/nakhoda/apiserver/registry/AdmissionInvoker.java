package org.nakhoda.apiserver.registry;

import org.nakhoda.apiserver.admission.AdmissionPlugin.AdmissionRequest;

/** Invokes admission for a write: the chain itself, unless the write goes through a subresource with its own kind. */
interface AdmissionInvoker {
    /** Nobody is asked: the write is the server's own, or what stands behind it was asked about already. */
    AdmissionInvoker NONE = new AdmissionInvoker() {
        @Override
        public void mutate(AdmissionRequest write) {}

        @Override
        public void validate(AdmissionRequest write) {}
    };

    void mutate(AdmissionRequest write);

    void validate(AdmissionRequest write);
}

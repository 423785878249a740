package org.nakhoda.apiserver.registry.allocation;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.apiserver.admission.AdmissionPlugin.AdmissionRequest;
import org.nakhoda.apiserver.admission.AdmissionPlugin.Operation;
import org.nakhoda.apiserver.admission.AllocatingWriteHook;
import org.nakhoda.config.settings.Settings.PortRange;
import tools.jackson.databind.node.ObjectNode;

/**
 * Gives services their cluster addresses and node ports, and refuses what is taken or outside the cluster's ranges. Which
 * families a service has was decided by {@link ServiceIpFamilies}.
 */
final class ServiceAllocationHook implements AllocatingWriteHook {
    private static final List<String> OF_ADDRESSES = List.of("clusterIP", "clusterIPs", "ipFamilies", "ipFamilyPolicy");

    private final PortRange ports;
    private final ServiceAllocationTable ledger;

    ServiceAllocationHook(ServiceAllocationTable ledger, PortRange ports) {
        this.ledger = ledger;
        this.ports = ports;
    }

    @Override
    public boolean handles(AdmissionRequest request) {
        return request.type().resource().equals(ServiceAllocationTable.SERVICES)
                && request.subresource().isEmpty()
                && (request.operation() == Operation.CREATE || request.operation() == Operation.UPDATE);
    }

    @Override
    public Reservation reserve(AdmissionRequest request) {
        Attempt attempt = new Attempt(request);
        boolean done = false;
        try {
            attempt.fill();
            done = true;
        } finally {
            // a trial keeps nothing from others while it is answered
            if (!done || request.dryRun()) {
                ledger.giveBack(attempt.reserved);
                attempt.reserved.clear();
            }
        }
        return attempt;
    }

    /** One write. */
    private final class Attempt implements Reservation {
        private final ObjectNode service;
        private final String namespace;
        private final AllocatedValues before;
        private final Set<Object> reserved = new HashSet<>();

        Attempt(AdmissionRequest request) {
            this.service = request.object();
            this.namespace = request.namespace();
            this.before = request.old() == null ? AllocatedValues.NONE : AllocatedValues.of(request.old());
        }

        private String name() {
            return service.path("metadata").path("name").asString("");
        }

        void fill() {
            ObjectNode spec = service.withObject("/spec");
            String type = spec.path("type").asString("ClusterIP");
            FieldErrors errors = new FieldErrors();
            String who = namespace + "/" + name();
            if (type.equals("ExternalName")) {
                spec.remove(OF_ADDRESSES);
            } else {
                new ClusterIpAllocator(ledger, reserved, errors).fill(spec, before.addresses(), who);
            }
            if (type.equals("NodePort") || type.equals("LoadBalancer")) {
                new NodePortAllocator(ports, ledger, reserved, errors, who).fill(spec, type, before.ports());
            } else {
                NodePortAllocator.drop(spec);
            }
            if (!errors.isEmpty()) {
                throw ApiException.invalid("", "Service", name(), errors.causes());
            }
        }

        @Override
        public void committed() {
            ledger.settle(
                    new ResourceKey(ServiceAllocationTable.SERVICES, namespace, name()),
                    AllocatedValues.of(service),
                    reserved);
        }

        @Override
        public void released() {
            ledger.giveBack(reserved);
        }
    }
}

package org.nakhoda.apiserver.registry.allocation;

import java.util.Set;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.apiserver.admission.AdmissionPlugin.AdmissionRequest;
import org.nakhoda.apiserver.admission.AdmissionPlugin.Operation;
import org.nakhoda.apiserver.admission.AllocatingWriteHook;

/** Reserves the address of an IPAddress that a user creates, unless a Service has it. */
final class IpAddressReservationHook implements AllocatingWriteHook {
    private final ServiceAllocationTable ledger;

    IpAddressReservationHook(ServiceAllocationTable ledger) {
        this.ledger = ledger;
    }

    @Override
    public boolean handles(AdmissionRequest request) {
        return request.type().resource().equals(ServiceAllocationTable.ADDRESSES)
                && request.operation() == Operation.CREATE
                && !IpAddressObjectContent.isMirror(request.object());
    }

    @Override
    public Reservation reserve(AdmissionRequest request) {
        String address = request.name();
        if (request.dryRun() ? ledger.isTaken(address) : ledger.take(address) == ServiceAllocationTable.Taken.YES) {
            throw ApiException.alreadyExists(ServiceAllocationTable.ADDRESSES, address);
        }
        if (request.dryRun()) {
            return Reservation.NONE;
        }
        Set<String> reserved = Set.of(address);
        return new Reservation() {
            @Override
            public void committed() {
                ledger.settle(
                        new ResourceKey(ServiceAllocationTable.ADDRESSES, "", address),
                        AllocatedValues.ofAddress(address),
                        reserved);
            }

            @Override
            public void released() {
                ledger.giveBack(reserved);
            }
        };
    }
}

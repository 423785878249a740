package org.nakhoda.node.dra;

import java.util.List;

/**
 * A pod's use of a ResourceClaim. It is written down before a driver is asked, so that the driver hears of the end whatever happens between.
 *
 * @param alias the claim's name within the pod
 * @param uid the claim's
 * @param preparedIn the boot of the machine in which all drivers have prepared it; empty before, and once they are asked to undo that
 */
public record ClaimPreparationRecord(
        String alias,
        String namespace,
        String name,
        String uid,
        List<String> drivers,
        List<Prepared> devices,
        String preparedIn) {
    /**
     * @param requests those of the claim that it serves; none for all
     * @param share empty unless it is a part of a device
     */
    public record Prepared(
            String driver, String pool, String device, String share, List<String> requests, List<String> cdiIds) {
        /** @param request empty for the whole claim */
        boolean serves(String request) {
            return request.isEmpty()
                    || requests.isEmpty()
                    || requests.stream().anyMatch(one -> main(one).equals(main(request)));
        }

        /** Of a request that lists alternatives, {@code gpu/large} is one. */
        private static String main(String request) {
            return request.split("/", 2)[0];
        }
    }

    ClaimPreparationRecord with(List<Prepared> others, String boot) {
        return new ClaimPreparationRecord(alias, namespace, name, uid, drivers, others, boot);
    }

    ClaimPreparationRecord narrowedTo(List<String> requests) {
        return with(
                devices.stream()
                        .filter(one -> requests.stream().anyMatch(one::serves))
                        .toList(),
                preparedIn);
    }
}

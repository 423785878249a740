package org.nakhoda.api.validation;

import org.nakhoda.api.net.IpAddress;
import tools.jackson.databind.JsonNode;

/** Addresses that may stand behind a service or lead to it: no loopback, link-local, multicast or empty address. */
public final class IpRules {
    private IpRules() {}

    /**
     * Whether an object says where the API server itself listens, which on a machine of its own may be a loopback address.
     */
    public static boolean ofTheApiServer(JsonNode object) {
        JsonNode metadata = object.path("metadata");
        return metadata.path("name").asString("").equals("kubernetes")
                && metadata.path("namespace").asString("").equals("default");
    }

    public static void reachable(JsonNode address, FieldPath path, FieldErrors errors) {
        String text = address.asString("");
        IpAddress ip = IpAddress.tryParse(text).orElse(null);
        if (ip == null) {
            errors.invalid(path, text, "must be a valid IP address");
        } else if (ip.isUnspecified()) {
            errors.invalid(path, address, "may not be unspecified (0.0.0.0 or ::)");
        } else if (ip.isLoopback()) {
            errors.invalid(path, address, "may not be in the loopback range (127.0.0.0/8, ::1/128)");
        } else if (ip.isLinkLocalUnicast()) {
            errors.invalid(path, address, "may not be in the link-local range (169.254.0.0/16, fe80::/10)");
        } else if (ip.isLinkLocalMulticast()) {
            errors.invalid(path, address, "may not be in the link-local multicast range (224.0.0.0/24, ff02::/10)");
        }
    }
}

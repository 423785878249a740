package org.nakhoda.api.validation;

import java.util.Optional;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.api.net.IpPrefix;
import tools.jackson.databind.JsonNode;

/**
 * Validates fields that hold an IP address or a CIDR. Like Kubernetes' StrictIPCIDRValidation, it rejects the notations that
 * programs interpret differently: leading zeros, IPv4-mapped addresses, and bits after the prefix length.
 */
public final class IpFieldValidation {
    private IpFieldValidation() {}

    /**
     * Whether an object says where the API server itself listens, which on a machine of its own may be a loopback address.
     */
    public static boolean ofTheApiServer(JsonNode object) {
        JsonNode metadata = object.path("metadata");
        return metadata.path("name").asString("").equals("kubernetes")
                && metadata.path("namespace").asString("").equals("default");
    }

    /** Empty if an error was added. */
    public static Optional<IpAddress> address(String text, FieldPath path, FieldErrors errors) {
        Optional<IpAddress> address = IpAddress.tryParse(text);
        if (address.isEmpty()) {
            errors.invalid(
                    path, text, "must be a valid IP address without leading 0s, (e.g. 10.9.8.7 or 2001:db8::ffff)");
        } else if (address.get().isMapped()) {
            errors.invalid(
                    path,
                    text,
                    "must not be an IPv4-mapped IPv6 address; use "
                            + address.get().unmapped());
            return Optional.empty();
        }
        return address;
    }

    /** Empty if an error was added. */
    public static Optional<IpPrefix> network(String text, FieldPath path, FieldErrors errors) {
        IpPrefix prefix = IpPrefix.tryParse(text).orElse(null);
        if (prefix == null) {
            errors.invalid(
                    path, text, "must be a valid CIDR value without leading 0s, (e.g. 10.9.8.0/24 or 2001:db8::/64)");
        } else if (prefix.address().isMapped()) {
            errors.invalid(path, text, "must not have an IPv4-mapped IPv6 address");
        } else if (!prefix.equals(prefix.masked())) {
            errors.invalid(
                    path,
                    text,
                    "must not have bits set beyond the prefix length; use " + prefix.masked() + " or "
                            + IpPrefix.of(prefix.address()));
        } else {
            return Optional.of(prefix);
        }
        return Optional.empty();
    }

    /** An address behind a Service or in front of it must not be unspecified, loopback or link-local. */
    public static void reachable(IpAddress ip, FieldPath path, FieldErrors errors) {
        String address = ip.toString();
        if (ip.isUnspecified()) {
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

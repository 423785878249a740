package org.nakhoda.client.write;

import io.fabric8.kubernetes.client.dsl.Gettable;
import io.fabric8.kubernetes.client.dsl.Nameable;
import java.util.Optional;

/**
 * Follows a reference whose name a tenant wrote, such as a volume's {@code secretName}. The API does not validate many of these, and the client
 * library puts a name into the URL as it is: {@code a#b} would read {@code a}, and {@code a/proxy} a subresource.
 */
public final class SafeReferenceLookup {
    private SafeReferenceLookup() {}

    /**
     * @param objects of a kind whose names need no escaping in a URL, which is true of all but RBAC's and a few others
     * @return empty if there is no such object, or if no object can have this name
     */
    public static <T> Optional<T> get(Nameable<? extends Gettable<T>> objects, String name) {
        // a colon, as in the name of a signer's ClusterTrustBundle, has no special meaning in a path
        if (name == null
                || name.isEmpty()
                || !ObjectPath.segment(name).replace("%3A", ":").equals(name)) {
            return Optional.empty();
        }
        return Optional.ofNullable(objects.withName(name).get());
    }
}

package org.nakhoda.apiserver.extension.client;

import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.status.Reason;
import org.nakhoda.db.store.ClusterStore;
import tools.jackson.databind.JsonNode;

/**
 * Finds a service's ready endpoints. A service without a selector is answered by the endpoints that somebody made for it, one of
 * type ExternalName by the address that its name has now.
 */
public final class ServiceEndpoints {
    private static final GroupResource SERVICES = GroupResource.core("services");

    private final ClusterStore store;
    private final ReadyEndpoints ready;

    public ServiceEndpoints(ClusterStore store) {
        this.store = store;
        this.ready = new ReadyEndpoints(store);
    }

    /** @param address an IP address, or the name that an external service stands for */
    public record Endpoint(String address, int port) {
        /** The root of what the endpoint serves, such as {@code https://[fd00::7]:8443}. */
        public URI uri(String scheme) {
            return uri(scheme, "");
        }

        /**
         * A URL at this endpoint. Neither the path nor the address can lead to another server.
         *
         * @param pathAndQuery encoded; a missing first slash is added
         * @throws IllegalArgumentException if the address is no host, or the path is not encoded
         */
        public URI uri(String scheme, String pathAndQuery) {
            String host = address.contains(":") ? "[" + address + "]" : address;
            String slash = pathAndQuery.isEmpty() || pathAndQuery.startsWith("/") ? "" : "/";
            URI uri = URI.create(scheme + "://" + host + ":" + port + slash + pathAndQuery);
            if (!host.equals(uri.getHost()) || uri.getPort() != port) {
                throw new IllegalArgumentException("\"" + address + "\" is neither an IP address nor a host name");
            }
            return uri;
        }
    }

    /** The name that a service's certificate must have when it is called by reference. */
    public static String serverName(String namespace, String name) {
        return name + "." + namespace + ".svc";
    }

    /**
     * Any one of the endpoints.
     *
     * @param port number or name of one of the service's ports; empty for any
     * @throws ApiException NOT_FOUND without such a service, SERVICE_UNAVAILABLE without an endpoint for the port
     */
    public Endpoint resolve(String namespace, String name, String port) {
        return all(namespace, name, port).get(0);
    }

    /**
     * All of them, in an order that is another one each time.
     *
     * @param port number or name of one of the service's ports; empty for any
     * @return not empty
     * @throws ApiException NOT_FOUND without such a service, SERVICE_UNAVAILABLE without an endpoint for the port
     */
    public List<Endpoint> all(String namespace, String name, String port) {
        JsonNode service = service(namespace, name);
        return isExternal(service)
                ? List.of(external(service, name, port))
                : matching(service, namespace, name, port, ReadyEndpoints.Filter.ALL);
    }

    /** Like {@link #all}, but only endpoints that pass the filter. A service of type ExternalName has none. */
    public List<Endpoint> matching(String namespace, String name, String port, ReadyEndpoints.Filter filter) {
        JsonNode service = service(namespace, name);
        if (isExternal(service)) {
            throw noEndpoints(name);
        }
        return matching(service, namespace, name, port, filter);
    }

    private List<Endpoint> matching(
            JsonNode service, String namespace, String name, String port, ReadyEndpoints.Filter filter) {
        String portName = portName(service, name, port);
        List<Endpoint> endpoints =
                new ArrayList<>(ready.find(namespace, name, found -> port.isEmpty() || found.equals(portName), filter)
                        .list());
        if (endpoints.isEmpty()) {
            throw noEndpoints(name);
        }
        Collections.shuffle(endpoints, ThreadLocalRandom.current());
        return endpoints;
    }

    private JsonNode service(String namespace, String name) {
        return store.get(new ResourceKey(SERVICES, namespace, name))
                .map(object -> Json.parse(object.json()))
                .orElseThrow(() -> ApiException.notFound(SERVICES, name));
    }

    private static boolean isExternal(JsonNode service) {
        return service.path("spec").path("type").asString("").equals("ExternalName");
    }

    private static ApiException noEndpoints(String name) {
        return ApiException.of(Reason.SERVICE_UNAVAILABLE, "no endpoints available for service \"" + name + "\"");
    }

    private static boolean isNumber(String port) {
        return !port.isEmpty() && port.chars().allMatch(c -> c >= '0' && c <= '9');
    }

    /** An external name has the port that was asked for: nothing stands between it and the caller that could translate one. */
    private static Endpoint external(JsonNode service, String name, String port) {
        String host = service.path("spec").path("externalName").asString("");
        if (!isNumber(port)) {
            throw ApiException.of(
                    Reason.SERVICE_UNAVAILABLE,
                    "service \"" + name + "\" is of type ExternalName and can be reached only by port number");
        }
        try {
            return new Endpoint(InetAddress.getByName(host).getHostAddress(), Integer.parseInt(port));
        } catch (UnknownHostException e) {
            throw ApiException.of(
                    Reason.SERVICE_UNAVAILABLE,
                    "the external name \"" + host + "\" of service \"" + name + "\" does not resolve");
        }
    }

    /** A port's number stands for its name; what is no number is taken as one. */
    private static String portName(JsonNode service, String name, String port) {
        if (!isNumber(port)) {
            return port;
        }
        for (JsonNode candidate : service.path("spec").path("ports")) {
            if (candidate.path("port").asString("").equals(port)) {
                return candidate.path("name").asString("");
            }
        }
        throw ApiException.of(
                Reason.SERVICE_UNAVAILABLE, "no service port " + port + " found for service \"" + name + "\"");
    }
}

package org.nakhoda.it.clients;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/** A client library or program. Several threads send at once, never about the same object. Connections stay until it is closed. */
interface Client extends AutoCloseable {
    String HTTP_1 = "HTTP/1.1";
    String HTTP_2 = "HTTP/2";

    /** After this, a request counts as hanging. */
    Duration PATIENCE = Duration.ofMinutes(1);

    /** @param authority a PEM file */
    record Target(URI server, Path authority, String namespace) {}

    /**
     * A request about one ConfigMap.
     *
     * @param verb POST, GET, PUT or DELETE
     * @param headers the token among them
     * @param value what POST and PUT store under the key {@code value}
     */
    record Step(String verb, String name, Map<String, String> headers, String value) {}

    /** @param value of the ConfigMap that came back; empty if none did */
    record Answer(int status, String protocol, String value) {}

    /** A refusal is an answer; an exception means that there was none. */
    Answer send(Step step) throws Exception;

    @Override
    void close();
}

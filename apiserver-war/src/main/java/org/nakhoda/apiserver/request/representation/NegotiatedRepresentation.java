package org.nakhoda.apiserver.request.representation;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.protobuf.ProtobufDecoder;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.table.TableListMetadata;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse.Body;
import org.nakhoda.apiserver.request.ApiResponse.Writer;
import tools.jackson.databind.node.ObjectNode;

/** What the client accepts: a shape in a format. */
public final class NegotiatedRepresentation {
    static final NegotiatedRepresentation JSON =
            new NegotiatedRepresentation(FullObjectShape.INSTANCE, WireFormat.JSON);

    private final ResponseShape shape;
    private final WireFormat format;

    NegotiatedRepresentation(ResponseShape shape, WireFormat format) {
        this.shape = shape;
        this.format = format;
    }

    /**
     * The representation of a kind's objects and lists.
     *
     * @throws ApiException NOT_ACCEPTABLE
     */
    public static NegotiatedRepresentation negotiate(ApiRequest request, ResourceType type) {
        return ContentNegotiation.of(request, type.apiVersion(), type.kind());
    }

    /**
     * An object that is sent as it is, such as a Status or a Scale.
     *
     * @throws ApiException NOT_ACCEPTABLE
     */
    public static Body plain(ApiRequest request, ObjectNode object) {
        WireFormat format = ContentNegotiation.of(
                        request,
                        object.path("apiVersion").asString(""),
                        object.path("kind").asString(""))
                .format;
        return new Body.Whole(format.contentType(), format.write(Json.bytes(object)));
    }

    /**
     * An answer that is no object of a collection has no table and no metadata to be shown alone.
     *
     * @throws ApiException NOT_ACCEPTABLE
     */
    public static void refuseUnlessWhole(ApiRequest request) {
        ContentNegotiation.refuseUnlessWhole(request);
    }

    /** A refusal, which is always sent: as JSON to a client that accepts nothing else that is there. */
    public static Body refusal(ApiRequest request, ApiException refusal) {
        ObjectNode status = refusal.toStatus();
        try {
            return plain(request, status);
        } catch (ApiException notAcceptable) {
            return new Body.Whole(WireFormat.JSON.contentType(), Json.bytes(status));
        }
    }

    boolean whole() {
        return shape == FullObjectShape.INSTANCE;
    }

    boolean protobuf() {
        return format == WireFormat.PROTOBUF;
    }

    NegotiatedRepresentation as(ResponseShape other) {
        return new NegotiatedRepresentation(other, format);
    }

    NegotiatedRepresentation pretty() {
        return format == WireFormat.JSON ? new NegotiatedRepresentation(shape, WireFormat.PRETTY_JSON) : this;
    }

    /**
     * @param stored an object in the shape in which it is stored
     * @throws ApiException NOT_ACCEPTABLE in a shape that is none of an object
     */
    public Body object(ResourceType type, byte[] stored, ApiRequest request) {
        shape.refuseUnlessFor(type, false);
        byte[] object = StoredToServedConverter.read(type, stored);
        byte[] bytes = protobuf()
                ? ProtobufResponses.envelope(
                        type, (ObjectListShape) shape, ((ObjectListShape) shape).message(type, object))
                : format.write(shape.object(type, object, request));
        return new Body.Whole(format.contentType(), bytes);
    }

    /**
     * @param stored objects in the shape in which they are stored
     * @throws ApiException NOT_ACCEPTABLE in a shape that is none of a list
     */
    public Body list(ResourceType type, TableListMetadata position, List<byte[]> stored, ApiRequest request) {
        shape.refuseUnlessFor(type, true);
        List<byte[]> objects = StoredToServedConverter.readAll(type, stored);
        if (protobuf()) {
            return ProtobufResponses.list(type, (ObjectListShape) shape, position, objects);
        }
        Writer list = shape.list(type, position, objects, request);
        long size = 0;
        for (byte[] object : stored) {
            size += object.length;
        }
        if (format == WireFormat.JSON || size > WireFormat.MAX_INDENTED_INPUT) {
            return new Body.Streamed(format.contentType(), size, list);
        }
        ByteArrayOutputStream json = new ByteArrayOutputStream();
        try {
            list.write(json);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new Body.Whole(format.contentType(), format.write(json.toByteArray()));
    }

    /**
     * The events of one watch.
     *
     * @throws ApiException NOT_ACCEPTABLE in a format that has no end of one document and begin of the next, and in a shape
     *     that is none of an object
     */
    public WatchEventWriter events(ResourceType type, ApiRequest request) {
        shape.refuseUnlessFor(type, false);
        return switch (format) {
            case PROTOBUF -> new ProtobufWatchEventWriter(type, (ObjectListShape) shape);
            case JSON, PRETTY_JSON -> new JsonWatchEventWriter(shape.watch(type, request));
            case YAML ->
                throw ContentNegotiation.notAcceptable(
                        "application/json;stream=watch, " + ProtobufDecoder.MEDIA_TYPE + ";stream=watch");
        };
    }
}

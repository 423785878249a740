package org.nakhoda.apiserver.request.representation;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.protobuf.ProtobufEncoder;
import tools.jackson.databind.node.ObjectNode;

/** Objects as they are stored: a list is its head and the stored bytes, joined by commas; no tree is built. */
final class FullObjectShape extends ObjectListShape {
    static final FullObjectShape INSTANCE = new FullObjectShape();

    private static final byte[] KIND = "\"kind\":\"".getBytes(StandardCharsets.US_ASCII);
    private static final byte[] API_VERSION = "\"apiVersion\":\"".getBytes(StandardCharsets.US_ASCII);

    private FullObjectShape() {}

    /** The protobuf form of a kind. */
    private record Message(ResourceType type) {}

    @Override
    String apiVersion(ResourceType type) {
        return type.apiVersion();
    }

    @Override
    String kind(ResourceType type) {
        return type.kind();
    }

    @Override
    String listKind(ResourceType type) {
        return type.listKind();
    }

    @Override
    byte[] object(ResourceType type, byte[] object) {
        return object;
    }

    /** Kinds that Kubernetes knows by type say once, in the list's head, what all items are. */
    @Override
    void item(ResourceType type, byte[] object, ChunkBuffer chunks) throws IOException {
        int start = type.mergesStrategically() ? afterType(object) : 0;
        if (start > 0) {
            chunks.write('{');
        }
        chunks.write(object, start);
    }

    /** Where the fields begin that follow the kind and the apiVersion at an object's start; 0 if it begins otherwise. */
    private static int afterType(byte[] object) {
        int at = 1;
        for (int i = 0; i < 2; i++) {
            int value = startsWith(object, at, KIND) ? at + KIND.length : at + API_VERSION.length;
            if (value == at + API_VERSION.length && !startsWith(object, at, API_VERSION)) {
                return 0;
            }
            at = value;
            while (object[at] != '"') {
                at++;
            }
            if (object[at + 1] != ',') {
                return 0;
            }
            at += 2;
        }
        return at;
    }

    private static boolean startsWith(byte[] object, int at, byte[] field) {
        return object.length > at + field.length
                && Arrays.equals(object, at, at + field.length, field, 0, field.length);
    }

    @Override
    byte[] message(ResourceType type, byte[] object) {
        return EncodingCache.shared()
                .get(
                        object,
                        new Message(type),
                        bytes -> ProtobufEncoder.message(
                                type.apiVersion(), type.kind(), StoredToServedConverter.parse(bytes)));
    }

    @Override
    ObjectNode shaped(ObjectNode object) {
        return object;
    }
}

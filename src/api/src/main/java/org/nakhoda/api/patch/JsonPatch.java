package org.nakhoda.api.patch;

import java.util.ArrayList;
import java.util.List;
import org.nakhoda.api.json.DecodedHeapEstimate;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.json.JsonDepthAndSize;
import org.nakhoda.api.patch.PatchException.Fault;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * JSON Patch (RFC 6902). As in Kubernetes an index may be negative and then counts from the end, {@code test} with null holds
 * for a field that is absent, and {@code replace} adds a field that is absent: what is empty is often not there. Operations, copied data and depth are bounded: a short patch
 * cannot make a document grow without limit.
 */
public final class JsonPatch implements Patch {
    public static final String MEDIA_TYPE = "application/json-patch+json";
    public static final int MAX_OPERATIONS = 10_000;
    /** How many characters all {@code copy} operations of one patch may copy together. */
    public static final long MAX_COPIED = 3 * 1024 * 1024;

    private static final int MAX_LOOKS = 100;

    private final List<Operation> operations;

    private record Operation(int index, String name, PatchPointer path, PatchPointer from, JsonNode value) {
        PatchException fails(Fault fault, String why) {
            return new PatchException(fault, "operation " + index + " (" + name + " " + path + ")", why);
        }
    }

    /**
     * @throws PatchException if {@code patch} is not a list of operations
     */
    public JsonPatch(JsonNode patch) {
        if (!patch.isArray()) {
            throw new PatchException(Fault.MALFORMED, "", "a JSON Patch must be a list of operations");
        }
        if (patch.size() > MAX_OPERATIONS) {
            throw new PatchException(
                    Fault.TOO_LARGE,
                    "",
                    "The allowed maximum operations in a JSON patch is " + MAX_OPERATIONS + ", got " + patch.size());
        }
        List<Operation> parsed = new ArrayList<>(patch.size());
        for (JsonNode operation : patch) {
            parsed.add(operation(parsed.size(), operation));
        }
        this.operations = List.copyOf(parsed);
    }

    private static Operation operation(int index, JsonNode node) {
        String where = "operation " + index;
        if (!node.path("op").isString() || !node.path("path").isString()) {
            throw new PatchException(Fault.MALFORMED, where, "\"op\" and \"path\" must be strings");
        }
        String name = node.get("op").stringValue();
        PatchPointer path = PatchPointer.parse(node.get("path").stringValue(), where);
        PatchPointer from = null;
        switch (name) {
            case "add", "replace", "test" -> {
                if (!node.has("value")) {
                    throw new PatchException(Fault.MALFORMED, where, "\"" + name + "\" needs a \"value\"");
                }
            }
            case "move", "copy" -> {
                if (!node.path("from").isString()) {
                    throw new PatchException(Fault.MALFORMED, where, "\"" + name + "\" needs \"from\", a string");
                }
                from = PatchPointer.parse(node.get("from").stringValue(), where);
            }
            case "remove" -> {}
            default ->
                throw new PatchException(
                        Fault.MALFORMED,
                        where,
                        "unknown operation \"" + name + "\"; supported: add, remove, replace, move, copy and test");
        }
        return new Operation(
                index, name, path, from, node.has("value") ? node.get("value").deepCopy() : null);
    }

    @Override
    public JsonNode apply(JsonNode document) {
        return new Run(document.deepCopy()).all();
    }

    /** One application; owns the tree that it edits. */
    private final class Run {
        private JsonNode root;
        private long copied;
        private long copiedHeap;
        /** No value lies deeper; it may be less. To know better means to look at all of the document. */
        private int deepest;
        /** How often that was done because of what a move brought deeper. */
        private int looks;

        Run(JsonNode root) {
            this.root = root;
            this.deepest = JsonDepthAndSize.depth(root);
        }

        JsonNode all() {
            for (Operation operation : operations) {
                run(operation);
            }
            return root;
        }

        private void run(Operation op) {
            switch (op.name()) {
                case "add" -> add(op, op.path(), op.value().deepCopy());
                case "remove" -> remove(op, op.path());
                case "replace" -> replace(op, op.value().deepCopy());
                case "test" -> test(op);
                case "move" -> move(op);
                case "copy" -> {
                    JsonNode value = existing(op, op.from());
                    copied += JsonDepthAndSize.size(value);
                    if (copied > MAX_COPIED) {
                        throw op.fails(Fault.TOO_LARGE, "the patch copies more than " + MAX_COPIED + " characters");
                    }
                    copiedHeap += DecodedHeapEstimate.of(value);
                    if (copiedHeap > DecodedHeapEstimate.MAX_COPIED) {
                        throw op.fails(Fault.TOO_LARGE, "the patch copies too many values");
                    }
                    add(op, op.path(), value.deepCopy());
                }
                default -> throw new AssertionError(op.name());
            }
        }

        private void add(Operation op, PatchPointer path, JsonNode value) {
            put(op, path, value, JsonDepthAndSize.depth(value));
        }

        /** @param depth how deep the value is at most */
        private void put(Operation op, PatchPointer path, JsonNode value, int depth) {
            if (path.length() + depth > Json.MAX_DEPTH) {
                throw op.fails(Fault.NOT_APPLICABLE, "the document would be nested deeper than " + Json.MAX_DEPTH);
            }
            deepest = Math.max(deepest, path.length() + depth);
            if (path.isRoot()) {
                root = value;
                return;
            }
            JsonNode parent = existing(op, path.parent());
            if (parent instanceof ObjectNode object) {
                object.set(path.last(), value);
            } else if (parent instanceof ArrayNode array) {
                array.insert(path.last().equals("-") ? array.size() : index(op, path, array.size() + 1), value);
            } else {
                throw op.fails(Fault.NOT_APPLICABLE, path.parent() + " is neither an object nor a list");
            }
        }

        private JsonNode remove(Operation op, PatchPointer path) {
            JsonNode value = existing(op, path);
            if (path.isRoot()) {
                throw op.fails(Fault.NOT_APPLICABLE, "the document itself cannot be removed");
            }
            JsonNode parent = existing(op, path.parent());
            return parent instanceof ObjectNode object
                    ? object.remove(path.last())
                    : parent instanceof ArrayNode array ? array.remove(index(op, path, array.size())) : value;
        }

        private void replace(Operation op, JsonNode value) {
            if (!op.path().isRoot() && existing(op, op.path().parent()) instanceof ArrayNode array) {
                array.remove(index(op, op.path(), array.size()));
            }
            add(op, op.path(), value);
        }

        private void move(Operation op) {
            if (op.from().isProperPrefixOf(op.path())) {
                throw op.fails(Fault.NOT_APPLICABLE, op.from() + " cannot be moved into itself");
            }
            JsonNode value = existing(op, op.from());
            if (!op.from().equals(op.path())) {
                remove(op, op.from());
                put(op, op.path(), value, depthOfMoved(op, value));
            }
        }

        /** A value that does not come to lie too deep by the most that it can have need not be looked at. */
        private int depthOfMoved(Operation op, JsonNode value) {
            int most = Math.max(0, deepest - op.from().length());
            if (op.path().length() + most <= Json.MAX_DEPTH) {
                return most;
            }
            if (++looks > MAX_LOOKS) {
                throw op.fails(Fault.TOO_LARGE, "the patch moves too many values in a deeply nested document");
            }
            int depth = JsonDepthAndSize.depth(value);
            deepest = Math.max(JsonDepthAndSize.depth(root), op.path().length() + depth);
            return depth;
        }

        private void test(Operation op) {
            JsonNode actual = find(op, op.path());
            boolean holds = actual == null ? op.value().isNull() : Json.equal(actual, op.value());
            if (!holds) {
                throw op.fails(
                        Fault.NOT_APPLICABLE,
                        "testing value " + op.path() + " failed: "
                                + (actual == null ? "the value does not exist" : "it is " + shortened(actual)));
            }
        }

        private JsonNode existing(Operation op, PatchPointer path) {
            JsonNode found = find(op, path);
            if (found == null) {
                throw op.fails(Fault.NOT_APPLICABLE, path + " does not exist");
            }
            return found;
        }

        private JsonNode find(Operation op, PatchPointer path) {
            JsonNode node = root;
            for (int i = 0; i < path.length(); i++) {
                if (node instanceof ObjectNode object) {
                    node = object.get(path.token(i));
                } else if (node instanceof ArrayNode array) {
                    int index = path.index(i, array.size());
                    if (index == PatchPointer.NO_INDEX) {
                        throw op.fails(Fault.NOT_APPLICABLE, "\"" + path.token(i) + "\" is not an index of a list");
                    }
                    node = array.get(index);
                } else {
                    return null;
                }
                if (node == null) {
                    return null;
                }
            }
            return node;
        }

        private int index(Operation op, PatchPointer path, int size) {
            int index = path.index(path.length() - 1, size);
            if (index == PatchPointer.NO_INDEX || index < 0 || index >= size) {
                throw op.fails(Fault.NOT_APPLICABLE, "\"" + path.last() + "\" is not an index of the list");
            }
            return index;
        }
    }

    private static String shortened(JsonNode value) {
        String text = value.toString();
        return text.length() <= 100 ? text : text.substring(0, 100) + "...";
    }
}

package org.nakhoda.api.json;

import java.io.OutputStream;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.StreamWriteConstraints;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** The project's one JSON codec. Numbers keep their value: decimals are BigDecimal, so a round trip loses nothing. */
public final class Json {
    /** What clients send is refused if it is nested deeper, while it is read and before it costs a stack. */
    public static final int MAX_DEPTH = 200;

    /**
     * What is stored is never deeper; besides what a client sends it tells who manages which fields, and mirrors them for it.
     * Earlier releases stored objects as deep as this, which must be writable to be deleted.
     */
    public static final int MAX_STORED_DEPTH = 500;

    /** What is stored can be read wherever it stands: in lists, events, reviews and backups. */
    private static final int MAX_READ_DEPTH = 2 * MAX_STORED_DEPTH;

    /** In characters, and more than all doubles need. */
    private static final int LONGEST_SENT_NUMBER = 400;

    /** A hexadecimal number of YAML is longer when it is written as JSON. */
    private static final int LONGEST_NUMBER = 2 * LONGEST_SENT_NUMBER;

    private static final JsonMapper MAPPER = mapper(true, MAX_READ_DEPTH, MAX_READ_DEPTH, LONGEST_NUMBER);
    private static final JsonMapper TOLERANT = mapper(false, MAX_READ_DEPTH, MAX_READ_DEPTH, LONGEST_NUMBER);
    private static final JsonMapper SENT = sent(true);
    private static final JsonMapper SENT_REPEATING = sent(false);
    private static final JsonMapper STORED = mapper(true, MAX_READ_DEPTH, MAX_STORED_DEPTH, LONGEST_NUMBER);

    private static final Comparator<JsonNode> SCALARS = (a, b) -> {
        if (a.isNumber() && b.isNumber()) {
            return a.decimalValue().compareTo(b.decimalValue());
        }
        return a.equals(b) ? 0 : 1;
    };

    private Json() {}

    private static JsonMapper sent(boolean uniqueFields) {
        return mapper(uniqueFields, MAX_DEPTH, MAX_READ_DEPTH, LONGEST_SENT_NUMBER)
                .rebuild()
                .nodeFactory(new NumberRangeCheck())
                .build();
    }

    private static JsonMapper mapper(boolean uniqueFields, int deepestRead, int deepestWritten, int longestNumber) {
        return JsonMapper.builder(JsonFactory.builder()
                        .streamReadConstraints(StreamReadConstraints.builder()
                                .maxNestingDepth(deepestRead)
                                .maxNumberLength(longestNumber)
                                .maxNameLength(Integer.MAX_VALUE)
                                .build())
                        .streamWriteConstraints(StreamWriteConstraints.builder()
                                .maxNestingDepth(deepestWritten)
                                .build())
                        .configure(StreamReadFeature.STRICT_DUPLICATE_DETECTION, uniqueFields)
                        .build())
                .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
                .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                .disable(DeserializationFeature.FAIL_ON_READING_DUP_TREE_KEY)
                .build();
    }

    /** An exponent that no decimal can have is the document's fault, too; Jackson lets the number's own exception pass. */
    private static JsonNode read(Supplier<JsonNode> reader) {
        try {
            return reader.get();
        } catch (NumberFormatException e) {
            throw new StreamConstraintsException("a number is too large: its exponent has too many digits");
        }
    }

    /** Why a document cannot be read, for who has sent it: without the library's settings, which it names behind a limit. */
    public static String fault(JacksonException unreadable) {
        String message = unreadable.getOriginalMessage();
        int setting = message.indexOf(", from `");
        return setting < 0 ? message : message.substring(0, setting) + ")";
    }

    public static JsonMapper mapper() {
        return MAPPER;
    }

    /**
     * @throws JacksonException if the bytes are not exactly one JSON value
     */
    public static JsonNode parse(byte[] utf8) {
        return read(() -> MAPPER.readTree(utf8));
    }

    public static JsonNode parse(String text) {
        return read(() -> MAPPER.readTree(text));
    }

    /**
     * The same for what a client sends, which is not trusted to be as small as it looks.
     *
     * @throws JacksonException also if it is nested deeper than {@link #MAX_DEPTH}, or a number is beyond all
     *     doubles
     */
    public static JsonNode parseSent(byte[] utf8) {
        return read(() -> SENT.readTree(utf8));
    }

    /** As {@link #parseSent} and {@link #parseRepeating}. */
    public static JsonNode parseSentRepeating(byte[] utf8) {
        return read(() -> SENT_REPEATING.readTree(utf8));
    }

    /**
     * Writes what is to be stored.
     *
     * @return one that throws {@link tools.jackson.core.exc.StreamConstraintsException} beyond {@link #MAX_STORED_DEPTH}
     */
    public static JsonGenerator storing(OutputStream out) {
        return STORED.createGenerator(out);
    }

    /**
     * The same for a document in which a field may stand several times: the last counts.
     *
     * @throws JacksonException if the bytes are not exactly one JSON value
     */
    public static JsonNode parseRepeating(byte[] utf8) {
        return read(() -> TOLERANT.readTree(utf8));
    }

    /** The tokens of a document, for whoever wants a part of it; whether fields stand several times is not looked at. */
    public static JsonParser parser(byte[] utf8) {
        return TOLERANT.createParser(utf8);
    }

    /** The text of the value at which a parser of a document is; afterwards the parser is at its end. */
    public static byte[] cut(JsonParser parser, byte[] utf8) {
        int from = (int) parser.currentTokenLocation().getByteOffset();
        parser.skipChildren();
        return Arrays.copyOfRange(utf8, from, (int) parser.currentLocation().getByteOffset());
    }

    /**
     * The text of one field of an object, which is an object or an array itself; empty if there is none. What follows it is not
     * read.
     */
    public static Optional<byte[]> cut(String field, byte[] utf8) {
        try (JsonParser parser = parser(utf8)) {
            parser.nextToken();
            while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
                boolean found = parser.currentName().equals(field);
                boolean container = parser.nextToken().isStructStart();
                if (found) {
                    return container ? Optional.of(cut(parser, utf8)) : Optional.empty();
                }
                parser.skipChildren();
            }
        }
        return Optional.empty();
    }

    /** The fields of a document that stand several times, such as {@code spec.containers[0].image}; the first hundred. */
    public static List<String> repeatedFields(byte[] utf8) {
        try (JsonParser parser = TOLERANT.createParser(utf8)) {
            return DuplicateFieldFinder.of(parser);
        }
    }

    public static byte[] bytes(JsonNode node) {
        return MAPPER.writeValueAsBytes(node);
    }

    public static ObjectNode object() {
        return JsonNodeFactory.instance.objectNode();
    }

    public static ArrayNode array() {
        return JsonNodeFactory.instance.arrayNode();
    }

    /** Whether two values are the same, in whatever order their fields are and however wide their numbers. */
    public static boolean equal(JsonNode a, JsonNode b) {
        return a.equals(SCALARS, b);
    }
}

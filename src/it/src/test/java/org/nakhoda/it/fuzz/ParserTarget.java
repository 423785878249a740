package org.nakhoda.it.fuzz;

import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateParsingException;
import java.text.ParseException;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.function.Consumer;
import org.nakhoda.api.apiextensions.SimpleJsonPath;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.json.Yaml;
import org.nakhoda.api.json.YamlException;
import org.nakhoda.api.net.IpPrefix;
import org.nakhoda.api.patch.JsonPatch;
import org.nakhoda.api.patch.MergePatch;
import org.nakhoda.api.patch.PatchException;
import org.nakhoda.api.patch.StrategicMergePatch;
import org.nakhoda.api.protobuf.ProtobufDecoder;
import org.nakhoda.api.protobuf.ProtobufEncoder;
import org.nakhoda.api.quantity.InvalidQuantityException;
import org.nakhoda.api.quantity.Quantity;
import org.nakhoda.api.schema.BuiltinSchemas;
import org.nakhoda.api.schema.Schema;
import org.nakhoda.api.schema.SchemaConformanceResult;
import org.nakhoda.api.selector.FieldSelector;
import org.nakhoda.api.selector.InvalidSelectorException;
import org.nakhoda.api.selector.LabelSelector;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.x509.CertificateRequest;
import org.nakhoda.api.x509.Pem;
import org.nakhoda.config.encryption.EncryptionConfiguration;
import org.nakhoda.config.encryption.EncryptionException;
import org.nakhoda.node.container.EnvFile;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What Jazzer gives its inputs to. The first byte chooses a parser. Each refuses what it can't read by exceptions of its own;
 * any other exception is a fault, and so is a value that is another one when it is written and read again.
 */
public final class ParserTarget {
    private static final Schema POD = BuiltinSchemas.of("io.k8s.api.core.v1.Pod");
    private static final String OBJECT =
            "{\"metadata\":{\"labels\":{\"a\":\"b\"}},\"spec\":{\"containers\":[{\"name\":\"c\",\"image\":\"i\"}]}}";

    private static final List<Consumer<byte[]>> PARSERS = List.of(
            ParserTarget::json,
            ParserTarget::yaml,
            ParserTarget::protobuf,
            ParserTarget::quantity,
            ParserTarget::labelSelector,
            ParserTarget::fieldSelector,
            ParserTarget::cidr,
            ParserTarget::patches,
            ParserTarget::printerPath,
            ParserTarget::encryption,
            ParserTarget::envFile,
            ParserTarget::certificateRequest);

    private ParserTarget() {}

    /** Called by Jazzer. */
    public static void fuzzerTestOneInput(byte[] input) {
        if (input.length > 0) {
            PARSERS.get(Math.floorMod(input[0], PARSERS.size())).accept(Arrays.copyOfRange(input, 1, input.length));
        }
    }

    private static String text(byte[] input) {
        return new String(input, StandardCharsets.UTF_8);
    }

    private static void same(Object written, Object read, Object value) {
        if (!read.equals(value)) {
            throw new AssertionError(value + " is written as " + written + " and read as " + read);
        }
    }

    private static void certificateRequest(byte[] input) {
        for (String pem : List.of(text(input), Pem.encode("CERTIFICATE REQUEST", input))) {
            try {
                CertificateRequest.parse(Base64.getEncoder().encodeToString(pem.getBytes(StandardCharsets.UTF_8)));
            } catch (CertificateParsingException e) {
                // rejected in its own way
            }
        }
    }

    private static void json(byte[] input) {
        try {
            JsonNode value = Json.parseSent(input);
            if (value instanceof ObjectNode object) {
                SchemaConformanceResult.check(POD, object);
                Json.parse(Json.bytes(object));
            }
        } catch (JacksonException e) {
            // no JSON
        }
    }

    private static void yaml(byte[] input) {
        try {
            JsonNode value = Yaml.parse(text(input));
            String written = Yaml.write(value);
            JsonNode read = Yaml.parse(written);
            if (!Json.equal(read, value)) {
                throw new AssertionError(value + " is written as " + written + " and read as " + read);
            }
        } catch (YamlException | JacksonException e) {
            // no YAML
        }
    }

    private static void protobuf(byte[] input) {
        try {
            ObjectNode value = ProtobufDecoder.decode(input);
            ProtobufEncoder.encode(value);
        } catch (ApiException e) {
            // no message of a known kind
        }
    }

    private static void quantity(byte[] input) {
        try {
            Quantity value = Quantity.parse(text(input));
            same(value, Quantity.parse(value.toString()).toString(), value.toString());
        } catch (InvalidQuantityException e) {
            // no amount
        }
    }

    private static void labelSelector(byte[] input) {
        try {
            LabelSelector value = LabelSelector.parse(text(input));
            same(value, LabelSelector.parse(value.toString()).toString(), value.toString());
        } catch (InvalidSelectorException e) {
            // no selector
        }
    }

    private static void fieldSelector(byte[] input) {
        try {
            FieldSelector value = FieldSelector.parse(text(input));
            same(value, FieldSelector.parse(value.toString()).toString(), value.toString());
        } catch (InvalidSelectorException e) {
            // no selector
        }
    }

    private static void cidr(byte[] input) {
        try {
            IpPrefix value = IpPrefix.parse(text(input));
            same(value, IpPrefix.parse(value.toString()), value);
        } catch (IllegalArgumentException e) {
            // no range
        }
    }

    private static void printerPath(byte[] input) {
        try {
            SimpleJsonPath.parse(text(input)).all(Json.parse(OBJECT));
        } catch (IllegalArgumentException e) {
            // no path
        }
    }

    private static void encryption(byte[] input) {
        try {
            EncryptionConfiguration.parse(text(input), "");
        } catch (EncryptionException e) {
            // no configuration
        }
    }

    private static void envFile(byte[] input) {
        try {
            EnvFile.value(input, "A");
        } catch (ParseException e) {
            // no file of variables
        }
    }

    private static void patches(byte[] input) {
        try {
            JsonNode patch = Json.parseSent(input);
            new MergePatch(patch).apply(Json.parse(OBJECT));
            if (patch.isArray()) {
                new JsonPatch(patch).apply(Json.parse(OBJECT));
            } else {
                new StrategicMergePatch(patch, POD).apply(Json.parse(OBJECT));
            }
        } catch (JacksonException | PatchException e) {
            // no patch, or none for this object
        }
    }
}

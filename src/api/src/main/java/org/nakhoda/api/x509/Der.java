package org.nakhoda.api.x509;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateParsingException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

/**
 * One element of a DER encoding (X.690). Each call reads one level, so input cannot cause recursion. The alternative encodings of
 * BER (indefinite and padded lengths, constructed strings) are rejected.
 */
final class Der {
    static final int INTEGER = 0x02;
    static final int BIT_STRING = 0x03;
    static final int OCTET_STRING = 0x04;
    static final int OBJECT_IDENTIFIER = 0x06;
    static final int SEQUENCE = 0x30;
    static final int SET = 0x31;

    private static final int UTF8_STRING = 0x0c;
    private static final int NUMERIC_STRING = 0x12;
    private static final int PRINTABLE_STRING = 0x13;
    private static final int TELETEX_STRING = 0x14;
    private static final int IA5_STRING = 0x16;
    private static final int BMP_STRING = 0x1e;
    private static final int MAX_LENGTH_BYTES = 3;

    private final byte[] bytes;
    private final int start;
    private final int contentStart;
    private final int end;

    private Der(byte[] bytes, int start, int limit) throws CertificateParsingException {
        if (limit - start < 2 || (bytes[start] & 0x1f) == 0x1f) {
            throw malformed();
        }
        int at = start + 2;
        int length = bytes[start + 1] & 0xff;
        if (length >= 0x80) {
            int count = length & 0x7f;
            if (count == 0 || count > MAX_LENGTH_BYTES || count > limit - at || bytes[at] == 0) {
                throw malformed();
            }
            length = 0;
            for (int i = 0; i < count; i++) {
                length = length << 8 | (bytes[at++] & 0xff);
            }
            if (length < 0x80) {
                throw malformed();
            }
        }
        if (length > limit - at) {
            throw malformed();
        }
        this.bytes = bytes;
        this.start = start;
        this.contentStart = at;
        this.end = at + length;
    }

    /** The SEQUENCE that takes up all of the bytes. */
    static Der sequence(byte[] bytes) throws CertificateParsingException {
        Der element = new Der(bytes, 0, bytes.length).expect(SEQUENCE);
        if (element.end != bytes.length) {
            throw malformed();
        }
        return element;
    }

    int tag() {
        return bytes[start] & 0xff;
    }

    Der expect(int tag) throws CertificateParsingException {
        if (tag() != tag) {
            throw malformed();
        }
        return this;
    }

    List<Der> children() throws CertificateParsingException {
        List<Der> children = new ArrayList<>();
        int at = contentStart;
        while (at < end) {
            Der child = new Der(bytes, at, end);
            children.add(child);
            at = child.end;
        }
        return children;
    }

    /** The fields of a SEQUENCE that must have between {@code min} and {@code max} of them. */
    List<Der> fields(int min, int max) throws CertificateParsingException {
        List<Der> fields = expect(SEQUENCE).children();
        if (fields.size() < min || fields.size() > max) {
            throw malformed();
        }
        return fields;
    }

    byte[] encoded() {
        return Arrays.copyOfRange(bytes, start, end);
    }

    byte[] content() {
        return Arrays.copyOfRange(bytes, contentStart, end);
    }

    /** An OBJECT IDENTIFIER in dotted form, or in hexadecimal if one of its numbers is too large to be one that we know. */
    String identifier() throws CertificateParsingException {
        expect(OBJECT_IDENTIFIER);
        if (contentStart == end || bytes[end - 1] < 0) {
            throw malformed();
        }
        StringBuilder dotted = new StringBuilder();
        long number = 0;
        for (int at = contentStart; at < end; at++) {
            if (number == 0 && (bytes[at] & 0xff) == 0x80) {
                throw malformed();
            }
            if (number > Integer.MAX_VALUE) {
                return HexFormat.of().formatHex(bytes, contentStart, end);
            }
            number = number << 7 | (bytes[at] & 0x7f);
            if (bytes[at] >= 0) {
                if (dotted.isEmpty()) {
                    long first = Math.min(number / 40, 2);
                    dotted.append(first);
                    number -= first * 40;
                }
                dotted.append('.').append(number);
                number = 0;
            }
        }
        return dotted.toString();
    }

    /** The value of one of the string types that names use. */
    String string() throws CertificateParsingException {
        return switch (tag()) {
            case UTF8_STRING -> text(StandardCharsets.UTF_8);
            case NUMERIC_STRING, PRINTABLE_STRING, IA5_STRING -> text(StandardCharsets.US_ASCII);
            case TELETEX_STRING -> text(StandardCharsets.ISO_8859_1);
            case BMP_STRING -> text(StandardCharsets.UTF_16BE);
            default -> throw new CertificateParsingException("a name has a value that is not a string");
        };
    }

    String text(Charset charset) throws CertificateParsingException {
        try {
            return charset.newDecoder()
                    .decode(ByteBuffer.wrap(bytes, contentStart, end - contentStart))
                    .toString();
        } catch (CharacterCodingException e) {
            throw new CertificateParsingException("a name is not valid " + charset, e);
        }
    }

    static CertificateParsingException malformed() {
        return new CertificateParsingException("the ASN.1 structure is malformed");
    }
}

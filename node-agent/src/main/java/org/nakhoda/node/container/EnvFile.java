package org.nakhoda.node.container;

import com.google.protobuf.ByteString;
import java.nio.charset.StandardCharsets;
import java.text.ParseException;
import java.util.Optional;

/**
 * The file of a {@code fileKeyRef}, in the kubelet's syntax: {@code NAME='value'}, with every byte between the quotes as it is, over as
 * many lines as it takes. Empty lines and comments may stand between, and a comment after the closing quote.
 */
public final class EnvFile {
    private final String text;
    private int at;

    private EnvFile(byte[] content) {
        text = new String(content, StandardCharsets.ISO_8859_1).replace("\r\n", "\n");
    }

    /**
     * The first value of that name; what follows it is not looked at.
     *
     * @return empty also for an empty value, which the kubelet takes for none
     * @throws ParseException which names the line, and nothing of its content: that may be secret
     */
    public static Optional<ByteString> value(byte[] content, String name) throws ParseException {
        return new EnvFile(content)
                .find(name)
                .filter(value -> !value.isEmpty())
                .map(value -> ByteString.copyFrom(value, StandardCharsets.ISO_8859_1));
    }

    private Optional<String> find(String wanted) throws ParseException {
        for (; at < text.length(); at = endOfLine() + 1) {
            if (!isRestIgnored()) {
                String name = name();
                String value = value();
                if (name.equals(wanted)) {
                    return Optional.of(value);
                }
            }
        }
        return Optional.empty();
    }

    private String name() throws ParseException {
        int equals = text.indexOf('=', at);
        if (equals < 0 || equals > endOfLine()) {
            throw fault("'=' is missing");
        }
        if (equals == at || isBlank(equals - 1)) {
            throw fault("a name must directly precede the '='");
        }
        String name = text.substring(at, equals);
        at = equals + 1;
        return name;
    }

    private String value() throws ParseException {
        if (isBlank(at)) {
            return ""; // as a shell reads it
        }
        if (!text.startsWith("'", at)) {
            throw fault("the value must be in single quotes");
        }
        int closing = text.indexOf('\'', at + 1);
        if (closing < 0) {
            throw fault("the quote is not closed");
        }
        String value = text.substring(at + 1, closing);
        at = closing + 1;
        if (!isRestIgnored()) {
            throw fault("only a comment may follow the closing quote");
        }
        return value;
    }

    /** Passes over blanks. */
    private boolean isRestIgnored() {
        while (isBlank(at)) {
            at++;
        }
        return at == endOfLine() || text.charAt(at) == '#';
    }

    private boolean isBlank(int index) {
        return text.startsWith(" ", index) || text.startsWith("\t", index);
    }

    private int endOfLine() {
        int end = text.indexOf('\n', at);
        return end < 0 ? text.length() : end;
    }

    private ParseException fault(String what) {
        long line = 1 + text.chars().limit(at).filter(c -> c == '\n').count();
        return new ParseException("line " + line + ": " + what, at);
    }
}

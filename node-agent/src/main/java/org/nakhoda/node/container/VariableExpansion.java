package org.nakhoda.node.container;

import com.google.protobuf.ByteString;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/**
 * Expands {@code $(NAME)} in commands, arguments and variables. {@code $$} stands for one dollar sign, so {@code $$(NAME)} is
 * {@code $(NAME)} as it is; a name that is not known stays as it was written.
 */
final class VariableExpansion {
    /**
     * The kernel's default limit for the arguments and environment of a process. Variables that refer to each other can double in size at
     * each step, so a few of them would fill any heap.
     */
    static final int MAX_BYTES = 2 << 20;

    private VariableExpansion() {}

    /** @throws IllegalArgumentException if the size is above {@link #MAX_BYTES} */
    static void requireWithinLimit(long bytes, String fields) {
        if (bytes > MAX_BYTES) {
            throw new IllegalArgumentException(fields + " must not exceed " + (MAX_BYTES >> 20)
                    + " MiB after expansion; mount large values as files");
        }
    }

    /** For where CRI wants text. */
    static String text(String text, Map<String, ByteString> variables) {
        return expand(text, variables).toStringUtf8();
    }

    static ByteString expand(String given, Map<String, ByteString> variables) {
        // a character for each byte, so that values which are no text stay as they are
        String text = ByteString.copyFromUtf8(given).toString(StandardCharsets.ISO_8859_1);
        StringBuilder result = new StringBuilder(text.length());
        int lastClosing = text.lastIndexOf(')');
        int at = 0;
        while (at < text.length()) {
            char c = text.charAt(at);
            if (c != '$' || at + 1 == text.length()) {
                result.append(c);
                at++;
                continue;
            }
            char next = text.charAt(at + 1);
            if (next == '$') {
                result.append('$');
                at += 2;
                continue;
            }
            int end = next == '(' && at < lastClosing ? text.indexOf(')', at + 2) : -1;
            if (end < 0) {
                result.append(c);
                at++;
                continue;
            }
            String name = text.substring(at + 2, end);
            ByteString value = variables.get(name);
            result.append(value != null ? value.toString(StandardCharsets.ISO_8859_1) : text.substring(at, end + 1));
            requireWithinLimit(result.length(), "a value with $(NAME) references");
            at = end + 1;
        }
        return ByteString.copyFrom(result.toString(), StandardCharsets.ISO_8859_1);
    }
}

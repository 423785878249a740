package org.nakhoda.api.text;

import java.util.Locale;

/** Removes the characters with which untrusted text could control a terminal, start a line, or reverse the text after it. */
public final class ControlCharacterSanitizer {
    private ControlCharacterSanitizer() {}

    /** The text on one line, with a space for each unprintable character. For table cells and sentences. */
    public static String line(String text) {
        StringBuilder line = new StringBuilder(text.length());
        text.codePoints().forEach(c -> line.appendCodePoint(isUnprintable(c) ? ' ' : c));
        return line.toString();
    }

    /** The text with its line feeds and tabs, and with every other unprintable character as a hexadecimal escape. */
    public static String escaped(String text) {
        StringBuilder escaped = new StringBuilder(text.length());
        text.codePoints().forEach(c -> {
            if (c != '\n' && c != '\t' && isUnprintable(c)) {
                escaped.append(String.format(Locale.ROOT, "\\u%04x", c));
            } else {
                escaped.appendCodePoint(c);
            }
        });
        return escaped.toString();
    }

    private static boolean isUnprintable(int c) {
        return switch (Character.getType(c)) {
            case Character.CONTROL, Character.FORMAT, Character.LINE_SEPARATOR, Character.PARAGRAPH_SEPARATOR -> true;
            default -> false;
        };
    }
}

package org.nakhoda.config.resolver;

import java.io.IOException;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A properties file as editors save it: in UTF-8 or UTF-16, with or without a byte order mark, or in Latin-1.
 *
 * @param repeated the keys that it has several times with different values; the last one counts
 */
record PropertiesFile(Map<String, String> values, Set<String> repeated) {
    /** @throws IllegalArgumentException for a malformed escape sequence */
    static PropertiesFile read(Path file) throws IOException {
        PropertiesFile read = new PropertiesFile(new TreeMap<>(), new TreeSet<>());
        new Properties() {
            private static final long serialVersionUID = 1L;

            @Override
            public synchronized Object put(Object key, Object value) {
                String before = read.values.put((String) key, (String) value);
                if (before != null && !before.equals(value)) {
                    read.repeated.add((String) key);
                }
                return before;
            }
        }.load(new StringReader(decode(Files.readAllBytes(file)).replaceFirst("^\\x{FEFF}", "")));
        return read;
    }

    /** The first character is a byte order mark or ASCII, so two bytes tell UTF-16 and its order. */
    private static String decode(byte[] bytes) {
        if (bytes.length >= 2 && (bytes[0] == 0 || bytes[0] == (byte) 0xFE)) {
            return new String(bytes, StandardCharsets.UTF_16BE);
        }
        if (bytes.length >= 2 && (bytes[1] == 0 || bytes[0] == (byte) 0xFF)) {
            return new String(bytes, StandardCharsets.UTF_16LE);
        }
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
        } catch (CharacterCodingException notUtf8) {
            return new String(bytes, StandardCharsets.ISO_8859_1);
        }
    }
}

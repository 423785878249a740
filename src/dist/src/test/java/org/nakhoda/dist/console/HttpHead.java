package org.nakhoda.dist.console;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The start line and headers of an HTTP/1.1 message, read independently of the codec that the proxy uses. */
record HttpHead(String line, List<Map.Entry<String, String>> headers) {
    /** As much as the API's port takes. */
    private static final int LARGEST = 256 * 1024;

    private static final Pattern NAME = Pattern.compile("[\\w!#$%&'*+.^`|~-]+");

    /** @throws IOException also if the stream ends, and for what is no head */
    static HttpHead read(InputStream in) throws IOException {
        String first = line(in, LARGEST);
        List<Map.Entry<String, String>> headers = new ArrayList<>();
        int room = LARGEST;
        for (String line = line(in, room); !line.isEmpty(); line = line(in, room)) {
            room -= line.length();
            String[] parts = line.split(":", 2);
            if (parts.length < 2 || !NAME.matcher(parts[0]).matches()) {
                throw new IOException("an HTTP header has no name");
            }
            headers.add(Map.entry(parts[0], parts[1].strip()));
        }
        return new HttpHead(first, headers);
    }

    /** Without its end. */
    static String line(InputStream in, int longest) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int octet = in.read(); octet != '\n'; octet = in.read()) {
            if (octet < 0 || line.length() >= longest) {
                throw new IOException(octet < 0 ? "the connection was closed" : "the HTTP headers are too long");
            }
            if (octet != '\r') {
                line.append((char) octet);
            }
        }
        return line.toString();
    }

    /** Of the first line; empty if it has not so many. */
    String word(int index) {
        String[] words = line.split(" ", -1);
        return index < words.length ? words[index] : "";
    }

    /** All its values, with commas between them; empty if there is none. */
    String header(String name) {
        return headers.stream()
                .filter(header -> header.getKey().equalsIgnoreCase(name))
                .map(Map.Entry::getValue)
                .collect(Collectors.joining(","));
    }

    /** What Content-Length says; -1 if there is none. */
    long length() throws IOException {
        String length = header("content-length");
        if (!length.matches("\\d{0,18}")) {
            throw new IOException("Content-Length is not a number");
        }
        return length.isEmpty() ? -1 : Long.parseLong(length);
    }
}

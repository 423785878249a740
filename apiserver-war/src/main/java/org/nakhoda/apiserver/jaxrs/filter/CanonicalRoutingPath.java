package org.nakhoda.apiserver.jaxrs.filter;

import java.net.URI;
import java.util.List;
import org.nakhoda.apiserver.request.PercentEncoding;

/**
 * The path that Jersey matches. It is encoded again from the decoded segments, so that Jersey cannot read it differently from the rest of the
 * server: it has no matrix parameters, no trailing slash, and only one spelling of each literal.
 */
public final class CanonicalRoutingPath {
    /** Stands for an empty segment, which a proxied path may have. Everywhere else this character is escaped. */
    private static final String EMPTY = "!";

    private CanonicalRoutingPath() {}

    public static URI uri(List<String> segments) {
        StringBuilder path = new StringBuilder(96);
        for (String segment : segments) {
            path.append('/')
                    .append(segment.isEmpty() ? EMPTY : isPlain(segment) ? segment : PercentEncoding.encode(segment));
        }
        return URI.create(segments.isEmpty() ? "/" : path.toString());
    }

    static String decode(String segment) {
        if (segment.equals(EMPTY)) {
            return "";
        }
        return segment.indexOf('%') < 0 ? segment : PercentEncoding.decodedOrAsIs(segment);
    }

    private static boolean isPlain(String segment) {
        for (int i = 0; i < segment.length(); i++) {
            char c = segment.charAt(i);
            if (!((c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '-' || c == '.')) {
                return false;
            }
        }
        return true;
    }
}

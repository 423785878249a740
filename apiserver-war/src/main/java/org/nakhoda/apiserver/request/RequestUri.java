package org.nakhoda.apiserver.request;

import java.util.HexFormat;

/**
 * Path and query of a request as they were written, still encoded. This is the one place where they are told apart.
 *
 * @param query without its question mark; null if there is no such mark
 */
public record RequestUri(String path, String query) {
    private static final String CONSOLE = "/console/";
    private static final HexFormat ESCAPES = HexFormat.of().withUpperCase();

    public static RequestUri of(String text) {
        int question = text.indexOf('?');
        return question < 0
                ? new RequestUri(text, null)
                : new RequestUri(text.substring(0, question), text.substring(question + 1));
    }

    /**
     * As a client has sent it. Scheme and host before the path are left out; bytes that are no printable ASCII are escaped; a percent
     * sign in the path that begins no escape of a character stands for itself, so that the API can say that nothing is there.
     *
     * @param bytes a character for each
     */
    public static RequestUri ofWire(String bytes) {
        RequestUri sent = of(bytes);
        String path = sent.path;
        if (path.startsWith("https://") || path.startsWith("http://")) {
            int root = path.indexOf('/', "https://".length());
            path = root < 0 ? "/" : path.substring(root);
        }
        return new RequestUri(mended(path, true), sent.query == null ? null : mended(sent.query, false));
    }

    private static String mended(String text, boolean path) {
        StringBuilder mended = null;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c <= ' ' || c > '~' || (c == '%' && path && !isCharacter(text, i + 1))) {
                mended = mended == null ? new StringBuilder().append(text, 0, i) : mended;
                mended.append('%').append(ESCAPES.toHexDigits((byte) c));
            } else if (mended != null) {
                mended.append(c);
            }
        }
        return mended == null ? text : mended.toString();
    }

    private static boolean isCharacter(String path, int at) {
        return at + 1 < path.length()
                && HexFormat.isHexDigit(path.charAt(at))
                && HexFormat.isHexDigit(path.charAt(at + 1))
                && !path.startsWith("00", at);
    }

    /** Without the first segments of its path. */
    public RequestUri after(int segments) {
        int at = 0;
        for (int i = 0; i < segments && at >= 0; i++) {
            at = path.indexOf('/', at + 1);
        }
        return new RequestUri(at < 0 ? "" : path.substring(at), query);
    }

    /** The path without what may be a secret: below {@code /console}, as in {@code /console/port/SECRET/}, only one segment is kept. */
    public String pathForLog() {
        int end = path.startsWith(CONSOLE) ? path.indexOf('/', CONSOLE.length()) : -1;
        return end < 0 ? path : path.substring(0, end) + "/...";
    }

    @Override
    public String toString() {
        return query == null ? path : path + "?" + query;
    }
}

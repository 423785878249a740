package org.nakhoda.apiserver.request.representation;

/**
 * Returns an earlier equal string where it still knows one. Labels and selectable fields repeat across a hundred thousand stored objects.
 * Threads that race here only lose a string.
 */
final class StringPool {

    private static final int LONGEST = 64;
    private static final String[] RECENT = new String[1 << 13];

    private StringPool() {}

    static String shared(String text) {
        if (text.length() > LONGEST) {
            return text;
        }
        int slot = text.hashCode() & (RECENT.length - 1);
        String known = RECENT[slot];
        if (text.equals(known)) {
            return known;
        }
        RECENT[slot] = text;
        return text;
    }
}

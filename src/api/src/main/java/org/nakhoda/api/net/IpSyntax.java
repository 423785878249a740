package org.nakhoda.api.net;

import java.util.Arrays;
import java.util.HexFormat;

/** The text forms of IP addresses. Stricter than {@code InetAddress}, which also accepts {@code 127.1}, brackets, zones and host names. */
final class IpSyntax {
    private static final int IPV6_BYTES = 16;

    private IpSyntax() {}

    /** Four decimal numbers without leading zeros, which some parsers read as octal. Returns null for anything else. */
    static byte[] ipv4(String text) {
        byte[] bytes = new byte[4];
        int start = 0;
        for (int i = 0; i < 4; i++) {
            int end = i < 3 ? text.indexOf('.', start) : text.length();
            int octet = decimal(text, start, end);
            if (octet < 0 || octet > 255) {
                return null;
            }
            bytes[i] = (byte) octet;
            start = end + 1;
        }
        return bytes;
    }

    /** One to three decimal digits without a leading zero. Returns -1 for anything else. */
    static int decimal(String text, int start, int end) {
        int length = end - start;
        if (length < 1 || length > 3 || length > 1 && text.charAt(start) == '0') {
            return -1;
        }
        int value = 0;
        for (int i = start; i < end; i++) {
            char c = text.charAt(i);
            if (c < '0' || c > '9') {
                return -1;
            }
            value = value * 10 + c - '0';
        }
        return value;
    }

    /**
     * Eight groups of up to four hexadecimal digits. "::" may replace one run of zero groups, and an IPv4 address the last two groups.
     * Returns null for anything else.
     */
    static byte[] ipv6(String text) {
        byte[] bytes = new byte[IPV6_BYTES];
        int filled = 0;
        int gap = text.startsWith("::") ? 0 : -1;
        int at = gap < 0 ? 0 : 2;
        while (at < text.length()) {
            if (filled == IPV6_BYTES) {
                return null;
            }
            int colon = text.indexOf(':', at);
            int end = colon < 0 ? text.length() : colon;
            if (colon < 0 && text.indexOf('.', at) >= 0) {
                byte[] last = ipv4(text.substring(at));
                if (filled > IPV6_BYTES - 4 || last == null) {
                    return null;
                }
                System.arraycopy(last, 0, bytes, filled, 4);
                filled += 4;
                break;
            }
            int group = group(text, at, end);
            if (group < 0) {
                return null;
            }
            bytes[filled++] = (byte) (group >> 8);
            bytes[filled++] = (byte) group;
            if (colon < 0) {
                break;
            }
            at = colon + 1;
            if (at == text.length()) {
                return null;
            }
            if (text.charAt(at) == ':') {
                if (gap >= 0) {
                    return null;
                }
                gap = filled;
                at++;
            }
        }
        if (gap < 0 ? filled < IPV6_BYTES : filled == IPV6_BYTES) {
            return null;
        }
        if (gap >= 0) {
            int after = filled - gap;
            System.arraycopy(bytes, gap, bytes, IPV6_BYTES - after, after);
            Arrays.fill(bytes, gap, IPV6_BYTES - after, (byte) 0);
        }
        return bytes;
    }

    /** Returns -1 unless the text is one to four hexadecimal digits. */
    private static int group(String text, int start, int end) {
        if (end == start || end - start > 4) {
            return -1;
        }
        int value = 0;
        for (int i = start; i < end; i++) {
            int digit = HexFormat.isHexDigit(text.charAt(i)) ? HexFormat.fromHexDigit(text.charAt(i)) : -1;
            if (digit < 0) {
                return -1;
            }
            value = value << 4 | digit;
        }
        return value;
    }

    static String formatIpv4(byte[] bytes) {
        return (bytes[0] & 255) + "." + (bytes[1] & 255) + "." + (bytes[2] & 255) + "." + (bytes[3] & 255);
    }

    /** Lower case, with the longest run of zero groups shortened (RFC 5952). */
    static String formatIpv6(byte[] bytes) {
        int[] groups = new int[8];
        for (int i = 0; i < 8; i++) {
            groups[i] = (bytes[2 * i] & 255) << 8 | bytes[2 * i + 1] & 255;
        }
        int zerosAt = -1;
        int zeros = 1;
        for (int i = 0; i < 8; i++) {
            int run = 0;
            while (i + run < 8 && groups[i + run] == 0) {
                run++;
            }
            if (run > zeros) {
                zeros = run;
                zerosAt = i;
            }
            i += run;
        }
        StringBuilder canonical = new StringBuilder();
        for (int i = 0; i < 8; i++) {
            if (i == zerosAt) {
                canonical.append("::");
                i += zeros - 1;
            } else {
                boolean separated = canonical.length() == 0 || canonical.charAt(canonical.length() - 1) == ':';
                canonical.append(separated ? "" : ":").append(Integer.toHexString(groups[i]));
            }
        }
        return canonical.toString();
    }
}

package org.nakhoda.api.net;

import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.Optional;

/**
 * An IPv4 or IPv6 address. Parsing never queries a name service, and {@link #toString} is the canonical form.
 *
 * <p>An IPv4-mapped address such as {@code ::ffff:127.0.0.1} is an IPv6 address and differs from {@code 127.0.0.1}. A socket treats the two
 * alike, so {@link #isLoopback} and the other classifications look at the IPv4 address inside.
 */
public final class IpAddress implements Comparable<IpAddress> {
    private static final byte[] MAPPED_PREFIX = {0, 0, 0, 0, 0, 0, 0, 0, 0, 0, -1, -1};

    private final byte[] bytes;

    private IpAddress(byte[] bytes) {
        this.bytes = bytes;
    }

    /** Empty if the text is null or not exactly an address. */
    public static Optional<IpAddress> tryParse(String text) {
        if (text == null) {
            return Optional.empty();
        }
        return Optional.ofNullable(text.indexOf(':') < 0 ? IpSyntax.ipv4(text) : IpSyntax.ipv6(text))
                .map(IpAddress::new);
    }

    /** @throws IllegalArgumentException if the text is not an address */
    public static IpAddress parse(String text) {
        return tryParse(text).orElseThrow(() -> new IllegalArgumentException("\"" + text + "\" is not an IP address"));
    }

    /** @param bytes 4 or 16, in network order */
    public static IpAddress of(byte[] bytes) {
        if (bytes.length != 4 && bytes.length != 16) {
            throw new IllegalArgumentException("an IP address has 4 or 16 bytes, not " + bytes.length);
        }
        return new IpAddress(bytes.clone());
    }

    public static IpAddress of(InetAddress address) {
        return new IpAddress(address.getAddress());
    }

    /** @param bits 32 or 128 */
    public static IpAddress of(BigInteger number, int bits) {
        byte[] bytes = new byte[bits / 8];
        for (int i = 0; i < bytes.length; i++) {
            bytes[i] = number.shiftRight(bits - 8 * (i + 1)).byteValue();
        }
        return of(bytes);
    }

    public boolean isIpv4() {
        return bytes.length == 4;
    }

    public boolean isIpv6() {
        return !isIpv4();
    }

    /** 32 or 128. */
    public int bits() {
        return bytes.length * 8;
    }

    /** Whether this is an IPv4 address in IPv6 notation, {@code ::ffff:a.b.c.d}. */
    public boolean isMapped() {
        return isIpv6() && Arrays.equals(bytes, 0, MAPPED_PREFIX.length, MAPPED_PREFIX, 0, MAPPED_PREFIX.length);
    }

    /** The IPv4 address inside a mapped address, otherwise this address. */
    public IpAddress unmapped() {
        return isMapped() ? new IpAddress(Arrays.copyOfRange(bytes, MAPPED_PREFIX.length, bytes.length)) : this;
    }

    /** {@code 0.0.0.0} or {@code ::}. */
    public boolean isUnspecified() {
        return toInetAddress().isAnyLocalAddress();
    }

    public boolean isLoopback() {
        return toInetAddress().isLoopbackAddress();
    }

    /** {@code 169.254.0.0/16} or {@code fe80::/10}. */
    public boolean isLinkLocalUnicast() {
        return toInetAddress().isLinkLocalAddress();
    }

    /** {@code 224.0.0.0/24}, or an IPv6 multicast address of link-local scope. */
    public boolean isLinkLocalMulticast() {
        return toInetAddress().isMCLinkLocal();
    }

    /** Not unspecified, loopback, link-local, multicast or broadcast. Private ranges count as global, as in Go. */
    public boolean isGlobalUnicast() {
        boolean broadcast = Arrays.equals(unmapped().bytes, new byte[] {-1, -1, -1, -1});
        return !broadcast
                && !isUnspecified()
                && !isLoopback()
                && !isLinkLocalUnicast()
                && !toInetAddress().isMulticastAddress();
    }

    /** This address with all bits after the first {@code length} cleared. */
    IpAddress masked(int length) {
        byte[] masked = bytes.clone();
        for (int i = length / 8; i < masked.length; i++) {
            masked[i] &= (byte) (i == length / 8 ? 0xff00 >> length % 8 : 0);
        }
        return new IpAddress(masked);
    }

    public byte[] toBytes() {
        return bytes.clone();
    }

    public BigInteger toNumber() {
        return new BigInteger(1, bytes);
    }

    /** A mapped address becomes an {@code Inet4Address}. */
    public InetAddress toInetAddress() {
        try {
            return InetAddress.getByAddress(bytes);
        } catch (UnknownHostException e) {
            throw new IllegalStateException("an IP address has 4 or 16 bytes", e);
        }
    }

    /** As the host of a URL: an IPv6 address is in brackets. */
    public String toUrlHost() {
        return isIpv4() ? toString() : "[" + this + "]";
    }

    /** IPv4 before IPv6, then by number. */
    @Override
    public int compareTo(IpAddress other) {
        int byFamily = Integer.compare(bytes.length, other.bytes.length);
        return byFamily != 0 ? byFamily : Arrays.compareUnsigned(bytes, other.bytes);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof IpAddress address && Arrays.equals(bytes, address.bytes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }

    @Override
    public String toString() {
        if (isIpv4()) {
            return IpSyntax.formatIpv4(bytes);
        }
        return isMapped() ? "::ffff:" + unmapped() : IpSyntax.formatIpv6(bytes);
    }
}

package org.nakhoda.api.net;

import java.math.BigInteger;

/**
 * A network of either family, such as {@code 10.96.0.0/16} or {@code fd00:96::/108}. Places in it are counted from its first
 * address; those beyond 2^62 cannot be counted and are never given out.
 *
 * @param first the first address as a number
 */
public record IpRange(Family family, BigInteger first, int prefixLength) {
    private static final long MOST = 1L << 62;

    /** Kubernetes' two families of addresses, by its names for them. */
    public enum Family {
        IPV4("IPv4", 32),
        IPV6("IPv6", 128);

        private final String text;
        private final int bits;

        Family(String text, int bits) {
            this.text = text;
            this.bits = bits;
        }

        /** {@code IPv4} or {@code IPv6}. */
        public String text() {
            return text;
        }

        /** How long an address is. */
        public int bits() {
            return bits;
        }

        public Family other() {
            return this == IPV4 ? IPV6 : IPV4;
        }

        /** The family of an address. */
        public static Family of(String address) {
            return address.indexOf(':') >= 0 ? IPV6 : IPV4;
        }

        public static Family of(IpAddress address) {
            return address.isIpv4() ? IPV4 : IPV6;
        }
    }

    /**
     * @throws IllegalArgumentException saying what is wrong
     */
    public static IpRange parse(String text) {
        IpPrefix prefix = IpPrefix.parse(text);
        if (!prefix.equals(prefix.masked())) {
            throw new IllegalArgumentException(
                    "\"" + text + "\" has bits set after its prefix; " + prefix.masked() + " is the network");
        }
        return of(prefix);
    }

    /** The network of a prefix. */
    public static IpRange of(IpPrefix prefix) {
        return new IpRange(
                Family.of(prefix.address()), prefix.masked().address().toNumber(), prefix.length());
    }

    /** The network that an address is in. */
    public static IpRange around(String address, int prefixLength) {
        return of(new IpPrefix(IpAddress.parse(address), prefixLength));
    }

    public IpPrefix toPrefix() {
        return new IpPrefix(IpAddress.of(first, family.bits), prefixLength);
    }

    /** How many addresses can be counted. */
    public long size() {
        int hostBits = family.bits - prefixLength;
        return hostBits >= 62 ? MOST : 1L << hostBits;
    }

    /** The address {@code index} places after the first, in canonical form. */
    public String address(long index) {
        if (index < 0 || index >= size()) {
            throw new IndexOutOfBoundsException(this + " has no address " + index);
        }
        return IpAddress.of(first.add(BigInteger.valueOf(index)), family.bits).toString();
    }

    /** The {@code index}th part of this network with a longer prefix. */
    public IpRange part(int longerPrefix, int index) {
        if (longerPrefix < prefixLength || index < 0 || index >= 1L << Math.min(62, longerPrefix - prefixLength)) {
            throw new IndexOutOfBoundsException(this + " has no /" + longerPrefix + " number " + index);
        }
        return new IpRange(
                family, first.add(BigInteger.valueOf(index).shiftLeft(family.bits - longerPrefix)), longerPrefix);
    }

    /** Whether an address, in whatever form, is one of this network. */
    public boolean contains(String address) {
        return IpAddress.tryParse(address).filter(toPrefix()::contains).isPresent();
    }

    /** Whether services can be given an address: a network's own address is nobody's, nor is IPv4's broadcast address. */
    public boolean usable(String address) {
        if (!contains(address)) {
            return false;
        }
        BigInteger place = IpAddress.parse(address).toNumber().subtract(first);
        BigInteger last = BigInteger.ONE.shiftLeft(family.bits - prefixLength).subtract(BigInteger.ONE);
        return place.signum() > 0 && (family == Family.IPV6 || !place.equals(last));
    }

    public boolean overlaps(IpRange other) {
        return toPrefix().overlaps(other.toPrefix());
    }

    @Override
    public String toString() {
        return toPrefix().toString();
    }
}

package org.nakhoda.api.net;

import java.util.Optional;

/**
 * An address with a prefix length, in CIDR notation such as {@code 10.1.2.3/16}. The address may have bits set after the prefix;
 * {@link #masked} clears them.
 */
public record IpPrefix(IpAddress address, int length) implements Comparable<IpPrefix> {
    public IpPrefix {
        if (length < 0 || length > address.bits()) {
            throw new IllegalArgumentException(address + " cannot have the prefix length " + length);
        }
    }

    /** Empty if the text is null or not exactly a prefix. */
    public static Optional<IpPrefix> tryParse(String text) {
        int slash = text == null ? -1 : text.indexOf('/');
        if (slash < 0) {
            return Optional.empty();
        }
        int length = IpSyntax.decimal(text, slash + 1, text.length());
        return IpAddress.tryParse(text.substring(0, slash))
                .filter(address -> length >= 0 && length <= address.bits())
                .map(address -> new IpPrefix(address, length));
    }

    /** @throws IllegalArgumentException if the text is not a prefix */
    public static IpPrefix parse(String text) {
        return tryParse(text)
                .orElseThrow(() -> new IllegalArgumentException(
                        "\"" + text + "\" is not a network such as 10.96.0.0/16 or fd00:96::/108"));
    }

    /** The prefix that holds only this address. */
    public static IpPrefix of(IpAddress address) {
        return new IpPrefix(address, address.bits());
    }

    /** The network: this prefix with the address bits after it cleared. */
    public IpPrefix masked() {
        return new IpPrefix(address.masked(length), length);
    }

    /** False for an address of the other family. */
    public boolean contains(IpAddress other) {
        return other.bits() == address.bits() && other.masked(length).equals(address.masked(length));
    }

    public boolean contains(IpPrefix other) {
        return other.length >= length && contains(other.address);
    }

    public boolean overlaps(IpPrefix other) {
        return contains(other) || other.contains(this);
    }

    /** By address, then the larger network first. */
    @Override
    public int compareTo(IpPrefix other) {
        int byAddress = address.compareTo(other.address);
        return byAddress != 0 ? byAddress : Integer.compare(length, other.length);
    }

    @Override
    public String toString() {
        return address + "/" + length;
    }
}

package org.nakhoda.api.x509;

import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateParsingException;
import java.util.ArrayList;
import java.util.List;
import org.nakhoda.api.net.IpAddress;

/** The subject alternative names of a certificate or a request for one. As in Kubernetes, names of other types are dropped. */
public record AlternativeNames(List<String> dns, List<IpAddress> addresses, List<String> emails, List<String> uris) {
    public static final AlternativeNames NONE = new AlternativeNames(List.of(), List.of(), List.of(), List.of());

    private static final int EMAIL = 0x81;
    private static final int DNS = 0x82;
    private static final int URI = 0x86;
    private static final int ADDRESS = 0x87;

    public AlternativeNames {
        dns = List.copyOf(dns);
        addresses = List.copyOf(addresses);
        emails = List.copyOf(emails);
        uris = List.copyOf(uris);
    }

    public boolean isEmpty() {
        return equals(NONE);
    }

    static AlternativeNames parse(Der names) throws CertificateParsingException {
        List<String> dns = new ArrayList<>();
        List<IpAddress> addresses = new ArrayList<>();
        List<String> emails = new ArrayList<>();
        List<String> uris = new ArrayList<>();
        for (Der name : names.children()) {
            switch (name.tag()) {
                case DNS -> dns.add(text(name));
                case ADDRESS -> addresses.add(address(name.content()));
                case EMAIL -> emails.add(text(name));
                case URI -> uris.add(text(name));
                default -> {
                    // never reaches a certificate
                }
            }
        }
        return new AlternativeNames(dns, addresses, emails, uris);
    }

    private static String text(Der name) throws CertificateParsingException {
        String text = name.text(StandardCharsets.US_ASCII);
        if (text.chars().anyMatch(Character::isISOControl)) {
            throw new CertificateParsingException("a subject alternative name contains a control character");
        }
        return text;
    }

    private static IpAddress address(byte[] bytes) throws CertificateParsingException {
        if (bytes.length != 4 && bytes.length != 16) {
            throw new CertificateParsingException("an IP address has " + bytes.length + " bytes");
        }
        return IpAddress.of(bytes).unmapped();
    }
}

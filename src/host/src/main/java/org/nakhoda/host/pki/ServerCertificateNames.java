package org.nakhoda.host.pki;

import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.config.settings.Settings;

/** Under which names the servers of a cluster are reached. */
final class ServerCertificateNames {

    private ServerCertificateNames() {}

    static boolean isAddress(String name) {
        return IpAddress.tryParse(name).isPresent();
    }

    static List<String> ofApiServer(Settings settings) {
        Set<String> names = new LinkedHashSet<>(List.of(
                "kubernetes",
                "kubernetes.default",
                "kubernetes.default.svc",
                "kubernetes.default.svc." + settings.clusterDomain(),
                "localhost",
                settings.nodeName(),
                "127.0.0.1",
                settings.nodeAddress(),
                settings.kubernetesServiceAddress()));
        if (isAddress(settings.apiAddress()) && !settings.apiAddress().equals("0.0.0.0")) {
            names.add(settings.apiAddress());
        }
        // Spelled as in a parsed certificate, or it would never seem to match and be issued at every start.
        settings.tlsSans()
                .forEach(name -> names.add(IpAddress.tryParse(name)
                        .map(address -> address.toInetAddress().getHostAddress())
                        .orElse(name)));
        return List.copyOf(names);
    }

    static List<String> ofNode(Settings settings) {
        return List.copyOf(
                new LinkedHashSet<>(List.of("localhost", settings.nodeName(), "127.0.0.1", settings.nodeAddress())));
    }

    /** The DNS names and addresses that a certificate states. */
    static Set<String> of(X509Certificate certificate) throws CertificateParsingException {
        Set<String> names = new TreeSet<>();
        var stated = certificate.getSubjectAlternativeNames();
        for (List<?> entry : stated == null ? new ArrayList<List<?>>() : stated) {
            names.add(entry.get(1).toString());
        }
        return names;
    }
}

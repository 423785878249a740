package org.nakhoda.dist.certificate;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.json.Yaml;
import org.nakhoda.api.json.YamlException;
import org.nakhoda.api.revocation.CertificateId;
import org.nakhoda.api.x509.Pem;
import org.nakhoda.host.UserErrorException;
import tools.jackson.databind.JsonNode;

/** Reads the client certificate from a PEM file or a kubeconfig. */
public final class ClientCertificateReader {
    private ClientCertificateReader() {}

    /**
     * @param pki with the CAs of this cluster
     * @throws UserErrorException unless the file has exactly one client certificate of this cluster
     */
    public static X509Certificate read(Path file, Path pki)
            throws UserErrorException, IOException, GeneralSecurityException {
        List<X509Certificate> authorities = new ArrayList<>();
        for (String name : List.of("ca.crt", "masters-ca.crt")) {
            authorities.add(Pem.certificate(Files.readString(pki.resolve(name))));
        }
        List<X509Certificate> ours = all(file).stream()
                .filter(certificate -> certificate.getBasicConstraints() < 0)
                .filter(certificate -> authorities.stream().anyMatch(ca -> isSignedBy(ca, certificate)))
                .distinct()
                .toList();
        if (ours.isEmpty()) {
            throw new UserErrorException(file + " contains no client certificate that this cluster issued");
        }
        if (ours.size() > 1) {
            throw new UserErrorException(
                    file + " contains several certificates of this cluster; choose one with --serial: "
                            + ours.stream().map(CertificateId::serialNumber).collect(Collectors.joining(", ")));
        }
        return ours.get(0);
    }

    private static List<X509Certificate> all(Path file) throws UserErrorException, IOException {
        String text = Pem.text(Files.readAllBytes(file));
        try {
            if (!Pem.blocks(text).isEmpty()) {
                return Pem.certificates(text);
            }
            List<X509Certificate> found = new ArrayList<>();
            for (JsonNode user : Yaml.parse(text).path("users")) {
                String data = JsonTreeAccessors.text(user, "user", "client-certificate-data");
                String path = JsonTreeAccessors.text(user, "user", "client-certificate");
                if (!data.isEmpty()) {
                    found.add(Pem.certificate(Pem.ofField(data)));
                } else if (!path.isEmpty()) {
                    found.add(Pem.certificate(Pem.text(Files.readAllBytes(file.resolveSibling(path)))));
                }
            }
            return found;
        } catch (CertificateException | YamlException e) {
            throw new UserErrorException(
                    file + " is neither a PEM certificate nor a kubeconfig with one: " + e.getMessage());
        }
    }

    private static boolean isSignedBy(X509Certificate authority, X509Certificate certificate) {
        try {
            certificate.verify(authority.getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }
}

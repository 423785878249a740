package org.nakhoda.host.pki;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.nakhoda.config.datadir.PrivateFiles;

/**
 * {@code apiserver.p12} and {@code truststore.p12}, locked with the password in {@code keystore.password}: what the API
 * server's listener shows, and whose clients it lets in. It lets masters in, too; that they are no users of the cluster is
 * for the API server to see, by who has signed.
 */
record KeyStores(Path directory, Clock clock) {
    static final String ALIAS = "apiserver";
    private static final String TRUSTED = "truststore";

    /**
     * @param needed for which time the certificate that is there has to be valid for staying
     * @param made gets the base names of what was made now
     */
    void prepare(
            CertificateIdentity server,
            CertificateAuthority.Issued authority,
            X509Certificate masters,
            MinimumCertificateValidity needed,
            List<String> made)
            throws IOException, GeneralSecurityException {
        Optional<String> present = password();
        Optional<X509Certificate> shown = shown();
        if (shown.isPresent()
                && Files.exists(trustStore())
                && ClusterPki.serves(shown.get(), server, authority.certificate(), needed)) {
            if (!trusts(present.get(), authority.certificate(), masters)) {
                writeTrusted(present.get(), authority.certificate(), masters);
                made.add(TRUSTED);
            }
            return;
        }
        // the master that runs was told the password when it started
        String password = present.orElseGet(KeyStores::newPassword);
        var issued = new CertificateAuthority(authority.certificate(), authority.key()).issue(server, clock.instant());
        KeyStore keys = empty();
        keys.setKeyEntry(ALIAS, issued.key(), password.toCharArray(), new X509Certificate[] {
            issued.certificate(), authority.certificate()
        });
        PrivateFiles.writeDurably(keyStore(), bytes(keys, password));
        writeTrusted(password, authority.certificate(), masters);
        PrivateFiles.writeDurably(passwordFile(), password);
        made.add(ALIAS);
    }

    private Optional<String> password() throws IOException {
        return Files.exists(passwordFile())
                ? Optional.of(Files.readString(passwordFile()))
                        .filter(password -> !password.trim().isEmpty())
                : Optional.empty();
    }

    private static String newPassword() {
        byte[] random = new byte[16];
        new SecureRandom().nextBytes(random);
        return HexFormat.of().formatHex(random);
    }

    /** What clients of the API server see; empty where there is none, as on a worker, or where it is damaged. */
    Optional<X509Certificate> shown() throws IOException, GeneralSecurityException {
        Optional<String> password = password();
        return password.isPresent() && Files.exists(keyStore())
                ? Optional.ofNullable(
                        (X509Certificate) read(keyStore(), password.get()).getCertificate(ALIAS))
                : Optional.empty();
    }

    private boolean trusts(String password, X509Certificate authority, X509Certificate masters)
            throws IOException, GeneralSecurityException {
        KeyStore trusted = read(trustStore(), password);
        return authority.equals(trusted.getCertificate("ca")) && masters.equals(trusted.getCertificate("masters-ca"));
    }

    /** A damaged store counts as an empty one, so that it is written again. */
    private static KeyStore read(Path file, String password) throws IOException, GeneralSecurityException {
        byte[] content = Files.readAllBytes(file);
        KeyStore store = KeyStore.getInstance("PKCS12");
        try {
            store.load(new ByteArrayInputStream(content), password.toCharArray());
            return store;
        } catch (IOException | CertificateException damaged) {
            return empty();
        }
    }

    private void writeTrusted(String password, X509Certificate authority, X509Certificate masters)
            throws IOException, GeneralSecurityException {
        KeyStore trusted = empty();
        trusted.setCertificateEntry("ca", authority);
        trusted.setCertificateEntry("masters-ca", masters);
        PrivateFiles.writeDurably(trustStore(), bytes(trusted, password));
    }

    Path keyStore() {
        return directory.resolve("apiserver.p12");
    }

    private Path trustStore() {
        return directory.resolve(TRUSTED + ".p12");
    }

    private Path passwordFile() {
        return directory.resolve("keystore.password");
    }

    private static KeyStore empty() throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        return store;
    }

    private static byte[] bytes(KeyStore store, String password) throws IOException, GeneralSecurityException {
        var out = new ByteArrayOutputStream();
        store.store(out, password.toCharArray());
        return out.toByteArray();
    }
}

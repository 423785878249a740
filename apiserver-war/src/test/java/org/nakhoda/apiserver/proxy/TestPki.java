package org.nakhoda.apiserver.proxy;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.UUID;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.bouncycastle.asn1.x509.KeyPurposeId;

/** A certificate authority with an agent and an API server. */
public final class TestPki {
    private static final char[] PASSWORD = "changeit".toCharArray();

    private final Path store;

    public TestPki(Path directory) throws IOException, GeneralSecurityException {
        this(directory, true);
    }

    /** @param made false to go on with what is there */
    public TestPki(Path directory, boolean made) throws IOException, GeneralSecurityException {
        store = directory.resolve("all.p12");
        if (!made) {
            return;
        }
        KeyStore none = KeyStore.getInstance("PKCS12");
        none.load(null, PASSWORD);
        save(none, store);
        change(keys -> {
            keys.authority("ca", "CN=test-ca", "");
            keys.authority("kubelet-ca", "CN=test-kubelet-ca", "");
            keys.signed("client", "CN=kube-apiserver-kubelet-client", "ca", "", KeyPurposeId.id_kp_clientAuth);
            keys.authority("front-ca", "CN=test-front-proxy-ca", "");
            keys.signed("front", "CN=front-proxy-client", "front-ca", "", KeyPurposeId.id_kp_clientAuth);
        });
        KeyStore all = load();
        pem(directory.resolve("ca.crt"), "CERTIFICATE", all.getCertificate("ca").getEncoded());
        pem(
                directory.resolve("apiserver-kubelet-client.crt"),
                "CERTIFICATE",
                all.getCertificate("client").getEncoded());
        pem(
                directory.resolve("apiserver-kubelet-client.key"),
                "PRIVATE KEY",
                all.getKey("client", PASSWORD).getEncoded());
        pem(
                directory.resolve("kubelet-ca.crt"),
                "CERTIFICATE",
                all.getCertificate("kubelet-ca").getEncoded());
        frontProxy(directory);
    }

    /** The authority of masters, in {@code masters-ca.crt}. */
    public void mastersAuthority(Path directory) throws IOException, GeneralSecurityException {
        change(keys -> keys.authority("masters-ca", "CN=test-masters-ca", ""));
        pem(
                directory.resolve("masters-ca.crt"),
                "CERTIFICATE",
                load().getCertificate("masters-ca").getEncoded());
    }

    /** Certificate and key of a master, in {@code master.crt} and {@code master.key}. */
    public X509Certificate master(Path directory, String name) throws IOException, GeneralSecurityException {
        X509Certificate certificate = client("CN=nakhoda:master:" + name, "masters-ca");
        String alias = alias("CN=nakhoda:master:" + name, "masters-ca");
        pem(directory.resolve("master.crt"), "CERTIFICATE", certificate.getEncoded());
        pem(
                directory.resolve("master.key"),
                "PRIVATE KEY",
                load().getKey(alias, PASSWORD).getEncoded());
        return certificate;
    }

    /** A client's certificate, of the authority with that alias. */
    public X509Certificate client(String subject, String authority) throws IOException, GeneralSecurityException {
        String alias = alias(subject, authority);
        change(keys -> keys.signed(
                alias, subject, authority, "", KeyPurposeId.id_kp_clientAuth, KeyPurposeId.id_kp_serverAuth));
        return (X509Certificate) load().getCertificate(alias);
    }

    /** Of a client that presents the certificate which {@link #client} has created last for this subject. */
    public SSLContext tlsOf(String subject, String authority) throws GeneralSecurityException, IOException {
        return tls(alias(subject, authority));
    }

    private static String alias(String subject, String authority) {
        return "client " + subject.replaceAll("[^a-z0-9]", "-") + " " + authority;
    }

    private void frontProxy(Path directory) throws IOException, GeneralSecurityException {
        KeyStore all = load();
        pem(
                directory.resolve("front-proxy-ca.crt"),
                "CERTIFICATE",
                all.getCertificate("front-ca").getEncoded());
        pem(
                directory.resolve("front-proxy-client.crt"),
                "CERTIFICATE",
                all.getCertificate("front").getEncoded());
        pem(
                directory.resolve("front-proxy-client.key"),
                "PRIVATE KEY",
                all.getKey("front", PASSWORD).getEncoded());
    }

    /** What makes keys in the store's file. */
    private interface Maker {
        void make(TestCertificates certificates) throws GeneralSecurityException, IOException;
    }

    private void change(Maker maker) throws GeneralSecurityException, IOException {
        KeyStore all = load();
        maker.make(new TestCertificates(all, PASSWORD));
        save(all, store);
    }

    private static void save(KeyStore keys, Path file) throws GeneralSecurityException, IOException {
        Path incoming = file.resolveSibling("incoming.p12");
        try (OutputStream out = Files.newOutputStream(incoming)) {
            keys.store(out, PASSWORD);
        }
        Files.move(incoming, file, StandardCopyOption.ATOMIC_MOVE);
    }

    private static void pem(Path file, String type, byte[] der) throws IOException {
        Files.writeString(
                file,
                "-----BEGIN " + type + "-----\n" + Base64.getMimeEncoder().encodeToString(der) + "\n-----END " + type
                        + "-----\n");
    }

    private KeyStore load() throws GeneralSecurityException, IOException {
        return KeyStore.getInstance(store.toFile(), PASSWORD);
    }

    /** The key stores of the API's port, with a new certificate each time, which is returned. */
    public Certificate apiServer() throws GeneralSecurityException, IOException {
        change(keys -> keys.signed("apiserver", "CN=kube-apiserver", "ca", "ip:127.0.0.1"));
        Files.writeString(store.resolveSibling("keystore.password"), new String(PASSWORD));
        save(trusted(), store.resolveSibling("truststore.p12"));
        save(identity("apiserver"), store.resolveSibling("apiserver.p12"));
        return load().getCertificate("apiserver");
    }

    /** Of a client with a certificate for this key. */
    public SSLContext clientTls(String subject, KeyPair pair) throws GeneralSecurityException, IOException {
        change(keys -> keys.signed("user", pair, subject, "ca", "", KeyPurposeId.id_kp_clientAuth));
        return tls("user");
    }

    /** The agent of a node on loopback. */
    public SSLContext agentTls(String node) throws GeneralSecurityException, IOException {
        return agentTls("CN=system:node:" + node + ",O=system:nodes", "kubelet-ca");
    }

    public SSLContext agentTls(String subject, String authority) throws GeneralSecurityException, IOException {
        String alias = "agent" + UUID.randomUUID();
        change(keys -> keys.signed(alias, subject, authority, "ip:127.0.0.1"));
        return tls(alias);
    }

    /** A server with a new certificate for these names, such as {@code dns:localhost,ip:127.0.0.1}. */
    public SSLContext serverTls(String names) throws GeneralSecurityException, IOException {
        String alias = "server" + UUID.randomUUID();
        change(keys -> keys.signed(alias, "CN=" + alias, "ca", names));
        return tls(alias);
    }

    /** What proves a holder of the client certificate. */
    public KeyManager clientIdentity() throws GeneralSecurityException, IOException {
        return keys("client").getKeyManagers()[0];
    }

    private KeyStore identity(String alias) throws GeneralSecurityException, IOException {
        KeyStore identity = KeyStore.getInstance("PKCS12");
        identity.load(null, PASSWORD);
        KeyStore all = load();
        identity.setKeyEntry(alias, all.getKey(alias, PASSWORD), PASSWORD, all.getCertificateChain(alias));
        return identity;
    }

    private KeyManagerFactory keys(String alias) throws GeneralSecurityException, IOException {
        KeyManagerFactory keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(identity(alias), PASSWORD);
        return keys;
    }

    /** A server for this address that takes certificates of the cluster's and, if there is one, of the masters' authority. */
    private SSLContext tls(String alias) throws GeneralSecurityException, IOException {
        return clientTls(keys(alias).getKeyManagers());
    }

    private KeyStore trusted() throws GeneralSecurityException, IOException {
        KeyStore all = load();
        KeyStore trusted = KeyStore.getInstance("PKCS12");
        trusted.load(null, PASSWORD);
        trusted.setCertificateEntry("ca", all.getCertificate("ca"));
        if (all.containsAlias("masters-ca")) {
            trusted.setCertificateEntry("masters-ca", all.getCertificate("masters-ca"));
        }
        return trusted;
    }

    /** Trusts these authorities, and shows what it is given. */
    public SSLContext clientTls(KeyManager... shown) throws GeneralSecurityException, IOException {
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(trusted());
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(shown, trust.getTrustManagers(), null);
        return tls;
    }
}

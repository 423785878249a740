package org.nakhoda.apiserver.extension.client;

import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.nakhoda.api.x509.Pem;
import org.nakhoda.apiserver.extension.client.ExtensionClient.Peer;

/**
 * Trusts a server whose certificate is signed by the configured CAs and has the expected name. Where the peer has a name, a certificate for
 * the address that was dialled is not enough, which it would be for the JDK.
 */
final class ExtensionTrustManager extends X509ExtendedTrustManager {
    private static final int DNS_NAME = 2;

    private final X509ExtendedTrustManager authorities;
    private final Peer peer;

    private ExtensionTrustManager(X509ExtendedTrustManager authorities, Peer peer) {
        this.authorities = authorities;
        this.peer = peer;
    }

    static ExtensionTrustManager of(Peer peer) throws GeneralSecurityException {
        TrustManagerFactory factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(peer.caBundle().isEmpty() || peer.insecure() ? null : bundle(peer.caBundle()));
        for (TrustManager manager : factory.getTrustManagers()) {
            if (manager instanceof X509ExtendedTrustManager authorities) {
                return new ExtensionTrustManager(authorities, peer);
            }
        }
        throw new GeneralSecurityException("no X.509 trust manager is available");
    }

    private static KeyStore bundle(String pem) throws GeneralSecurityException {
        try {
            KeyStore trusted = KeyStore.getInstance("PKCS12");
            trusted.load(null, null);
            int number = 0;
            for (Certificate certificate : Pem.certificates(pem)) {
                trusted.setCertificateEntry("ca" + number++, certificate);
            }
            return trusted;
        } catch (IOException e) {
            throw new GeneralSecurityException(e);
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        if (peer.insecure()) {
            return;
        }
        if (peer.serverName().isEmpty()) {
            authorities.checkServerTrusted(chain, type, engine);
        } else {
            authorities.checkServerTrusted(chain, type);
            requireName(chain[0]);
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        throw new CertificateException("only SSLEngine connections are supported");
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        throw new CertificateException("cannot verify a server without its connection");
    }

    private void requireName(X509Certificate certificate) throws CertificateException {
        Collection<List<?>> names = certificate.getSubjectAlternativeNames();
        if (names != null) {
            for (List<?> name : names) {
                if (name.get(0).equals(DNS_NAME) && matches(name.get(1).toString(), peer.serverName())) {
                    return;
                }
            }
        }
        throw new CertificateException(
                "certificate is valid for " + (names == null ? List.of() : names) + ", not " + peer.serverName());
    }

    /** A star stands for the whole of the first label (RFC 6125). */
    private static boolean matches(String pattern, String name) {
        String wanted = name.toLowerCase(Locale.ROOT);
        String given = pattern.toLowerCase(Locale.ROOT);
        int dot = wanted.indexOf('.');
        return given.equals(wanted)
                || given.startsWith("*.") && dot > 0 && given.substring(1).equals(wanted.substring(dot));
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        throw new CertificateException("only servers are checked here");
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        throw new CertificateException("only servers are checked here");
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        throw new CertificateException("only servers are checked here");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return authorities.getAcceptedIssuers();
    }
}

package org.nakhoda.apiserver.transport.netty;

import io.netty.handler.ssl.ApplicationProtocolConfig;
import io.netty.handler.ssl.ApplicationProtocolConfig.Protocol;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectedListenerFailureBehavior;
import io.netty.handler.ssl.ApplicationProtocolConfig.SelectorFailureBehavior;
import io.netty.handler.ssl.ApplicationProtocolNames;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.nakhoda.db.identity.ReloadingKeyManager;

/**
 * The API server's certificate, and the CAs of the client certificates that it accepts.
 *
 * @param keys shows in each handshake the certificate that is there then
 */
public record ServerTlsContext(KeyManager keys, X509TrustManager clients) {
    private static final int SESSIONS = 1_000;

    /** @param pki the cluster's folder of keys, as the launcher has made it */
    public static ServerTlsContext in(Path pki) throws IOException, GeneralSecurityException {
        String password = Files.readString(pki.resolve("keystore.password")).strip();
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(KeyStore.getInstance(pki.resolve("truststore.p12").toFile(), password.toCharArray()));
        return new ServerTlsContext(
                ReloadingKeyManager.ofKeyStore(pki.resolve("apiserver.p12"), password),
                (X509TrustManager) trust.getTrustManagers()[0]);
    }

    /** Whether a chain that somebody else's TLS has taken is one that ours would take. */
    public boolean trusts(X509Certificate[] chain) {
        try {
            clients.checkClientTrusted(chain, chain[0].getPublicKey().getAlgorithm());
            return true;
        } catch (CertificateException e) {
            return false;
        }
    }

    /** Java's own TLS: Netty's BoringSSL is little faster, and takes no client certificates with keys of P-521 . */
    SslContext context() throws SSLException {
        return SslContextBuilder.forServer(keys)
                .sslProvider(SslProvider.JDK)
                .trustManager(clients)
                .clientAuth(ClientAuth.OPTIONAL)
                .protocols("TLSv1.3", "TLSv1.2")
                .sessionCacheSize(SESSIONS)
                .applicationProtocolConfig(new ApplicationProtocolConfig(
                        Protocol.ALPN,
                        SelectorFailureBehavior.NO_ADVERTISE,
                        SelectedListenerFailureBehavior.ACCEPT,
                        ApplicationProtocolNames.HTTP_2,
                        ApplicationProtocolNames.HTTP_1_1))
                .build();
    }
}

package org.nakhoda.db.raft;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.function.Predicate;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.security.TlsConf.CertificatesConf;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslProvider;
import org.nakhoda.db.identity.ReloadingKeyManager;

/**
 * What a master proves itself with and whom it believes: PEM files. The authority is read once; the own certificate may be
 * renewed, and new connections show the new one.
 *
 * <p>Both sides of every connection show a certificate of the masters' authority, and the one who connects also compares the
 * other's address with the names in it, as for HTTPS.
 *
 * @param authority the masters' authority
 * @param certificate this master's, for server and client authentication
 * @param key its private key, PKCS#8
 * @param revoked whether a caller's certificate is revoked; must not block
 */
public record RaftTls(Path authority, Path certificate, Path key, Predicate<X509Certificate> revoked) {
    public RaftTls(Path authority, Path certificate, Path key) {
        this(authority, certificate, key, any -> false);
    }

    /** The files' names in the folder of keys. */
    public static RaftTls in(Path pki) {
        return new RaftTls(pki.resolve("masters-ca.crt"), pki.resolve("master.crt"), pki.resolve("master.key"));
    }

    public RaftTls withRevoked(Predicate<X509Certificate> isRevoked) {
        return new RaftTls(authority, certificate, key, isRevoked);
    }

    /**
     * The Java platform's TLS: OpenSSL, which Ratis takes for servers else, is unpacked to the folder for temporary files, where
     * execution may be forbidden, and can be loaded by one class loader of a process only.
     */
    GrpcTlsConfig config() throws IOException {
        return GrpcTlsConfig.newBuilder()
                .setTrustCertificates(new CertificatesConf(authority.toFile()))
                .setKeyManager(identity())
                .setMutualTls(true)
                .setSslProvider(SslProvider.JDK)
                .setProtocols("TLSv1.3")
                .build();
    }

    private ReloadingKeyManager identity() throws IOException {
        try {
            return ReloadingKeyManager.ofPem(certificate, key);
        } catch (GeneralSecurityException e) {
            throw new IOException("the master's certificate " + certificate + " cannot be used: " + e.getMessage(), e);
        }
    }
}

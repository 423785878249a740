package org.nakhoda.db.identity;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.X509ExtendedKeyManager;
import org.nakhoda.api.x509.Pem;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Shows in each handshake the certificate that its file holds at that moment. Certificates are renewed while their users run;
 * connections that are there go on as they began. Where a new one cannot be used the one before stays.
 *
 * <p>Whoever renews a certificate writes its key first: that there is another pair is seen by the certificate's file.
 */
public final class ReloadingKeyManager extends X509ExtendedKeyManager {
    private static final Logger LOG = LoggerFactory.getLogger(ReloadingKeyManager.class);
    private static final char[] NO_PASSWORD = new char[0];
    private static final char NUMBERED = ':';

    private final Path file;
    private final Source source;

    /** By number, and never removed: a handshake asks several times and has to hear of one pair. There are few, one a year. */
    private final Map<String, X509ExtendedKeyManager> pairs = new ConcurrentHashMap<>();

    private final Object lock = new Object();

    private volatile Latest latest;

    @GuardedBy("lock")
    private Version refused;

    private interface Source {
        X509ExtendedKeyManager read() throws IOException, GeneralSecurityException;
    }

    /** A file that was moved into another's place is another one, though it may be as old. */
    private record Version(Object file, FileTime written) {
        static Version of(Path file) throws IOException {
            BasicFileAttributes attributes = Files.readAttributes(file, BasicFileAttributes.class);
            return new Version(attributes.fileKey(), attributes.lastModifiedTime());
        }
    }

    private record Latest(Version version, int number, X509ExtendedKeyManager pair) {}

    private ReloadingKeyManager(Path file, Source source) throws IOException, GeneralSecurityException {
        this.file = file;
        this.source = source;
        // in this order: what is written in between is read once more
        Version version = Version.of(file);
        this.latest = new Latest(version, 0, source.read());
        pairs.put("0", latest.pair());
    }

    /** @param key PKCS#8, not encrypted */
    public static ReloadingKeyManager ofPem(Path certificate, Path key) throws IOException, GeneralSecurityException {
        return new ReloadingKeyManager(certificate, () -> {
            Certificate[] chain =
                    Pem.certificates(Files.readAllBytes(certificate)).toArray(Certificate[]::new);
            KeyStore store = KeyStore.getInstance("PKCS12");
            store.load(null, NO_PASSWORD);
            store.setKeyEntry("own", Pem.privateKey(Files.readString(key)), NO_PASSWORD, chain);
            return managerOf(store, NO_PASSWORD);
        });
    }

    /** @param password of the store and of the key in it; stays the same */
    public static ReloadingKeyManager ofKeyStore(Path file, String password)
            throws IOException, GeneralSecurityException {
        char[] secret = password.toCharArray();
        return new ReloadingKeyManager(file, () -> managerOf(KeyStore.getInstance(file.toFile(), secret), secret));
    }

    private static X509ExtendedKeyManager managerOf(KeyStore store, char[] password) throws GeneralSecurityException {
        KeyManagerFactory factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        factory.init(store, password);
        for (KeyManager manager : factory.getKeyManagers()) {
            if (manager instanceof X509ExtendedKeyManager pair) {
                return pair;
            }
        }
        throw new GeneralSecurityException("no X.509 key manager is available");
    }

    /** How often the certificate has been another one: who keeps connections knows by it when to make new ones. */
    public int renewals() {
        return latest().number();
    }

    private Latest latest() {
        Latest known = latest;
        try {
            Version version = Version.of(file);
            return version.equals(known.version()) ? known : renewed(version);
        } catch (IOException e) {
            LOG.debug("Failed to check {} for a new certificate, keeping the current one", file, e);
            return known;
        }
    }

    private Latest renewed(Version version) {
        synchronized (lock) {
            Latest before = latest;
            if (version.equals(before.version())) {
                return before;
            }
            try {
                Latest renewed = new Latest(version, before.number() + 1, source.read());
                pairs.put(Integer.toString(renewed.number()), renewed.pair());
                latest = renewed;
                LOG.info("Loaded the new certificate in {}; new connections use it", file);
                return renewed;
            } catch (IOException | GeneralSecurityException e) {
                if (!version.equals(refused)) {
                    refused = version;
                    LOG.error("Failed to load the new certificate in {}, keeping the previous one", file, e);
                }
                return before;
            }
        }
    }

    private String choose(Function<X509ExtendedKeyManager, String> choice) {
        Latest present = latest();
        String alias = choice.apply(present.pair());
        return alias == null ? null : present.number() + "" + NUMBERED + alias;
    }

    private <T> T chosen(String numbered, Function<X509ExtendedKeyManager, Function<String, T>> question) {
        int end = numbered == null ? -1 : numbered.indexOf(NUMBERED);
        X509ExtendedKeyManager pair = end < 0 ? null : pairs.get(numbered.substring(0, end));
        return pair == null ? null : question.apply(pair).apply(numbered.substring(end + 1));
    }

    @Override
    public String chooseClientAlias(String[] types, Principal[] issuers, Socket socket) {
        return choose(pair -> pair.chooseClientAlias(types, issuers, socket));
    }

    @Override
    public String chooseEngineClientAlias(String[] types, Principal[] issuers, SSLEngine engine) {
        return choose(pair -> pair.chooseEngineClientAlias(types, issuers, engine));
    }

    @Override
    public String chooseServerAlias(String type, Principal[] issuers, Socket socket) {
        return choose(pair -> pair.chooseServerAlias(type, issuers, socket));
    }

    @Override
    public String chooseEngineServerAlias(String type, Principal[] issuers, SSLEngine engine) {
        return choose(pair -> pair.chooseEngineServerAlias(type, issuers, engine));
    }

    @Override
    public X509Certificate[] getCertificateChain(String alias) {
        return chosen(alias, pair -> pair::getCertificateChain);
    }

    @Override
    public PrivateKey getPrivateKey(String alias) {
        return chosen(alias, pair -> pair::getPrivateKey);
    }

    @Override
    public String[] getClientAliases(String type, Principal[] issuers) {
        String alias = chooseClientAlias(new String[] {type}, issuers, null);
        return alias == null ? null : new String[] {alias};
    }

    @Override
    public String[] getServerAliases(String type, Principal[] issuers) {
        String alias = chooseServerAlias(type, issuers, null);
        return alias == null ? null : new String[] {alias};
    }
}

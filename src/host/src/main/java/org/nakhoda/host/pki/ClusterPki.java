package org.nakhoda.host.pki;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;
import org.nakhoda.api.x509.Pem;
import org.nakhoda.api.x509.Subject;
import org.nakhoda.client.certificate.KubeletCa;
import org.nakhoda.config.datadir.PrivateFiles;
import org.nakhoda.config.settings.Settings;

/**
 * The files in {@code DATA/pki}. What is there and still right stays; what is missing, is for other names, was signed by
 * another authority or nears its end ({@link MinimumCertificateValidity}) is issued again. The authorities and the service accounts' key are made
 * once: everything ever signed hangs on them.
 *
 * <p>There are three authorities. Who is certified by the first, {@code ca}, is a user or a server of the cluster. Who is
 * certified by {@code front-proxy-ca} may speak for anybody: it signs the certificate alone by which servers that extend the
 * API know that a request, with its caller's name in a header, came through the API server; the cluster's own servers do not
 * trust it. Who is certified by {@code masters-ca} is a master, with all that masters do among themselves, and no user.
 * Agents' serving certificates come from the {@link KubeletCa}, which is derived from the first.
 */
public final class ClusterPki {
    static final List<String> AUTHORITIES = List.of("ca", "masters-ca", "front-proxy-ca");

    private static final String SERVING = "kubelet";

    /** The base names of the client certificates that {@link #replace} takes. */
    public static final List<String> REPLACEABLE =
            List.of("admin", "apiserver-kubelet-client", "controller-manager", "kubelet-client", "scheduler");

    private final Path directory;
    private final Clock clock;

    public ClusterPki(Path directory, Clock clock) {
        this.directory = directory;
        this.clock = clock;
    }

    /**
     * All that a master's machine needs, before its processes start.
     *
     * @return the files' base names that were made now
     * @throws GeneralSecurityException if what is there cannot be read as keys or certificates
     */
    public List<String> prepare(Settings settings) throws IOException, GeneralSecurityException {
        PrivateFiles.createDirectory(directory);
        List<String> made = new ArrayList<>();
        boolean accounts = Files.exists(directory.resolve("sa.key")) && Files.exists(directory.resolve("sa.pub"));
        // beside the administrator's: a new process takes a second or two for each RSA key
        FutureTask<KeyPair> accountKey =
                new FutureTask<>(() -> CertificateAuthority.newKeyPair(CertificateIdentity.Keys.RSA));
        if (!accounts) {
            new Thread(accountKey, "account key").start();
        }
        requireValid(authority("ca", "nakhoda-ca", made).certificate());
        MinimumCertificateValidity needed = MinimumCertificateValidity.of(clock.instant(), settings.nodeName());
        node(settings, needed, made);
        master(settings, needed, made);
        if (!accounts) {
            storeAccountKey(accountKey);
            made.add("sa");
        }
        return made;
    }

    /**
     * What the running processes need. A node's own certificates are its agent's affair, which asks the cluster for them. Each
     * process takes up what is new by itself.
     *
     * @return the files' base names that were made now
     * @throws GeneralSecurityException if what is there cannot be read as keys or certificates
     * @throws IOException if an authority is missing, too: the processes would not know another one
     */
    public List<String> renew(Settings settings) throws IOException, GeneralSecurityException {
        for (String authority : AUTHORITIES) {
            if (!Files.exists(certificateFile(authority)) || !Files.exists(keyFile(authority))) {
                throw new IOException(directory + " has no " + authority + ".crt with its key");
            }
        }
        List<String> made = new ArrayList<>();
        MinimumCertificateValidity needed = MinimumCertificateValidity.of(clock.instant(), settings.nodeName());
        if (settings.controlPlaneOnly()) {
            node(settings, needed, made);
        }
        master(settings, needed, made);
        return made;
    }

    /**
     * Issues client certificates again, with new keys, however long the present ones are valid.
     *
     * @param files some of {@link #REPLACEABLE}
     */
    public void replace(Settings settings, List<String> files) throws IOException, GeneralSecurityException {
        CertificateAuthority.Issued ca = load("ca");
        List<CertificateIdentity> identities = new ArrayList<>(clients());
        identities.add(nodeClient(settings));
        for (CertificateIdentity identity : identities) {
            if (files.contains(identity.file())) {
                store(
                        identity.file(),
                        new CertificateAuthority(ca.certificate(), ca.key()).issue(identity, clock.instant()));
            }
        }
    }

    private static CertificateIdentity nodeClient(Settings settings) {
        return CertificateIdentity.client("kubelet-client", "system:node:" + settings.nodeName(), "system:nodes");
    }

    private void master(Settings settings, MinimumCertificateValidity needed, List<String> made)
            throws IOException, GeneralSecurityException {
        CertificateAuthority.Issued authority = authority("ca", "nakhoda-ca", made);
        for (CertificateIdentity client : clients()) {
            ensure(client, authority, needed, made);
        }
        CertificateAuthority.Issued masters = authority("masters-ca", "nakhoda-masters-ca", made);
        ensure(
                CertificateIdentity.peer(
                        "master", Subject.MASTER_PREFIX + settings.nodeName(), ServerCertificateNames.ofNode(settings)),
                masters,
                needed,
                made);
        new KeyStores(directory, clock)
                .prepare(
                        CertificateIdentity.server(
                                KeyStores.ALIAS,
                                "kube-apiserver",
                                Optional.empty(),
                                ServerCertificateNames.ofApiServer(settings)),
                        authority,
                        masters.certificate(),
                        needed,
                        made);
        ensure(
                CertificateIdentity.client("front-proxy-client", "front-proxy-client"),
                authority("front-proxy-ca", "front-proxy-ca", made),
                needed,
                made);
    }

    private void node(Settings settings, MinimumCertificateValidity needed, List<String> made)
            throws IOException, GeneralSecurityException {
        CertificateAuthority.Issued authority = load("ca");
        String name = "system:node:" + settings.nodeName();
        ensure(nodeClient(settings), authority, needed, made);
        X509Certificate kubeletCa = kubeletCa(authority, made);
        List<String> names = Stream.of(settings.nodeName(), settings.nodeAddress())
                .distinct()
                .toList();
        Optional<X509Certificate> intact = intact(SERVING);
        if (intact.isPresent()) {
            X509Certificate present = intact.get();
            Set<String> stated = ServerCertificateNames.of(present);
            CertificateIdentity identity = serving(name, List.copyOf(stated));
            // one of the cluster CA stays until the agent replaces it: during an upgrade, other masters trust no other
            if (stated.containsAll(names)
                    && (serves(present, identity, kubeletCa, needed)
                            || serves(present, identity, authority.certificate(), needed))) {
                return;
            }
        }
        KubeletCa signer = KubeletCa.derive(authority.certificate(), authority.key());
        store(
                SERVING,
                new CertificateAuthority(signer.certificate(), signer.key())
                        .issue(serving(name, names), clock.instant()));
        made.add(SERVING);
    }

    private static CertificateIdentity serving(String user, List<String> names) {
        return CertificateIdentity.server(SERVING, user, Optional.of(Subject.NODES), names);
    }

    /** Derives the certificate only if the file is missing or belongs to another cluster CA, because that slows a start down. */
    private X509Certificate kubeletCa(CertificateAuthority.Issued authority, List<String> made)
            throws IOException, GeneralSecurityException {
        Path file = directory.resolve(KubeletCa.FILE);
        Optional<X509Certificate> intact = readable(file);
        if (intact.isPresent()) {
            X509Certificate present = intact.get();
            if (present.getSerialNumber().equals(authority.certificate().getSerialNumber())
                    && present.getNotAfter().compareTo(authority.certificate().getNotAfter()) == 0) {
                return present;
            }
        }
        X509Certificate derived =
                KubeletCa.derive(authority.certificate(), authority.key()).certificate();
        PrivateFiles.writeDurably(file, Pem.encode(Pem.CERTIFICATE, derived.getEncoded()));
        made.add("kubelet-ca");
        return derived;
    }

    private static List<CertificateIdentity> clients() {
        return List.of(
                CertificateIdentity.person("admin", "kubernetes-admin", "system:masters"),
                CertificateIdentity.client("apiserver-kubelet-client", "kube-apiserver-kubelet-client"),
                CertificateIdentity.client("scheduler", "system:kube-scheduler"),
                CertificateIdentity.client("controller-manager", "system:kube-controller-manager"));
    }

    private CertificateAuthority.Issued authority(String file, String name, List<String> made)
            throws IOException, GeneralSecurityException {
        boolean certificate = Files.exists(certificateFile(file));
        boolean key = Files.exists(keyFile(file));
        if (certificate && key) {
            return load(file);
        }
        // A new CA would silently lock out every node and kubeconfig.
        if ((certificate || key) && !Files.exists(unfinished(file))) {
            throw lostAuthority((key ? certificateFile(file) : keyFile(file)) + " is missing");
        }
        var authority = CertificateAuthority.create(name, clock.instant());
        store(file, authority);
        made.add(file);
        return authority;
    }

    private void storeAccountKey(Future<KeyPair> coming) throws IOException, GeneralSecurityException {
        KeyPair pair;
        try {
            pair = coming.get();
        } catch (ExecutionException e) {
            throw new GeneralSecurityException(e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while generating the service account key", e);
        }
        PrivateFiles.writeDurably(
                directory.resolve("sa.pub"),
                Pem.encode("PUBLIC KEY", pair.getPublic().getEncoded()));
        PrivateFiles.writeDurably(
                directory.resolve("sa.key"),
                Pem.encode("PRIVATE KEY", pair.getPrivate().getEncoded()));
    }

    private void ensure(
            CertificateIdentity identity,
            CertificateAuthority.Issued authority,
            MinimumCertificateValidity needed,
            List<String> made)
            throws IOException, GeneralSecurityException {
        Optional<X509Certificate> present = intact(identity.file());
        if (present.isPresent() && serves(present.get(), identity, authority.certificate(), needed)) {
            return;
        }
        store(
                identity.file(),
                new CertificateAuthority(authority.certificate(), authority.key()).issue(identity, clock.instant()));
        made.add(identity.file());
    }

    /**
     * Whether a certificate can stay in use.
     *
     * @param needed for which time
     */
    static boolean serves(
            X509Certificate certificate,
            CertificateIdentity identity,
            X509Certificate authority,
            MinimumCertificateValidity needed)
            throws GeneralSecurityException {
        try {
            certificate.verify(authority.getPublicKey());
        } catch (GeneralSecurityException e) {
            return false;
        }
        String name = "CN=" + identity.commonName();
        String subject = identity.organization().map(o -> name + ",O=" + o).orElse(name);
        return certificate.getSubjectX500Principal().equals(new X500Principal(subject))
                && ServerCertificateNames.of(certificate).equals(new TreeSet<>(identity.names()))
                && needed.within(certificate);
    }

    /** Loads a CA. */
    private CertificateAuthority.Issued load(String file) throws IOException, GeneralSecurityException {
        X509Certificate certificate = readable(certificateFile(file))
                .orElseThrow(() -> lostAuthority(certificateFile(file) + " contains no PEM certificate"));
        try {
            return new CertificateAuthority.Issued(certificate, Pem.privateKey(text(keyFile(file))));
        } catch (GeneralSecurityException e) {
            throw lostAuthority(keyFile(file) + " contains no unencrypted PKCS #8 key (BEGIN PRIVATE KEY)");
        }
    }

    private GeneralSecurityException lostAuthority(String problem) {
        return new GeneralSecurityException(problem + ". Restore it from a backup or another master. " + startOver());
    }

    private String startOver() {
        return "Otherwise delete " + directory
                + " to get new CAs; all tokens and kubeconfigs then stop working, and other"
                + " machines have to join again";
    }

    /** Java does not check the dates of a CA that it trusts, but kubectl and other clients do. */
    private void requireValid(X509Certificate authority) throws GeneralSecurityException {
        Instant now = clock.instant();
        Instant from = authority.getNotBefore().toInstant();
        Instant until = authority.getNotAfter().toInstant();
        if (now.isBefore(from) || now.isAfter(until)) {
            throw new GeneralSecurityException("this machine's time is " + now.truncatedTo(ChronoUnit.SECONDS)
                    + ", but the cluster's CA is valid from " + from + " to " + until
                    + ". If the clock is wrong, correct it. " + startOver());
        }
    }

    /** Empty if the certificate or its key is missing, half replaced or damaged. It is then issued again. */
    private Optional<X509Certificate> intact(String file) throws IOException {
        if (!Files.exists(keyFile(file)) || Files.exists(unfinished(file))) {
            return Optional.empty();
        }
        try {
            Pem.privateKey(text(keyFile(file)));
        } catch (GeneralSecurityException damaged) {
            return Optional.empty();
        }
        return readable(certificateFile(file));
    }

    private static Optional<X509Certificate> readable(Path file) throws IOException {
        try {
            return Files.exists(file) ? Optional.of(Pem.certificate(text(file))) : Optional.empty();
        } catch (CertificateException damaged) {
            return Optional.empty();
        }
    }

    private static String text(Path file) throws IOException {
        return Pem.text(Files.readAllBytes(file));
    }

    /** The certificate comes last: by it those who use the two see that there are others. */
    private void store(String file, CertificateAuthority.Issued issued) throws IOException, GeneralSecurityException {
        PrivateFiles.write(unfinished(file), "");
        PrivateFiles.writeDurably(keyFile(file), issued.keyPem());
        PrivateFiles.writeDurably(certificateFile(file), issued.certificatePem());
        Files.delete(unfinished(file));
    }

    /** There while key and certificate may not belong together. */
    private Path unfinished(String file) {
        return directory.resolve("." + file + ".unfinished");
    }

    private Path certificateFile(String file) {
        return directory.resolve(file + ".crt");
    }

    private Path keyFile(String file) {
        return directory.resolve(file + ".key");
    }
}

package org.nakhoda.host.certificate;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.util.Optional;
import java.util.Set;
import org.nakhoda.api.x509.Pem;

/**
 * A key and its certificate, {@code NAME.key} and {@code NAME.crt} in PEM, which only their owner reads. One without the other
 * is worthless, so they change together:
 *
 * <pre>
 *   old key, old certificate --> new key beside the old one --> new certificate (from here on the new ones count)
 *     --> new key in the old one's place
 * </pre>
 *
 * {@link #current} ends what a crash has left in between.
 */
public final class CertificateFiles {
    private final Path directory;
    private final String name;

    public CertificateFiles(Path directory, String name) {
        this.directory = directory;
        this.name = name;
    }

    public Path certificate() {
        return directory.resolve(name + ".crt");
    }

    public Path key() {
        return directory.resolve(name + ".key");
    }

    private Path nextKey() {
        return directory.resolve(name + ".key.next");
    }

    /**
     * The certificate in use; empty if there is none, or none with its key. Only for who replaces it: another process would
     * take a replacement that is under way for one that was cut off.
     */
    public Optional<X509Certificate> current() throws IOException, GeneralSecurityException {
        if (!Files.exists(certificate())) {
            Files.deleteIfExists(nextKey());
            return Optional.empty();
        }
        X509Certificate certificate = Pem.certificate(Files.readString(certificate()));
        if (Files.exists(nextKey())) {
            if (belongsTo(nextKey(), certificate.getPublicKey())) {
                Files.move(nextKey(), key(), StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
            } else {
                Files.delete(nextKey());
            }
        }
        return Files.exists(key()) ? Optional.of(certificate) : Optional.empty();
    }

    public void replace(KeyWithCertificate signed) throws IOException {
        Files.createDirectories(directory);
        write(nextKey(), Pem.encode(Pem.PRIVATE_KEY, signed.key().getEncoded()));
        write(certificate(), signed.certificate());
        Files.move(nextKey(), key(), StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    private static boolean belongsTo(Path file, PublicKey certified) throws IOException, GeneralSecurityException {
        PrivateKey key = Pem.privateKey(Files.readString(file));
        byte[] something = {1};
        Signature signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign(key);
        signature.update(something);
        byte[] signed = signature.sign();
        if (!certified.getAlgorithm().equals("EC")) {
            return false;
        }
        signature.initVerify(certified);
        signature.update(something);
        return signature.verify(signed);
    }

    /** All or nothing, also after a power failure. */
    private static void write(Path file, String text) throws IOException {
        Path incoming = file.resolveSibling("." + file.getFileName() + ".new");
        Files.deleteIfExists(incoming);
        try (FileChannel out = FileChannel.open(
                incoming,
                Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")))) {
            ByteBuffer bytes = ByteBuffer.wrap(text.getBytes(StandardCharsets.US_ASCII));
            while (bytes.hasRemaining()) {
                out.write(bytes);
            }
            out.force(true);
        }
        Files.move(incoming, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }
}

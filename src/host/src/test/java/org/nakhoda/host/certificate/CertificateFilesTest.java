package org.nakhoda.host.certificate;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.StringWriter;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Instant;
import java.util.Date;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemWriter;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CertificateFilesTest {
    @TempDir
    private Path folder;

    private CertificateFiles files;
    private KeyWithCertificate first;
    private KeyWithCertificate second;

    @BeforeEach
    void aNodeWithItsFirstCertificate() throws Exception {
        files = new CertificateFiles(folder.resolve("pki"), "kubelet");
        first = signed("CN=first");
        second = signed("CN=second");
        files.replace(first);
    }

    @Test
    void theKeyAndTheCertificateAreForTheirOwnerOnly() throws Exception {
        assertThat(subject()).isEqualTo("CN=first");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(files.key())))
                .isEqualTo("rw-------");
        assertThat(new CertificateFiles(folder, "nobody").current()).isEmpty();
    }

    @Test
    void aCrashBeforeTheNewCertificateIsThereLeavesTheOldPair() throws Exception {
        String oldKey = Files.readString(files.key());
        Files.writeString(folder.resolve("pki/kubelet.key.next"), key(second));

        assertThat(subject()).isEqualTo("CN=first");
        assertThat(files.key()).hasContent(oldKey);
        assertThat(folder.resolve("pki/kubelet.key.next")).doesNotExist();
    }

    @Test
    void aCrashBeforeTheNewKeyIsInItsPlaceIsMadeGood() throws Exception {
        Files.writeString(folder.resolve("pki/kubelet.key.next"), key(second));
        Files.writeString(files.certificate(), second.certificate());

        assertThat(subject()).isEqualTo("CN=second");
        assertThat(files.key()).hasContent(key(second));
        assertThat(folder.resolve("pki/kubelet.key.next")).doesNotExist();
    }

    private String subject() throws Exception {
        return files.current().orElseThrow().getSubjectX500Principal().getName();
    }

    private String key(KeyWithCertificate signed) throws Exception {
        CertificateFiles other = new CertificateFiles(folder.resolve("other"), "kubelet");
        other.replace(signed);
        return Files.readString(other.key());
    }

    private static KeyWithCertificate signed(String name) throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(256);
        KeyPair keys = generator.generateKeyPair();
        Instant now = Instant.now();
        byte[] der = new JcaX509v3CertificateBuilder(
                        new X500Name(name),
                        BigInteger.ONE,
                        Date.from(now),
                        Date.from(now.plusSeconds(3600)),
                        new X500Name(name),
                        keys.getPublic())
                .build(new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate()))
                .getEncoded();
        StringWriter pem = new StringWriter();
        try (PemWriter writer = new PemWriter(pem)) {
            writer.writeObject(new PemObject("CERTIFICATE", der));
        }
        return new KeyWithCertificate(keys.getPrivate(), pem.toString());
    }
}

package org.nakhoda.apiserver.security.authn;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigInteger;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.Optional;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.Test;
import org.nakhoda.api.revocation.CertificateId;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.apiserver.console.LoginCredentialChecks;
import org.nakhoda.apiserver.console.session.LoginCredential;
import org.nakhoda.apiserver.security.authn.Authenticator.Credentials;
import org.nakhoda.db.identity.MasterTlsIdentity;

/** Certificates that earlier releases could be tricked into signing authenticate nobody. */
class WronglyIssuedCertificatesTest {
    private static final int OWN_SERIAL_BITS = 127;
    private static final int OPENSSL_SERIAL_BITS = 159;
    private static final Duration SIGNER_BACKDATE = Duration.ofMinutes(5);
    private static final Duration LAUNCHER_BACKDATE = Duration.ofHours(1);

    @Test
    void twoCommonNames() throws Exception {
        X509Certificate user = signed("O=system:nodes,CN=system:node:w,CN=system:kube-controller-manager");

        assertThatThrownBy(() -> authenticate(user))
                .isInstanceOf(ApiException.class)
                .hasMessageContaining("more than one common name");
        assertThat(MasterTlsIdentity.nameOf(signed("CN=x,CN=nakhoda:master:a"))).isEmpty();
        assertThat(MasterTlsIdentity.nameOf(signed("CN=nakhoda:master:a"))).contains("a");
    }

    @Test
    void anEmptyOrRepeatedUid() throws Exception {
        String uid = ",1.3.6.1.4.1.57683.2=";

        assertThat(authenticate(signed("CN=x")).uid()).isEmpty();
        assertThat(authenticate(signed("CN=x" + uid + "a1")).uid()).isEqualTo("a1");
        for (String subject : new String[] {"CN=x" + uid + "#0c00", "CN=x" + uid + "a1" + uid + "a2"}) {
            assertThatThrownBy(() -> authenticate(signed(subject)))
                    .isInstanceOf(ApiException.class)
                    .hasMessageContaining("empty or repeated");
        }
    }

    @Test
    void systemMastersFromTheSigningController() {
        for (String subject : new String[] {"O=system:masters,CN=x", "O=a+O=system:masters,CN=x"}) {
            assertThatThrownBy(() -> authenticate(signed(subject)))
                    .isInstanceOf(ApiException.class)
                    .hasMessageContaining("cannot be in the group");
        }
    }

    @Test
    void aConsoleSessionThatDoesNotNameItsCertificateEnds() throws Exception {
        LoginCredentialChecks proofs = new LoginCredentialChecks(null, Optional.empty(), id -> false);
        X509Certificate certificate = signed("CN=x");
        UserInfo user = authenticate(certificate);

        assertThat(proofs.isRevoked(new LoginCredential(user, "", "", LoginCredential.NO_END, Optional.empty())))
                .isTrue();
        assertThat(proofs.isRevoked(new LoginCredential(
                        user, "", "", LoginCredential.NO_END, CertificateId.ifReadable(certificate))))
                .isFalse();
    }

    @Test
    void administratorsAndUsersWithSeveralGroupsStillAuthenticate() throws Exception {
        String admin = "O=system:masters,CN=admin";

        assertThat(authenticate(certificate(admin, OWN_SERIAL_BITS, LAUNCHER_BACKDATE))
                        .groups())
                .contains("system:masters");
        assertThat(authenticate(certificate(admin, OPENSSL_SERIAL_BITS, Duration.ZERO))
                        .groups())
                .contains("system:masters");
        assertThat(authenticate(signed("O=a+O=b,CN=x")).groups()).contains("a", "b");
    }

    private static UserInfo authenticate(X509Certificate certificate) {
        return new ClientCertificateAuthenticator(Clock.systemUTC())
                .authenticate(new Credentials(certificate, null))
                .orElseThrow();
    }

    private static X509Certificate signed(String subject) throws Exception {
        return certificate(subject, OWN_SERIAL_BITS, SIGNER_BACKDATE);
    }

    private static X509Certificate certificate(String subject, int serialBits, Duration backdate) throws Exception {
        KeyPair keys = KeyPairGenerator.getInstance("EC").generateKeyPair();
        Instant now = Instant.now();
        return new JcaX509CertificateConverter()
                .getCertificate(new JcaX509v3CertificateBuilder(
                                new X500Name("CN=ca"),
                                BigInteger.ONE.shiftLeft(serialBits - 1),
                                Date.from(now.minus(backdate)),
                                Date.from(now.plus(Duration.ofDays(365))),
                                new X500Name(subject),
                                keys.getPublic())
                        .addExtension(
                                Extension.extendedKeyUsage, false, new ExtendedKeyUsage(KeyPurposeId.id_kp_clientAuth))
                        .build(new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate())));
    }
}

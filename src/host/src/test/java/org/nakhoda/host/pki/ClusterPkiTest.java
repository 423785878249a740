package org.nakhoda.host.pki;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.FileInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.Signature;
import java.security.cert.CertPathValidator;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.security.auth.x500.X500Principal;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.api.x509.Pem;
import org.nakhoda.config.resolver.SettingsFile;
import org.nakhoda.config.settings.Setting;
import org.nakhoda.config.settings.Settings;

class ClusterPkiTest {
    private static final Instant NOW = Instant.parse("2026-11-01T00:00:00Z");

    @TempDir
    Path directory;

    @Test
    void everyCertificateChainsToTheClustersAuthority() throws Exception {
        prepare(NOW, "10.0.0.5");

        for (String name :
                List.of("admin", "apiserver-kubelet-client", "kubelet-client", "scheduler", "controller-manager")) {
            assertThatCode(() -> validate(certificate(name))).as(name).doesNotThrowAnyException();
        }
        assertThatCode(() -> validate(apiServerCertificate())).doesNotThrowAnyException();
    }

    @Test
    void furtherNamesAreAddedToTheApiServersCertificateOnce() throws Exception {
        prepare(NOW, "10.0.0.5");
        Settings settings = SettingsFile.with(
                settings(directory, "10.0.0.5"),
                Map.of(Setting.TLS_SAN, "API.example.com,*.example.org,203.0.113.7,2001:db8::7"));
        ClusterPki pki = new ClusterPki(directory, Clock.fixed(NOW, ZoneOffset.UTC));

        assertThat(pki.prepare(settings)).hasSize(1);

        assertThat(apiServerCertificate().getSubjectAlternativeNames())
                .contains(
                        List.of(2, "api.example.com"),
                        List.of(2, "*.example.org"),
                        List.of(7, "203.0.113.7"),
                        List.of(7, "2001:db8:0:0:0:0:0:7"));
        assertThat(pki.prepare(settings)).isEmpty();
    }

    @Test
    void theAgentsCertificateIsNotTrustedByApiClients() throws Exception {
        prepare(NOW, "10.0.0.5");

        assertThatThrownBy(() -> validate(certificate("kubelet"))).isInstanceOf(GeneralSecurityException.class);
        certificate("kubelet").verify(certificate("kubelet-ca").getPublicKey());
        assertThat(ServerCertificateNames.of(certificate("kubelet"))).containsExactlyInAnyOrder("node-1", "10.0.0.5");
    }

    @Test
    void everyMasterDerivesTheSameKubeletCa() throws Exception {
        prepare(NOW, "10.0.0.5");
        X509Certificate first = certificate("kubelet-ca");
        Files.delete(directory.resolve("kubelet-ca.crt"));

        assertThat(prepare(NOW.plusSeconds(1000), "10.0.0.5")).containsExactly("kubelet-ca");

        assertThat(certificate("kubelet-ca")).isEqualTo(first);
        first.verify(first.getPublicKey());
        assertThat(first.getPublicKey()).isNotEqualTo(certificate("ca").getPublicKey());
    }

    @Test
    void anAgentsCertificateOfAnEarlierReleaseIsLeftToTheAgent() throws Exception {
        prepare(NOW, "10.0.0.5");
        var old = new CertificateAuthority(
                        certificate("ca"), Pem.privateKey(Files.readString(directory.resolve("ca.key"))))
                .issue(
                        CertificateIdentity.server(
                                "kubelet",
                                "system:node:node-1",
                                Optional.of("system:nodes"),
                                List.of("localhost", "node-1", "127.0.0.1", "10.0.0.5")),
                        NOW);
        Files.writeString(directory.resolve("kubelet.crt"), old.certificatePem());
        Files.writeString(directory.resolve("kubelet.key"), old.keyPem());

        assertThat(prepare(NOW, "10.0.0.5")).isEmpty();
    }

    @Test
    void theApiServerIsKnownByEveryNameThatClientsUse() throws Exception {
        prepare(NOW, "10.0.0.5");

        assertThat(ServerCertificateNames.of(apiServerCertificate()))
                .containsExactlyInAnyOrder(
                        "kubernetes",
                        "kubernetes.default",
                        "kubernetes.default.svc",
                        "kubernetes.default.svc.cluster.local",
                        "localhost",
                        "node-1",
                        "127.0.0.1",
                        "10.0.0.5",
                        "10.96.0.1");
    }

    @Test
    void clientsAreNamedAfterTheirComponentAndMayNotServe() throws Exception {
        prepare(NOW, "10.0.0.5");

        assertThat(certificate("admin").getSubjectX500Principal())
                .isEqualTo(new X500Principal("CN=kubernetes-admin,O=system:masters"));
        assertThat(certificate("kubelet-client").getSubjectX500Principal())
                .isEqualTo(new X500Principal("CN=system:node:node-1,O=system:nodes"));
        assertThat(certificate("admin").getExtendedKeyUsage()).containsExactly("1.3.6.1.5.5.7.3.2");
        assertThat(certificate("kubelet").getExtendedKeyUsage()).containsExactly("1.3.6.1.5.5.7.3.1");
        assertThat(certificate("admin").getBasicConstraints()).isEqualTo(-1);
        assertThat(certificate("ca").getKeyUsage()[5]).as("keyCertSign").isTrue();
    }

    @Test
    void privateKeysBelongToTheirCertificatesAndAreReadableByTheirOwnerOnly() throws Exception {
        prepare(NOW, "10.0.0.5");

        // the administrator's key goes to clients of all kinds, some of which read RSA alone
        belongs("admin", "SHA256withRSA");
        belongs("scheduler", "SHA256withECDSA");
        try (var files = Files.list(directory)) {
            assertThat(files).isNotEmpty().allSatisfy(file -> assertThat(
                            PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                    .isEqualTo("rw-------"));
        }
    }

    private void belongs(String name, String algorithm) throws Exception {
        var signature = Signature.getInstance(algorithm);
        signature.initSign(Pem.privateKey(Files.readString(directory.resolve(name + ".key"))));
        signature.update((byte) 7);
        byte[] signed = signature.sign();
        signature.initVerify(certificate(name).getPublicKey());
        signature.update((byte) 7);
        assertThat(signature.verify(signed)).isTrue();
    }

    @Test
    void aSecondStartMakesNothing() throws Exception {
        prepare(NOW, "10.0.0.5");

        assertThat(prepare(NOW.plus(Duration.ofDays(300)), "10.0.0.5")).isEmpty();
    }

    @Test
    void whoMaySpeakForOthersIsCertifiedByAnAuthorityOfItsOwn() throws Exception {
        prepare(NOW, "10.0.0.5");

        assertThat(certificate("front-proxy-client").getSubjectX500Principal())
                .isEqualTo(new X500Principal("CN=front-proxy-client"));
        assertThatCode(() -> certificate("front-proxy-client")
                        .verify(certificate("front-proxy-ca").getPublicKey()))
                .doesNotThrowAnyException();
        assertThatThrownBy(() -> validate(certificate("front-proxy-client")))
                .isInstanceOf(GeneralSecurityException.class);
    }

    @Test
    void aClusterFromBeforeTheFrontProxyGetsItsCertificatesAtTheNextStart() throws Exception {
        prepare(NOW, "10.0.0.5");
        for (String file : List.of(
                "front-proxy-ca.crt", "front-proxy-ca.key", "front-proxy-client.crt", "front-proxy-client.key")) {
            Files.delete(directory.resolve(file));
        }

        assertThat(prepare(NOW, "10.0.0.5")).containsExactlyInAnyOrder("front-proxy-ca", "front-proxy-client");
    }

    @Test
    void aMasterIsCertifiedByAnAuthorityOfItsOwnForCallingAndForBeingCalled() throws Exception {
        prepare(NOW, "10.0.0.5");

        X509Certificate master = certificate("master");
        assertThat(master.getSubjectX500Principal()).isEqualTo(new X500Principal("CN=nakhoda:master:node-1"));
        assertThat(master.getExtendedKeyUsage()).containsExactlyInAnyOrder("1.3.6.1.5.5.7.3.1", "1.3.6.1.5.5.7.3.2");
        assertThat(ServerCertificateNames.of(master))
                .containsExactlyInAnyOrder("node-1", "10.0.0.5", "localhost", "127.0.0.1");
        belongs("master", "SHA256withECDSA");
        assertThatCode(() -> master.verify(certificate("masters-ca").getPublicKey()))
                .doesNotThrowAnyException();
        assertThatThrownBy(() -> validate(master)).isInstanceOf(GeneralSecurityException.class);
    }

    @Test
    void aClusterFromBeforeSeveralMastersGetsWhatItLacksAndKeepsItsServersCertificate() throws Exception {
        prepare(NOW, "10.0.0.5");
        X509Certificate server = apiServerCertificate();
        for (String file : List.of("masters-ca.crt", "masters-ca.key", "master.crt", "master.key")) {
            Files.delete(directory.resolve(file));
        }

        assertThat(prepare(NOW, "10.0.0.5")).containsExactlyInAnyOrder("masters-ca", "master", "truststore");
        assertThat(apiServerCertificate()).isEqualTo(server);
        assertThat(trusted()).containsExactlyInAnyOrder(certificate("ca"), certificate("masters-ca"));
    }

    @Test
    void authoritiesThatCameFromAnotherMasterAreUsedForOwnCertificates() throws Exception {
        prepare(NOW, "10.0.0.5");
        Path joined = Files.createDirectory(directory.resolve("joined"));
        for (String name : List.of("ca", "masters-ca", "front-proxy-ca")) {
            Files.copy(directory.resolve(name + ".crt"), joined.resolve(name + ".crt"));
            Files.copy(directory.resolve(name + ".key"), joined.resolve(name + ".key"));
        }
        Files.copy(directory.resolve("sa.key"), joined.resolve("sa.key"));
        Files.copy(directory.resolve("sa.pub"), joined.resolve("sa.pub"));

        List<String> made = prepareIn(joined, NOW, "10.0.0.6");

        assertThat(made).contains("master", "admin").doesNotContain("ca", "masters-ca", "front-proxy-ca", "sa");
        assertThatCode(() -> Pem.certificate(Files.readString(joined.resolve("master.crt")))
                        .verify(certificate("masters-ca").getPublicKey()))
                .doesNotThrowAnyException();
    }

    @Test
    void aNewAddressReplacesTheServersCertificatesOnly() throws Exception {
        prepare(NOW, "10.0.0.5");

        assertThat(prepare(NOW, "10.0.0.6")).containsExactlyInAnyOrder("apiserver", "kubelet", "master");
        assertThat(ServerCertificateNames.of(apiServerCertificate()))
                .contains("10.0.0.6")
                .doesNotContain("10.0.0.5");
        validate(apiServerCertificate());
    }

    @Test
    void certificatesAreRenewedBeforeTheyEndAndTheAuthorityStays() throws Exception {
        prepare(NOW, "10.0.0.5");
        String authority = Files.readString(directory.resolve("ca.crt"));
        String serviceAccountKey = Files.readString(directory.resolve("sa.key"));

        List<String> made = prepare(NOW.plus(Duration.ofDays(340)), "10.0.0.5");

        assertThat(made)
                .hasSize(9)
                .contains("front-proxy-client", "master")
                .doesNotContain("ca", "sa", "front-proxy-ca", "masters-ca");
        assertThat(directory.resolve("ca.crt")).hasContent(authority);
        assertThat(directory.resolve("sa.key")).hasContent(serviceAccountKey);
    }

    @Test
    void whileTheClusterRunsItsNodesAgentRenewsItsOwnCertificates() throws Exception {
        prepare(NOW, "10.0.0.5");
        String password = Files.readString(directory.resolve("keystore.password"));
        X509Certificate node = certificate("kubelet-client");
        Instant later = NOW.plus(Duration.ofDays(340));

        assertThat(renew(later))
                .containsExactlyInAnyOrder(
                        "admin",
                        "apiserver",
                        "apiserver-kubelet-client",
                        "controller-manager",
                        "front-proxy-client",
                        "master",
                        "scheduler");

        assertThat(renew(later)).isEmpty();
        assertThat(certificate("kubelet-client")).isEqualTo(node);
        assertThat(apiServerCertificate().getNotAfter()).isAfter(Date.from(later.plus(Duration.ofDays(300))));
        assertThat(directory.resolve("keystore.password"))
                .as("which the running master was told")
                .hasContent(password);
    }

    @Test
    void anAuthorityThatIsMissingIsNotReplacedWhileTheClusterRuns() throws Exception {
        prepare(NOW, "10.0.0.5");
        Files.delete(directory.resolve("masters-ca.key"));

        assertThatThrownBy(() -> renew(NOW.plus(Duration.ofDays(340))))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("masters-ca");
        assertThat(directory.resolve("masters-ca.key")).doesNotExist();
    }

    @Test
    void aKeyWhoseCertificateWasNotWrittenAnyMoreIsReplacedWithIt() throws Exception {
        prepare(NOW, "10.0.0.5");
        Files.copy(
                directory.resolve("scheduler.key"),
                directory.resolve("master.key"),
                StandardCopyOption.REPLACE_EXISTING);
        Files.createFile(directory.resolve(".master.unfinished"));

        assertThat(renew(NOW)).containsExactly("master");
        belongs("master", "SHA256withECDSA");
        assertThat(renew(NOW)).isEmpty();
    }

    @Test
    void whatWasMadeWhileTheClockWasAheadIsMadeAnew() throws Exception {
        prepare(NOW, "10.0.0.5");
        renew(NOW.plus(Duration.ofDays(1000)));

        assertThat(renew(NOW)).hasSize(7);
        validate(apiServerCertificate());
    }

    @Test
    void whatAPowerLossLeftEmptyIsIssuedAgain() throws Exception {
        prepare(NOW, "10.0.0.5");
        for (String file : List.of(
                "scheduler.crt", "master.key", "kubelet.crt", "kubelet-ca.crt", "apiserver.p12", "truststore.p12")) {
            Files.writeString(directory.resolve(file), "");
        }

        assertThat(prepare(NOW, "10.0.0.5"))
                .containsExactlyInAnyOrder("scheduler", "master", "kubelet", "kubelet-ca", "apiserver");
        Files.writeString(directory.resolve("keystore.password"), "");
        assertThat(prepare(NOW, "10.0.0.5")).containsExactly("apiserver");
        validate(apiServerCertificate());
        assertThat(trusted()).contains(certificate("ca"));
    }

    @Test
    void aCaWhoseKeyIsDamagedOrMissingIsReportedAndNeverReplaced() throws Exception {
        prepare(NOW, "10.0.0.5");
        X509Certificate ca = certificate("ca");

        Files.writeString(directory.resolve("ca.key"), "");
        assertThatThrownBy(() -> prepare(NOW, "10.0.0.5"))
                .hasMessageContaining("ca.key contains no")
                .hasMessageContaining("Restore it");
        Files.delete(directory.resolve("ca.key"));
        assertThatThrownBy(() -> prepare(NOW, "10.0.0.5")).hasMessageContaining("ca.key is missing");

        assertThat(certificate("ca")).isEqualTo(ca);
    }

    @Test
    void aCaFromAClockThatWasAheadIsValidAndAClockOutsideItsDatesIsReported() throws Exception {
        prepare(NOW.plus(Duration.ofDays(30)), "10.0.0.5");

        certificate("ca").checkValidity(Date.from(NOW));
        assertThatThrownBy(() -> prepare(Instant.parse("2018-06-22T11:12:01Z"), "10.0.0.5"))
                .hasMessageContaining("time is 2018-06-22T11:12:01Z");
    }

    @Test
    void aCaWithAnRsaKeySigns() throws Exception {
        KeyPair pair = CertificateAuthority.newKeyPair(CertificateIdentity.Keys.RSA);
        X509Certificate any = CertificateAuthority.create("own", NOW).certificate();

        new CertificateAuthority(any, pair.getPrivate())
                .issue(CertificateIdentity.client("scheduler", "x"), NOW)
                .certificate()
                .verify(pair.getPublic());
    }

    @Test
    void mastersDoNotRenewOnOneDay() {
        assertThat(Stream.of("master-1", "master-2", "master-3")
                        .map(name ->
                                MinimumCertificateValidity.of(NOW, name).until().truncatedTo(ChronoUnit.DAYS)))
                .doesNotHaveDuplicates()
                .allMatch(until -> !until.isBefore(NOW.plus(Duration.ofDays(30))))
                .allMatch(until -> until.isBefore(NOW.plus(Duration.ofDays(40))));
    }

    private List<String> renew(Instant now) throws Exception {
        return new ClusterPki(directory, Clock.fixed(now, ZoneOffset.UTC)).renew(settings(directory, "10.0.0.5"));
    }

    private List<String> prepare(Instant now, String address) throws Exception {
        return prepareIn(directory, now, address);
    }

    private static List<String> prepareIn(Path directory, Instant now, String address) throws Exception {
        return new ClusterPki(directory, Clock.fixed(now, ZoneOffset.UTC)).prepare(settings(directory, address));
    }

    private static Settings settings(Path directory, String address) {
        return Settings.of(Map.of("data-dir", directory.toString(), "node-name", "node-1", "node-address", address));
    }

    private X509Certificate certificate(String name) throws Exception {
        return Pem.certificate(Files.readString(directory.resolve(name + ".crt")));
    }

    private X509Certificate apiServerCertificate() throws Exception {
        KeyStore store = KeyStore.getInstance("PKCS12");
        try (var in = new FileInputStream(directory.resolve("apiserver.p12").toFile())) {
            store.load(
                    in, Files.readString(directory.resolve("keystore.password")).toCharArray());
        }
        return (X509Certificate) store.getCertificate("apiserver");
    }

    private List<X509Certificate> trusted() throws Exception {
        KeyStore store = KeyStore.getInstance(
                directory.resolve("truststore.p12").toFile(),
                Files.readString(directory.resolve("keystore.password")).toCharArray());
        return List.of(
                (X509Certificate) store.getCertificate("ca"), (X509Certificate) store.getCertificate("masters-ca"));
    }

    private void validate(X509Certificate certificate) throws Exception {
        var parameters = new PKIXParameters(Set.of(new TrustAnchor(certificate("ca"), null)));
        parameters.setRevocationEnabled(false);
        parameters.setDate(Date.from(NOW));
        CertPathValidator.getInstance("PKIX")
                .validate(CertificateFactory.getInstance("X.509").generateCertPath(List.of(certificate)), parameters);
    }
}

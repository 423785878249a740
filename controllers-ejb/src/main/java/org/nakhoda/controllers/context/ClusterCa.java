package org.nakhoda.controllers.context;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.ASN1PrintableString;
import org.bouncycastle.asn1.DEROctetString;
import org.bouncycastle.asn1.DERPrintableString;
import org.bouncycastle.asn1.DERUTF8String;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.nakhoda.api.x509.AlternativeNames;
import org.nakhoda.api.x509.CertificateRequest;
import org.nakhoda.api.x509.Pem;
import org.nakhoda.api.x509.Subject;
import org.nakhoda.client.certificate.KubeletCa;

/** The cluster's certificate authority, with its key. Only the API server's process has it. */
public final class ClusterCa {
    private static final Duration LONGEST = Duration.ofDays(365);
    /** Clocks of one cluster may differ by this much. */
    private static final Duration SKEW = Duration.ofMinutes(5);

    private static final SecureRandom RANDOM = new SecureRandom();
    private static final Map<String, Integer> KEY_USAGES = Map.of(
            "signing", KeyUsage.digitalSignature,
            "digital signature", KeyUsage.digitalSignature,
            "content commitment", KeyUsage.nonRepudiation,
            "key encipherment", KeyUsage.keyEncipherment,
            "key agreement", KeyUsage.keyAgreement,
            "data encipherment", KeyUsage.dataEncipherment,
            "encipher only", KeyUsage.encipherOnly,
            "decipher only", KeyUsage.decipherOnly);
    private static final Map<String, KeyPurposeId> PURPOSES = Map.of(
            "any", KeyPurposeId.anyExtendedKeyUsage,
            "client auth", KeyPurposeId.id_kp_clientAuth,
            "server auth", KeyPurposeId.id_kp_serverAuth,
            "code signing", KeyPurposeId.id_kp_codeSigning,
            "email protection", KeyPurposeId.id_kp_emailProtection,
            "s/mime", KeyPurposeId.id_kp_emailProtection,
            "timestamping", KeyPurposeId.id_kp_timeStamping,
            "ocsp signing", KeyPurposeId.id_kp_OCSPSigning);
    /** What Kubernetes keeps of a subject besides the user and the groups. */
    private static final List<ASN1ObjectIdentifier> DESCRIPTIVE_ATTRIBUTES = List.of(
            BCStyle.C, BCStyle.ST, BCStyle.L, BCStyle.STREET, BCStyle.POSTAL_CODE, BCStyle.OU, BCStyle.SERIALNUMBER);

    private final X509Certificate certificate;
    private final PrivateKey key;

    private ClusterCa(X509Certificate certificate, PrivateKey key) {
        this.certificate = certificate;
        this.key = key;
    }

    /**
     * @param certificate its file, in PEM
     * @param key its file, PKCS #8 in PEM
     * @throws GeneralSecurityException if what is in them is of no use
     */
    public static ClusterCa load(Path certificate, Path key) throws IOException, GeneralSecurityException {
        return new ClusterCa(Pem.certificate(Files.readString(certificate)), Pem.privateKey(Files.readString(key)));
    }

    /** The CA for agents' serving certificates that belongs to this one. */
    public ClusterCa kubeletCa() {
        try {
            KubeletCa derived = KubeletCa.derive(certificate, key);
            return new ClusterCa(derived.certificate(), derived.key());
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot derive the kubelet CA from a key that was loaded", e);
        }
    }

    public X509Certificate certificate() {
        return certificate;
    }

    /**
     * Encodes a certificate from parsed values. No bytes of the request are copied.
     *
     * @param wanted gives the key and the alternative names
     * @param usages Kubernetes' names
     * @param lifetime how long it is wanted for; it is never longer than a year, nor than the authority's own
     */
    public X509Certificate sign(
            Subject subject, CertificateRequest wanted, Set<String> usages, Duration lifetime, Instant now)
            throws GeneralSecurityException {
        Instant end = now.plus(lifetime.compareTo(LONGEST) < 0 ? lifetime : LONGEST);
        Instant own = certificate.getNotAfter().toInstant();
        if (!now.isBefore(own)) {
            throw new GeneralSecurityException("the CA certificate expired at " + own);
        }
        X500Name name = encode(subject);
        try {
            var builder = new JcaX509v3CertificateBuilder(
                    certificate,
                    new BigInteger(127, RANDOM).setBit(126),
                    Date.from(now.minus(SKEW)),
                    Date.from(end.isBefore(own) ? end : own),
                    name,
                    wanted.publicKey());
            builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(false));
            int bits = usages.stream()
                    .mapToInt(usage -> KEY_USAGES.getOrDefault(usage, 0))
                    .reduce(0, (one, other) -> one | other);
            if (bits != 0) {
                builder.addExtension(Extension.keyUsage, true, new KeyUsage(bits));
            }
            List<KeyPurposeId> purposes = new ArrayList<>();
            usages.stream()
                    .sorted()
                    .filter(PURPOSES::containsKey)
                    .map(PURPOSES::get)
                    .forEach(purposes::add);
            if (!purposes.isEmpty()) {
                builder.addExtension(
                        Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purposes.toArray(KeyPurposeId[]::new)));
            }
            builder.addExtension(
                    Extension.authorityKeyIdentifier,
                    false,
                    new JcaX509ExtensionUtils().createAuthorityKeyIdentifier(certificate.getPublicKey()));
            if (!wanted.names().isEmpty()) {
                builder.addExtension(
                        Extension.subjectAlternativeName, name.getRDNs().length == 0, encode(wanted.names()));
            }
            String algorithm = key.getAlgorithm().startsWith("EC") ? "SHA256withECDSA" : "SHA256withRSA";
            return new JcaX509CertificateConverter()
                    .getCertificate(builder.build(new JcaContentSignerBuilder(algorithm).build(key)));
        } catch (IOException | OperatorCreationException e) {
            throw new GeneralSecurityException(e);
        }
    }

    /** One attribute per RDN. Values are passed as ASN.1 strings, because the builder would decode text that starts with '#'. */
    private static X500Name encode(Subject subject) {
        X500NameBuilder name = new X500NameBuilder(BCStyle.INSTANCE);
        for (ASN1ObjectIdentifier type : DESCRIPTIVE_ATTRIBUTES) {
            for (Subject.Attribute attribute : subject.others()) {
                if (attribute.type().equals(type.getId())) {
                    name.addRDN(type, encode(attribute.value()));
                }
            }
        }
        subject.organizations().forEach(group -> name.addRDN(BCStyle.O, encode(group)));
        if (!subject.commonName().isEmpty()) {
            name.addRDN(BCStyle.CN, encode(subject.commonName()));
        }
        return name.build();
    }

    private static ASN1Encodable encode(String value) {
        return ASN1PrintableString.isPrintableString(value) ? new DERPrintableString(value) : new DERUTF8String(value);
    }

    private static GeneralNames encode(AlternativeNames names) {
        List<GeneralName> all = new ArrayList<>();
        names.dns().forEach(name -> all.add(new GeneralName(GeneralName.dNSName, name)));
        names.emails().forEach(name -> all.add(new GeneralName(GeneralName.rfc822Name, name)));
        names.addresses()
                .forEach(address ->
                        all.add(new GeneralName(GeneralName.iPAddress, new DEROctetString(address.toBytes()))));
        names.uris().forEach(name -> all.add(new GeneralName(GeneralName.uniformResourceIdentifier, name)));
        return new GeneralNames(all.toArray(GeneralName[]::new));
    }
}

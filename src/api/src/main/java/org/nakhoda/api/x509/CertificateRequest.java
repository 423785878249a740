package org.nakhoda.api.x509;

import java.io.IOException;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateParsingException;
import java.security.interfaces.RSAPublicKey;
import java.security.spec.PSSParameterSpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A certificate request (PKCS #10) with a valid self-signature. The encoded form and all other requested extensions are discarded,
 * so a signer can only use what validation, admission and approvers have seen.
 */
public record CertificateRequest(Subject subject, PublicKey publicKey, AlternativeNames names) {
    private static final String PEM_TYPE = "CERTIFICATE REQUEST";
    private static final int ATTRIBUTES = 0xa0;
    private static final int MIN_RSA_BITS = 1024;
    private static final String EXTENSION_REQUEST = "1.2.840.113549.1.9.14";
    private static final String ALTERNATIVE_NAMES = "2.5.29.17";
    private static final String PSS = "RSASSA-PSS";
    private static final Map<String, String> KEY_ALGORITHMS =
            Map.of("1.2.840.113549.1.1.1", "RSA", "1.2.840.10045.2.1", "EC", "1.3.101.112", "Ed25519");
    private static final Map<String, String> SIGNATURE_ALGORITHMS = Map.of(
            "1.2.840.113549.1.1.5", "SHA1withRSA",
            "1.2.840.113549.1.1.10", PSS,
            "1.2.840.113549.1.1.11", "SHA256withRSA",
            "1.2.840.113549.1.1.12", "SHA384withRSA",
            "1.2.840.113549.1.1.13", "SHA512withRSA",
            "1.2.840.10045.4.1", "SHA1withECDSA",
            "1.2.840.10045.4.3.2", "SHA256withECDSA",
            "1.2.840.10045.4.3.3", "SHA384withECDSA",
            "1.2.840.10045.4.3.4", "SHA512withECDSA",
            "1.3.101.112", "Ed25519");

    /**
     * @param field the value of {@code spec.request}: PEM in base64
     * @throws CertificateParsingException with a message for the sender
     */
    public static CertificateRequest parse(String field) throws CertificateParsingException {
        List<Pem.Block> blocks = Pem.blocks(Pem.ofField(field));
        if (blocks.isEmpty() || !blocks.get(0).type().equals(PEM_TYPE)) {
            throw new CertificateParsingException("PEM block type must be " + PEM_TYPE);
        }
        if (blocks.size() > 1) {
            // an external signer might pick another block than the one that was checked
            throw new CertificateParsingException("must contain only one PEM block");
        }
        return parse(blocks.get(0).der());
    }

    /** @throws CertificateParsingException with a message for the sender */
    public static CertificateRequest parse(byte[] der) throws CertificateParsingException {
        List<Der> request = Der.sequence(der).fields(3, 3);
        List<Der> info = request.get(0).fields(4, 4);
        info.get(0).expect(Der.INTEGER);
        Subject subject = Subject.parse(info.get(1));
        PublicKey key = publicKey(info.get(2));
        AlternativeNames names = names(info.get(3).expect(ATTRIBUTES));
        verify(request.get(0), request.get(1), request.get(2), key);
        return new CertificateRequest(subject, key, names);
    }

    private static PublicKey publicKey(Der info) throws CertificateParsingException {
        String algorithm =
                KEY_ALGORITHMS.get(info.fields(2, 2).get(0).fields(1, 2).get(0).identifier());
        if (algorithm == null) {
            throw new CertificateParsingException("the key must be an RSA, ECDSA or Ed25519 key");
        }
        PublicKey key;
        try {
            key = KeyFactory.getInstance(algorithm).generatePublic(new X509EncodedKeySpec(info.encoded()));
        } catch (GeneralSecurityException
                | RuntimeException e) { // the JDK throws unchecked exceptions for some malformed keys
            throw new CertificateParsingException("the " + algorithm + " key is malformed or not supported", e);
        }
        if (key instanceof RSAPublicKey rsa && rsa.getModulus().bitLength() < MIN_RSA_BITS) {
            throw new CertificateParsingException("an RSA key must have at least " + MIN_RSA_BITS + " bits");
        }
        return key;
    }

    private static AlternativeNames names(Der attributes) throws CertificateParsingException {
        AlternativeNames names = AlternativeNames.NONE;
        Set<String> seen = new HashSet<>();
        for (Der attribute : attributes.children()) {
            List<Der> fields = attribute.fields(2, 2);
            if (!fields.get(0).identifier().equals(EXTENSION_REQUEST)) {
                continue;
            }
            List<Der> values = fields.get(1).expect(Der.SET).children();
            if (values.size() != 1) {
                throw Der.malformed();
            }
            for (Der extension : values.get(0).expect(Der.SEQUENCE).children()) {
                List<Der> parts = extension.fields(2, 3);
                String type = parts.get(0).identifier();
                byte[] value =
                        parts.get(parts.size() - 1).expect(Der.OCTET_STRING).content();
                if (!seen.add(type)) {
                    throw new CertificateParsingException("an extension is requested more than once");
                }
                if (type.equals(ALTERNATIVE_NAMES)) {
                    names = AlternativeNames.parse(Der.sequence(value));
                }
            }
        }
        return names;
    }

    private static void verify(Der signed, Der algorithm, Der value, PublicKey key) throws CertificateParsingException {
        List<Der> fields = algorithm.fields(1, 2);
        String name = SIGNATURE_ALGORITHMS.get(fields.get(0).identifier());
        if (name == null) {
            throw new CertificateParsingException("the signature algorithm is not supported; use SHA-256");
        }
        byte[] bits = value.expect(Der.BIT_STRING).content();
        if (bits.length == 0 || bits[0] != 0) {
            throw Der.malformed();
        }
        boolean valid;
        try {
            Signature signature = Signature.getInstance(name);
            if (name.equals(PSS)) {
                AlgorithmParameters parameters = AlgorithmParameters.getInstance(PSS);
                parameters.init(fields.get(fields.size() - 1).encoded());
                signature.setParameter(parameters.getParameterSpec(PSSParameterSpec.class));
            }
            signature.initVerify(key);
            signature.update(signed.encoded());
            valid = signature.verify(Arrays.copyOfRange(bits, 1, bits.length));
        } catch (GeneralSecurityException | IOException | RuntimeException e) {
            throw new CertificateParsingException(
                    "the signature cannot be verified; use an RSA, P-256, P-384, P-521 or Ed25519 key", e);
        }
        if (!valid) {
            throw new CertificateParsingException("the signature was not made with the request's key");
        }
    }
}

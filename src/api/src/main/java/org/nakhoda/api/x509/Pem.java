package org.nakhoda.api.x509;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;

/** Reads and writes PEM (RFC 7468). Text between blocks is ignored. */
public final class Pem {
    public static final String CERTIFICATE = "CERTIFICATE";
    public static final String PRIVATE_KEY = "PRIVATE KEY";
    public static final String PUBLIC_KEY = "PUBLIC KEY";

    private static final String BEGIN = "-----BEGIN ";
    private static final String DASHES = "-----";
    private static final Pattern TYPE = Pattern.compile("[A-Za-z0-9 .#]{1,64}");
    private static final Pattern WHITESPACE = Pattern.compile("\\s+");
    private static final Base64.Encoder LINES = Base64.getMimeEncoder(64, new byte[] {'\n'});

    private Pem() {}

    /** @param body the text between the block's two boundaries */
    public record Block(String type, String body) {
        /** @throws CertificateParsingException if the body is not plain base64, for example because it has headers */
        public byte[] der() throws CertificateParsingException {
            try {
                return Base64.getDecoder().decode(WHITESPACE.matcher(body).replaceAll(""));
            } catch (IllegalArgumentException e) {
                throw new CertificateParsingException("the PEM block " + type + " is not plain base64", e);
            }
        }

        /** @throws CertificateException if the block is anything but one certificate */
        public X509Certificate certificate() throws CertificateException {
            byte[] der = certificateDer();
            Der.sequence(der); // otherwise the JDK would look for PEM inside the block
            try {
                return (X509Certificate)
                        CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(der));
            } catch (CertificateException e) {
                throw new CertificateParsingException("a PEM block CERTIFICATE is not a valid X.509 certificate", e);
            }
        }

        byte[] certificateDer() throws CertificateParsingException {
            if (!type.equals(CERTIFICATE)) {
                throw new CertificateParsingException("only CERTIFICATE PEM blocks are allowed, found " + type);
            }
            return der();
        }

        @Override
        public String toString() {
            return type; // the body may be a private key
        }
    }

    /** @param type such as {@code CERTIFICATE} or {@code PRIVATE KEY} (PKCS #8) */
    public static String encode(String type, byte[] der) {
        return BEGIN + type + DASHES + "\n" + LINES.encodeToString(der) + "\n-----END " + type + DASHES + "\n";
    }

    /** PEM bytes as text, whatever the encoding of the text between the blocks. */
    public static String text(byte[] pem) {
        return new String(pem, StandardCharsets.ISO_8859_1);
    }

    /**
     * The PEM text in a {@code []byte} field of an API object.
     *
     * @throws CertificateParsingException if the field is not base64
     */
    public static String ofField(String base64) throws CertificateParsingException {
        try {
            return text(Base64.getMimeDecoder().decode(base64));
        } catch (IllegalArgumentException e) {
            throw new CertificateParsingException("the value is not base64", e);
        }
    }

    /** @throws CertificateParsingException if a block is not closed */
    public static List<Block> blocks(String pem) throws CertificateParsingException {
        List<Block> blocks = new ArrayList<>();
        int begin = pem.indexOf(BEGIN);
        while (begin >= 0) {
            int typeEnd = pem.indexOf(DASHES, begin + BEGIN.length());
            String type = typeEnd < 0 ? "" : pem.substring(begin + BEGIN.length(), typeEnd);
            if (!TYPE.matcher(type).matches()) {
                throw new CertificateParsingException("a PEM block has a malformed BEGIN line");
            }
            String boundary = "-----END " + type + DASHES;
            int end = pem.indexOf(boundary, typeEnd + DASHES.length());
            if (end < 0) {
                throw new CertificateParsingException("the PEM block " + type + " has no END line");
            }
            blocks.add(new Block(type, pem.substring(typeEnd + DASHES.length(), end)));
            begin = pem.indexOf(BEGIN, end + boundary.length());
        }
        return List.copyOf(blocks);
    }

    /** All certificates, at least one. Blocks of other types are skipped. */
    public static List<X509Certificate> certificates(String pem) throws CertificateException {
        List<X509Certificate> certificates = new ArrayList<>();
        for (Block block : all(CERTIFICATE, pem)) {
            certificates.add(block.certificate());
        }
        return List.copyOf(certificates);
    }

    /** All certificates, at least one. */
    public static List<X509Certificate> certificates(byte[] pem) throws CertificateException {
        return certificates(text(pem));
    }

    /** The first certificate. */
    public static X509Certificate certificate(String pem) throws CertificateException {
        return all(CERTIFICATE, pem).get(0).certificate();
    }

    /** The first unencrypted PKCS #8 key, elliptic curve or RSA. */
    public static PrivateKey privateKey(String pem) throws GeneralSecurityException {
        var spec = new PKCS8EncodedKeySpec(all(PRIVATE_KEY, pem).get(0).der());
        try {
            return KeyFactory.getInstance("EC").generatePrivate(spec);
        } catch (InvalidKeySpecException notElliptic) {
            return KeyFactory.getInstance("RSA").generatePrivate(spec);
        }
    }

    /** All public keys, at least one, elliptic curve or RSA. */
    public static List<PublicKey> publicKeys(String pem) throws GeneralSecurityException {
        List<PublicKey> keys = new ArrayList<>();
        for (Block block : all(PUBLIC_KEY, pem)) {
            var spec = new X509EncodedKeySpec(block.der());
            try {
                keys.add(KeyFactory.getInstance("RSA").generatePublic(spec));
            } catch (InvalidKeySpecException notRsa) {
                keys.add(KeyFactory.getInstance("EC").generatePublic(spec));
            }
        }
        return List.copyOf(keys);
    }

    private static List<Block> all(String type, String pem) throws CertificateParsingException {
        List<Block> found =
                blocks(pem).stream().filter(block -> block.type().equals(type)).toList();
        if (found.isEmpty()) {
            throw new CertificateParsingException("there is no PEM block " + type);
        }
        return found;
    }
}

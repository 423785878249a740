package org.nakhoda.client.connect;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import org.nakhoda.api.x509.Pem;

/** Of which kind a private key is: the client library has to be told, and takes every key for RSA's otherwise. */
public final class PrivateKeyAlgorithmDetector {
    private static final String EC = "EC";
    private static final String RSA = "RSA";

    private PrivateKeyAlgorithmDetector() {}

    /** @param file a private key in PEM, not encrypted */
    public static String of(Path file) {
        try {
            return ofPem(Files.readString(file));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        }
    }

    public static String ofPem(String pem) {
        try {
            boolean sec1 =
                    Pem.blocks(pem).stream().anyMatch(block -> block.type().equals("EC PRIVATE KEY"));
            return sec1 ? EC : Pem.privateKey(pem).getAlgorithm();
        } catch (GeneralSecurityException e) {
            return RSA;
        }
    }
}

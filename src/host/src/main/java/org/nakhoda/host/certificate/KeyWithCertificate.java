package org.nakhoda.host.certificate;

import java.security.PrivateKey;

/**
 * A private key with the certificate that the cluster has given for it.
 *
 * @param certificate PEM
 */
public record KeyWithCertificate(PrivateKey key, String certificate) {}

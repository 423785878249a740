package org.nakhoda.apiserver.security.revocation;

import java.security.cert.X509Certificate;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.nakhoda.api.revocation.CertificateId;
import org.nakhoda.api.revocation.Revocation;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.status.Reason;
import org.nakhoda.api.x509.Subject;
import org.nakhoda.apiserver.security.authn.Authenticator;
import org.nakhoda.apiserver.security.authn.Authenticator.Credentials;
import org.nakhoda.apiserver.security.authn.MasterCertificateVerifier;
import org.nakhoda.apiserver.security.authn.UserInfo;

/**
 * Rejects revoked certificates and those of removed masters. It comes first among the authenticators and identifies nobody. The check
 * reads the store's memory directly, so it applies as soon as this master has the revocation.
 */
public final class RevocationCheck implements Authenticator {
    private static final int CACHE_LIMIT = 8192;

    private final CertificateInventoryStore records;
    private final MasterCertificateVerifier masters;
    private final Map<X509Certificate, Optional<CertificateId>> ids = new ConcurrentHashMap<>();

    public RevocationCheck(CertificateInventoryStore records, MasterCertificateVerifier masters) {
        this.records = records;
        this.masters = masters;
    }

    @Override
    public Optional<UserInfo> authenticate(Credentials credentials) {
        if (credentials.clientCertificate() != null && isRevoked(credentials.clientCertificate())) {
            throw ApiException.of(Reason.UNAUTHORIZED, "the client certificate is revoked");
        }
        return Optional.empty();
    }

    /** Never waits. */
    public boolean isRevoked(X509Certificate certificate) {
        Optional<CertificateId> id = id(certificate);
        if (id.isEmpty()) {
            return false; // the other authenticators reject it
        }
        return isRevoked(id.get())
                || (id.get().user().startsWith(Subject.MASTER_PREFIX)
                        && !masters.nameOf(certificate).map(records::isMember).orElse(true));
    }

    /** Never waits. */
    public boolean isRevoked(CertificateId certificate) {
        return Revocation.covering(certificate, records).isPresent();
    }

    /** The negation of {@link #isRevoked}, for a certificate that is checked again and again: usually two lookups by name. */
    public BooleanSupplier validity(X509Certificate certificate) {
        Optional<CertificateId> id = id(certificate);
        if (id.isEmpty() || id.get().user().startsWith(Subject.MASTER_PREFIX)) {
            return () -> !isRevoked(certificate);
        }
        String bySerial = Revocation.nameOfSerial(id.get().serialNumber());
        String byUser = Revocation.nameOfUser(id.get().user());
        return () -> (records.revocation(bySerial).isEmpty()
                        && records.revocation(byUser).isEmpty())
                || !isRevoked(certificate);
    }

    private Optional<CertificateId> id(X509Certificate certificate) {
        if (ids.size() >= CACHE_LIMIT) {
            ids.clear();
        }
        return ids.computeIfAbsent(certificate, CertificateId::ifReadable);
    }
}

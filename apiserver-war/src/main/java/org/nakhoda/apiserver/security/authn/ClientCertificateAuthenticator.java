package org.nakhoda.apiserver.security.authn;

import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.Date;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.status.Reason;
import org.nakhoda.api.x509.Subject;

/**
 * Takes the caller from the client certificate: the subject's common name is the user, its organizations are the groups.
 * TLS has verified the chain up to the cluster's CA before a certificate comes here; a certificate is checked again for
 * its validity, because a connection outlives its handshake, and for the extended key usage {@code clientAuth}.
 */
public final class ClientCertificateAuthenticator implements Authenticator {
    private static final String CLIENT_AUTH = "1.3.6.1.5.5.7.3.2";
    private static final String ANY_USAGE = "2.5.29.37.0";
    private static final int CACHE_LIMIT = 1024;

    private final Clock clock;
    private final Map<X509Certificate, UserInfo> subjects = new ConcurrentHashMap<>();

    public ClientCertificateAuthenticator(Clock clock) {
        this.clock = clock;
    }

    @Override
    public Optional<UserInfo> authenticate(Credentials credentials) {
        X509Certificate certificate = credentials.clientCertificate();
        if (certificate == null) {
            return Optional.empty();
        }
        try {
            certificate.checkValidity(Date.from(clock.instant()));
        } catch (CertificateExpiredException e) {
            throw ApiException.of(Reason.UNAUTHORIZED, "the client certificate has expired");
        } catch (CertificateNotYetValidException e) {
            throw ApiException.of(Reason.UNAUTHORIZED, "the client certificate is not valid yet");
        }
        UserInfo user = subjects.get(certificate);
        if (user == null) {
            user = subject(certificate);
            if (subjects.size() >= CACHE_LIMIT) {
                subjects.clear();
            }
            subjects.put(certificate, user);
        }
        return Optional.of(user);
    }

    private static UserInfo subject(X509Certificate certificate) {
        try {
            List<String> usages = certificate.getExtendedKeyUsage();
            if (usages == null || !usages.contains(CLIENT_AUTH) && !usages.contains(ANY_USAGE)) {
                throw ApiException.of(
                        Reason.UNAUTHORIZED, "the client certificate lacks the extended key usage clientAuth");
            }
            Subject subject = Subject.ofClient(certificate);
            Set<String> groups = new LinkedHashSet<>(subject.organizations());
            groups.add(UserInfo.GROUP_AUTHENTICATED);
            return new UserInfo(subject.commonName(), subject.uid(), Set.copyOf(groups), Map.of());
        } catch (CertificateParsingException e) {
            throw ApiException.of(Reason.UNAUTHORIZED, "the client certificate is rejected: " + e.getMessage());
        }
    }
}

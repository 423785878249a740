package org.nakhoda.dist.certificate;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.nakhoda.api.catalogue.ColumnFactories;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.revocation.IssuedCertificate;
import org.nakhoda.api.revocation.IssuedCertificateKind;
import org.nakhoda.api.revocation.Revocation;
import org.nakhoda.api.revocation.RevocationKind;
import org.nakhoda.host.UserErrorException;
import org.nakhoda.host.join.JoinApiClient;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The inventory and the revocations, through one API server. */
public final class RevocationApi {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final int UNAUTHORIZED = 401;
    private static final int NOT_FOUND = 404;
    private static final int CONFLICT = 409;

    private final JoinApiClient api;

    public RevocationApi(JoinApiClient api) {
        this.api = api;
    }

    List<IssuedCertificate> inventory() throws UserErrorException, InterruptedException {
        return items(IssuedCertificateKind.PATH).map(IssuedCertificate::read).toList();
    }

    List<Revocation> revocations() throws UserErrorException, InterruptedException {
        return items(RevocationKind.PATH).map(Revocation::read).toList();
    }

    private Stream<JsonNode> items(String path) throws UserErrorException, InterruptedException {
        JoinApiClient.Response response = send("GET", path, Optional.empty());
        if (response.code() == NOT_FOUND) {
            throw unsupported();
        }
        return require(response).path("items").valueStream();
    }

    /** Empty also while the API server does not accept the caller's new certificate yet. */
    Optional<IssuedCertificate> issued(String serialNumber) throws UserErrorException, InterruptedException {
        JoinApiClient.Response response =
                send("GET", IssuedCertificateKind.PATH + "/" + serialNumber, Optional.empty());
        return response.code() == NOT_FOUND || response.code() == UNAUTHORIZED
                ? Optional.empty()
                : Optional.of(IssuedCertificate.read(require(response)));
    }

    /**
     * Creates a revocation. An earlier one of the same user is replaced, so that it covers the certificates issued since.
     *
     * @return false if the leading master is of a release that cannot revoke
     */
    public boolean revoke(ObjectNode revocation) throws UserErrorException, InterruptedException {
        JoinApiClient.Response response = send("POST", RevocationKind.PATH, Optional.of(revocation));
        if (response.code() == NOT_FOUND) {
            return false;
        }
        if (response.code() != CONFLICT) {
            require(response);
        } else if (revocation.path("spec").has("user")) {
            require(send("PUT", RevocationKind.PATH + "/" + ColumnFactories.name(revocation), Optional.of(revocation)));
        } else if (revocation.path("spec").has("expiresAt")) {
            extend(Revocation.read(revocation));
        }
        return true;
    }

    /** An earlier revocation by serial number may have had to guess when the certificate expires. */
    private void extend(Revocation wanted) throws UserErrorException, InterruptedException {
        String path = RevocationKind.PATH + "/" + wanted.name();
        JsonNode stored = require(send("GET", path, Optional.empty()));
        if (Revocation.read(stored).expiresAt().isBefore(wanted.expiresAt())) {
            stored.withObject("/spec").put("expiresAt", wanted.expiresAt().toString());
            require(send("PUT", path, Optional.of(stored)));
        }
    }

    /** @return false if there is no such revocation */
    boolean delete(String name) throws UserErrorException, InterruptedException {
        JoinApiClient.Response response = send("DELETE", RevocationKind.PATH + "/" + name, Optional.empty());
        if (response.code() == NOT_FOUND) {
            return false;
        }
        require(response);
        return true;
    }

    static UserErrorException unsupported() {
        return new UserErrorException(
                "a master runs a release that cannot revoke certificates; upgrade all masters first");
    }

    private static JsonNode require(JoinApiClient.Response response) throws UserErrorException {
        if (response.code() == UNAUTHORIZED) {
            throw new UserErrorException(
                    "the cluster rejects this master's administrator certificate; if this machine is still a master,"
                            + " `nakhoda certificate renew` issues a new one");
        }
        if (!response.ok()) {
            throw new UserErrorException(response.message());
        }
        return response.json().orElseGet(Json::object);
    }

    private JoinApiClient.Response send(String method, String path, Optional<JsonNode> body)
            throws UserErrorException, InterruptedException {
        try {
            return api.callAgain(method, path, body, TIMEOUT);
        } catch (IOException e) {
            throw new UserErrorException("the API server at " + api.server() + " does not respond (" + e.getMessage()
                    + "); run the same command again, or on another master");
        }
    }
}

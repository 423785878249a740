package org.nakhoda.apiserver.security.revocation;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.masters.MasterKind;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.revocation.IssuedCertificate;
import org.nakhoda.api.revocation.IssuedCertificateKind;
import org.nakhoda.api.revocation.Revocation;
import org.nakhoda.api.revocation.RevocationKind;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.status.Reason;
import org.nakhoda.apiserver.request.ApiHandler;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.security.authn.Authenticator.Credentials;
import org.nakhoda.apiserver.security.authn.UserInfo;
import org.nakhoda.db.store.ClusterStore;
import org.nakhoda.db.store.StoredObject;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The stored inventory and revocations. Reads come from this master's memory; writes take a client's way to the leader. */
public final class CertificateInventoryStore implements Revocation.Lookup {
    private final ClusterStore store;
    private final ApiHandler api;
    private final UserInfo writer;

    /** @param writer as whom objects are written */
    public CertificateInventoryStore(ClusterStore store, ApiHandler api, UserInfo writer) {
        this.store = store;
        this.api = api;
        this.writer = writer;
    }

    @Override
    public Optional<Revocation> revocation(String name) {
        return store.get(new ResourceKey(RevocationKind.RESOURCE, "", name))
                .map(stored -> Revocation.read(Json.parse(stored.json())));
    }

    @Override
    public Optional<IssuedCertificate> issued(String serialNumber) {
        return store.get(new ResourceKey(IssuedCertificateKind.RESOURCE, "", serialNumber))
                .map(CertificateInventoryStore::entry);
    }

    private static IssuedCertificate entry(StoredObject stored) {
        return IssuedCertificate.read(Json.parse(stored.json()));
    }

    List<IssuedCertificate> inventory() {
        return store.list(IssuedCertificateKind.RESOURCE, "").objects().stream()
                .map(CertificateInventoryStore::entry)
                .toList();
    }

    List<IssuedCertificate> inUse() {
        return store.list(IssuedCertificateKind.RESOURCE, "").objects().stream()
                .filter(stored -> "true".equals(stored.fields().get(IssuedCertificateKind.IN_USE)))
                .map(CertificateInventoryStore::entry)
                .toList();
    }

    /** Whether a master of this name belongs to the cluster. Never waits. */
    boolean isMember(String master) {
        return store.masters().map(masters -> masters.isMember(master)).orElse(true);
    }

    boolean leads() {
        return store.epoch().isPresent();
    }

    /** Creates or replaces an entry. */
    void put(IssuedCertificate entry) {
        if (send("POST", IssuedCertificateKind.PATH, entry.json(), Reason.CONFLICT)) {
            return;
        }
        send("PUT", IssuedCertificateKind.PATH + "/" + entry.serialNumber(), entry.json(), Reason.NOT_FOUND);
    }

    void delete(IssuedCertificate entry) {
        send("DELETE", IssuedCertificateKind.PATH + "/" + entry.serialNumber(), Json.object(), Reason.NOT_FOUND);
    }

    /** Leaves a revocation that was replaced in the meantime. */
    void deleteRevocationsExpiredAt(Instant now) {
        for (StoredObject stored : store.list(RevocationKind.RESOURCE, "").objects()) {
            JsonNode object = Json.parse(stored.json());
            if (Revocation.read(object).expiresAt().isBefore(now)) {
                ObjectNode options = Json.object();
                options.putObject("preconditions")
                        .put("resourceVersion", JsonTreeAccessors.text(object, "metadata", "resourceVersion"));
                send("DELETE", RevocationKind.PATH + "/" + stored.key().name(), options, Reason.CONFLICT);
            }
        }
    }

    /**
     * Revokes all certificates that a removed master has or had.
     *
     * @throws ApiException that says how to finish the job
     */
    public void revokeMaster(String master) {
        try {
            for (IssuedCertificate entry : inventory()) {
                if (entry.master().equals(master)) {
                    String reason = "the master " + master + " was removed";
                    send(
                            "POST",
                            RevocationKind.PATH,
                            Revocation.ofSerial(entry.serialNumber(), Optional.empty(), reason),
                            Reason.CONFLICT);
                }
            }
        } catch (ApiException e) {
            throw ApiException.conflict(
                    MasterKind.RESOURCE,
                    master,
                    "it was removed, but its certificates could not be revoked (" + e.getMessage()
                            + "); run `nakhoda certificate revoke --master " + master + "`");
        }
    }

    /**
     * @return false if the response had the status code of {@code tolerated}
     * @throws ApiException for any other error
     */
    private boolean send(String method, String path, ObjectNode body, Reason tolerated) {
        ApiResponse response = api.handle(new ApiRequest(
                method,
                List.of(path.substring(1).split("/")),
                Map.of(),
                Map.of("content-type", ApiResponse.JSON, "accept", ApiResponse.JSON, "user-agent", "kube-apiserver"),
                Json.bytes(body),
                Credentials.of(writer, null),
                null));
        if (response.status() < 300 || response.status() == tolerated.code()) {
            return response.status() < 300;
        }
        JsonNode status = Json.parse(((ApiResponse.Body.Whole) response.body()).bytes());
        throw ApiException.of(
                Reason.SERVICE_UNAVAILABLE,
                method + " " + path + " failed: " + JsonTreeAccessors.text(status, "message"));
    }
}

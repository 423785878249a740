package org.nakhoda.dist.user;

import java.io.IOException;
import java.io.PrintStream;
import java.net.HttpURLConnection;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.revocation.Revocation;
import org.nakhoda.api.revocation.RevocationKind;
import org.nakhoda.api.x509.Pem;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.dist.apiclient.LocalMaster;
import org.nakhoda.dist.certificate.CertificateOperations;
import org.nakhoda.host.UserErrorException;
import org.nakhoda.host.certificate.CertificateDeniedException;
import org.nakhoda.host.certificate.CertificateRequestWithKey;
import org.nakhoda.host.certificate.KeyWithCertificate;
import org.nakhoda.host.join.JoinApiClient;
import org.nakhoda.host.pki.Kubeconfig;
import tools.jackson.databind.JsonNode;

/** The operations of {@code nakhoda user}. Their state is the bindings and the certificate inventory, so each can be run again after an interruption. */
public final class UserOperations {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration SHORTEST_LIFETIME = Duration.ofMinutes(10);
    private static final Duration LONGEST_LIFETIME = Duration.ofDays(365);

    private final DataDirectoryLayout layout;
    private final Settings settings;
    private final JoinApiClient api;
    private final PrintStream messages;

    public UserOperations(DataDirectoryLayout layout, PrintStream messages)
            throws UserErrorException, IOException, GeneralSecurityException {
        this.layout = layout;
        this.settings = LocalMaster.settings(layout);
        this.api = JoinApiClient.asAdministrator(settings.apiServer(), layout.pki());
        this.messages = messages;
    }

    /** @return a kubeconfig with a new key */
    public String add(Grant grant, Duration lifetime)
            throws UserErrorException, IOException, GeneralSecurityException, InterruptedException {
        if (lifetime.compareTo(SHORTEST_LIFETIME) < 0 || lifetime.compareTo(LONGEST_LIFETIME) > 0) {
            throw new UserErrorException("--ttl must be from 10m to 365d");
        }
        if (find(Grant.RBAC + "clusterroles/" + grant.role()).isEmpty()) {
            throw new UserErrorException(
                    "--role: there is no ClusterRole " + grant.role() + "; `kubectl get clusterroles` lists them");
        }
        if (!grant.namespace().isEmpty()
                && find("/api/v1/namespaces/" + grant.namespace()).isEmpty()) {
            throw new UserErrorException("--namespace: there is no namespace " + grant.namespace()
                    + "; create it with `kubectl create namespace " + grant.namespace() + "`");
        }
        messages.println("Giving " + grant.user() + " " + grant.description() + ", and a certificate.");
        bind(grant);
        KeyWithCertificate issued = certificate(grant.user(), lifetime);
        messages.println("The certificate expires at "
                + Pem.certificate(issued.certificate()).getNotAfter().toInstant()
                + ". To revoke it, run: nakhoda user remove " + grant.user());
        return Kubeconfig.renderForUser(
                settings.apiServerForOthers().toString(),
                grant.user(),
                grant.namespace().isEmpty() ? "default" : grant.namespace(),
                Files.readString(layout.pki().resolve("ca.crt")),
                issued.certificate(),
                Pem.encode("PRIVATE KEY", issued.key().getEncoded()));
    }

    private void bind(Grant grant) throws UserErrorException, IOException, InterruptedException {
        Optional<JsonNode> present = find(grant.path());
        if (present.isEmpty()) {
            require(api.callAgain("POST", grant.collectionPath(), Optional.of(grant.binding()), TIMEOUT));
        } else if (!present.filter(Grant::isGrant).map(Grant::of).equals(Optional.of(grant))) {
            throw new UserErrorException("the binding "
                    + present.get().at("/metadata/name").asString() + " exists with other contents; delete it first");
        }
    }

    private KeyWithCertificate certificate(String user, Duration lifetime)
            throws UserErrorException, IOException, GeneralSecurityException, InterruptedException {
        if (find(RevocationKind.PATH + "/" + Revocation.nameOfUser(user)).isPresent()) {
            // a revocation covers all certificates that were issued in its second
            Thread.sleep(1000);
        }
        try {
            return CertificateRequestWithKey.ofUser(user, lifetime).place(new ApprovingCsrClient(api), TIMEOUT);
        } catch (CertificateDeniedException e) {
            throw new UserErrorException(e.getMessage() + "; check the controllers with `nakhoda status`");
        }
    }

    public List<Grant> grants() throws UserErrorException, IOException, InterruptedException {
        List<Grant> grants = new ArrayList<>();
        for (String resource : List.of("clusterrolebindings", "rolebindings")) {
            require(api.callAgain(
                            "GET", Grant.RBAC + resource + "?labelSelector=" + Grant.LABEL, Optional.empty(), TIMEOUT))
                    .path("items")
                    .valueStream()
                    .filter(Grant::isGrant)
                    .map(Grant::of)
                    .forEach(grants::add);
        }
        grants.sort(Comparator.comparing(Grant::user));
        return grants;
    }

    /** Revokes first, so that the user is still listed after an interruption. */
    public void remove(String user) throws Exception {
        List<Grant> grants =
                grants().stream().filter(grant -> grant.user().equals(user)).toList();
        if (grants.isEmpty()) {
            throw new UserErrorException(
                    "`nakhoda user list` has no such user; `nakhoda certificate revoke --user NAME` revokes any user's certificates");
        }
        new CertificateOperations(layout, messages).revokeUser(user, "nakhoda user remove");
        for (Grant grant : grants) {
            require(api.callAgain("DELETE", grant.path(), Optional.empty(), TIMEOUT));
            messages.println("Removed " + grant.description() + ".");
        }
    }

    private Optional<JsonNode> find(String path) throws UserErrorException, IOException, InterruptedException {
        JoinApiClient.Response response = api.callAgain("GET", path, Optional.empty(), TIMEOUT);
        return response.code() == HttpURLConnection.HTTP_NOT_FOUND ? Optional.empty() : Optional.of(require(response));
    }

    private static JsonNode require(JoinApiClient.Response response) throws UserErrorException {
        if (!response.ok()) {
            throw new UserErrorException(response.message());
        }
        return response.json().orElseGet(Json::object);
    }
}

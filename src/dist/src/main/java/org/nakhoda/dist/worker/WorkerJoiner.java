package org.nakhoda.dist.worker;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.x509.Pem;
import org.nakhoda.client.certificate.JoinTokenNodeGroup;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.config.datadir.PrivateFiles;
import org.nakhoda.config.resolver.SettingsFile;
import org.nakhoda.config.settings.ClusterWideSettings;
import org.nakhoda.config.settings.InvalidSettingsException;
import org.nakhoda.config.settings.Setting;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.dist.apiclient.LauncherApiClient;
import org.nakhoda.dist.process.ClusterProcessSpecs;
import org.nakhoda.dist.progress.ProgressReporter;
import org.nakhoda.host.UserErrorException;
import org.nakhoda.host.certificate.CertificateDeniedException;
import org.nakhoda.host.certificate.CertificateFiles;
import org.nakhoda.host.certificate.CertificateRequestWithKey;
import org.nakhoda.host.certificate.KeyWithCertificate;
import org.nakhoda.host.certificate.NodeCertificateType;
import org.nakhoda.host.datadir.CommandLock;
import org.nakhoda.host.join.BootstrapToken;
import org.nakhoda.host.join.CaCertHash;
import org.nakhoda.host.join.ClockSkewCheck;
import org.nakhoda.host.join.ClusterCaDiscovery;
import org.nakhoda.host.join.JoinApiClient;
import org.nakhoda.host.join.MasterJoiner;
import org.nakhoda.host.join.VersionCheck;
import org.nakhoda.host.process.PidFile;
import org.nakhoda.host.process.ProcessRef;
import tools.jackson.databind.JsonNode;

/**
 * Makes this machine's data folder that of a worker: makes a key, has it certified by the cluster with a bootstrap token, and
 * writes down where the cluster is. The token is not kept: from then on the node asks in its own name.
 *
 * <p>{@code nakhoda.properties} is written last. Without it nothing counts, and the same command begins anew.
 */
public final class WorkerJoiner {
    /** The base name of the files with the certificate by which the API server knows the node. */
    private static final String IDENTITY = "kubelet-client";

    private static final Duration LIMIT = Duration.ofSeconds(30);

    private static final String CLUSTER_SETTINGS = "/api/v1/namespaces/kube-system/configmaps/nakhoda-worker-settings";
    private static final String SELF_REVIEWS = "/apis/authentication.k8s.io/v1/selfsubjectreviews";
    private static final int UNAUTHORIZED = 401;
    private static final int FORBIDDEN = 403;
    private static final int NOT_FOUND = 404;

    private final Settings settings;
    private final DataDirectoryLayout layout;
    private final ProgressReporter progress;
    private final InstantSource clock;

    /** @param settings with the master's URL */
    public WorkerJoiner(Settings settings, ProgressReporter progress, InstantSource clock) {
        this.settings = settings;
        this.layout = new DataDirectoryLayout(settings.dataDir());
        this.progress = progress;
        this.clock = clock;
    }

    /**
     * @param host asked before the token is used
     * @return the settings with which to start
     * @throws UserErrorException if the user has to do something; nothing was written then
     */
    public Settings run(BootstrapToken token, CaCertHash hash, MasterJoiner.HostCheck host) throws Exception {
        URI server = settings.masterUrl().orElseThrow();
        if (joined(hash)) {
            progress.done("joined", "before");
            Map<Setting, String> before = SettingsFile.readChosen(layout.chosenSettings());
            return SettingsFile.with(settings, Map.of(Setting.MASTER_URL, before.get(Setting.MASTER_URL)));
        }
        requireNoMaster();
        requireReachable(server);
        progress.begin("joining");
        X509Certificate authority = new ClusterCaDiscovery(server, clock).authority(hash);
        SSLContext trusting = ClusterCaDiscovery.trusting(authority);
        VersionCheck.require(
                new JoinApiClient(server, trusting, Optional.empty()), "all machines of a cluster must run", clock);
        host.run();
        JoinApiClient api = new JoinApiClient(server, trusting, Optional.of(token.toString()));
        Settings agreed = admitted(api);
        KeyWithCertificate identity = certified(api);
        try (CommandLock lock = CommandLock.take(layout)) {
            PrivateFiles.createDirectory(layout.pki());
            PrivateFiles.writeDurably(authorityFile(), Pem.encode("CERTIFICATE", authority.getEncoded()));
            new CertificateFiles(layout.pki(), IDENTITY).replace(identity);
            SettingsFile.writeChosen(layout.chosenSettings(), agreed);
            // The agent of a removed worker may still be running. The supervisor restarts it with the new certificate.
            Optional<ProcessRef> agent = new PidFile(layout.run(), ClusterProcessSpecs.NODE).running();
            if (agent.isPresent()) {
                agent.get().stop(LIMIT);
            }
        }
        progress.done("joined", "joined as worker " + agreed.nodeName());
        return agreed;
    }

    private Path authorityFile() {
        return layout.pki().resolve("ca.crt");
    }

    /** Whether nothing is left to do. A worker that was away until its certificate ended, or was removed, has to join again. */
    private boolean joined(CaCertHash hash)
            throws IOException, GeneralSecurityException, UserErrorException, InterruptedException {
        if (SettingsFile.readChosen(layout.chosenSettings())
                .get(Setting.MASTER_URL)
                .isEmpty()) {
            return false;
        }
        if (!CaCertHash.of(Pem.certificate(Files.readString(authorityFile()))).equals(hash)) {
            throw new UserErrorException(
                    "this machine is already a worker of another cluster; remove it there with `nakhoda" + " remove "
                            + settings.nodeName() + "`, then run `nakhoda down --purge` here");
        }
        X509Certificate identity =
                Pem.certificate(Files.readString(new CertificateFiles(layout.pki(), IDENTITY).certificate()));
        return clock.instant().isBefore(identity.getNotAfter().toInstant())
                && LauncherApiClient.of(settings, layout).answer("/version").code() != UNAUTHORIZED;
    }

    private void requireNoMaster() throws UserErrorException {
        if (Files.exists(layout.database())
                || Files.exists(layout.masters())
                || Files.exists(layout.pki().resolve("ca.key"))) {
            throw new UserErrorException("a cluster already exists in " + layout.data()
                    + ", so this machine cannot join another as a worker. Delete it with `nakhoda down"
                    + " --purge`, or choose another directory with --data-dir");
        }
    }

    private void requireReachable(URI server) throws UserErrorException {
        if (isLoopback(settings.nodeAddress()) && !isLoopback(server.getHost())) {
            throw new UserErrorException("the other machines cannot reach this one at " + settings.nodeAddress()
                    + "; set a reachable address with --node-address");
        }
    }

    private static boolean isLoopback(String address) {
        return address.startsWith("127.") || address.equals("localhost");
    }

    /**
     * What the cluster says to this machine before it changes anything.
     *
     * @param api with the token
     * @return the settings with those of the cluster
     * @throws UserErrorException if the token is not good for a worker, or the node's name is taken
     */
    public Settings admitted(JoinApiClient api) throws UserErrorException, InterruptedException {
        Settings agreed = agreed(api);
        requireFreeName(api);
        return agreed;
    }

    private Settings agreed(JoinApiClient api) throws UserErrorException, InterruptedException {
        JsonNode data = ask(api, CLUSTER_SETTINGS)
                .orElseThrow(() -> new UserErrorException("the cluster at " + api.server()
                        + " does not publish the settings for joining workers; its masters run an earlier"
                        + " version"))
                .path("data");
        Map<Setting, String> shared = new EnumMap<>(Setting.class);
        for (Setting setting : ClusterWideSettings.ALL) {
            // a cluster without IPv6 addresses of pods does not say how it would divide them
            if (!data.has(setting.key()) && setting != Setting.NODE_CIDR_MASK_IPV6) {
                throw new UserErrorException("the cluster at " + api.server() + " does not publish its " + setting.key()
                        + "; its masters run a different version");
            }
            shared.put(setting, data.path(setting.key()).asString(setting.defaultValue()));
        }
        try {
            Settings agreed = SettingsFile.with(settings, shared);
            SettingsFile.differences(settings, agreed)
                    .forEach(line -> progress.say("  using the cluster's setting: " + line));
            return agreed;
        } catch (InvalidSettingsException e) {
            throw new UserErrorException("the cluster's settings are invalid on this machine: " + e.getMessage());
        }
    }

    /** Checks beforehand what the cluster enforces when it approves the certificate request. */
    private void requireFreeName(JoinApiClient api) throws UserErrorException, InterruptedException {
        String name = settings.nodeName();
        Optional<JsonNode> node = ask(api, "/api/v1/nodes/" + name);
        if (node.filter(LauncherApiClient::isReadyNode).isPresent()) {
            throw new UserErrorException("the cluster already has a ready node named " + name
                    + "; give this machine another name with --node-name");
        }
        if (node.isPresent() && !isTokenFor(api, name)) {
            throw new UserErrorException("the cluster already has a node named " + name
                    + ". If this machine replaces it, get a token with `nakhoda token --worker --for-node " + name
                    + "` on a master; otherwise give this machine another name with --node-name");
        }
    }

    private static boolean isTokenFor(JoinApiClient api, String nodeName)
            throws UserErrorException, InterruptedException {
        return ask(api, "POST", SELF_REVIEWS, Optional.of(Json.object())).stream()
                .flatMap(review -> review.at("/status/userInfo/groups").valueStream())
                .anyMatch(group -> group.asString("").equals(JoinTokenNodeGroup.of(nodeName)));
    }

    private KeyWithCertificate certified(JoinApiClient api)
            throws UserErrorException, InterruptedException, GeneralSecurityException {
        BootstrapCsrClient requests = new BootstrapCsrClient(api);
        KeyWithCertificate signed;
        try {
            signed = CertificateRequestWithKey.of(NodeCertificateType.CLIENT, settings.nodeName(), List.of())
                    .place(requests, LIMIT);
        } catch (IOException e) {
            throw new UserErrorException("failed to get a certificate from " + api.server() + ": " + e.getMessage());
        } catch (CertificateDeniedException e) {
            throw new UserErrorException("the cluster did not issue a certificate for this machine: " + e.getMessage()
                    + (e.reason() == CertificateDeniedException.Reason.UNANSWERED
                            ? ". The cluster's controllers sign certificates; check `kubectl"
                                    + " describe csr`, `nakhoda status` and `nakhoda logs master` on a master"
                            : ""));
        }
        Optional<String> fault =
                requests.made().flatMap(there -> ClockSkewCheck.fault(api.server(), clock.instant(), there));
        if (fault.isPresent()) {
            throw new UserErrorException(fault.get());
        }
        return signed;
    }

    /** @return empty if it is not there */
    private static Optional<JsonNode> ask(JoinApiClient api, String path)
            throws UserErrorException, InterruptedException {
        return ask(api, "GET", path, Optional.empty());
    }

    private static Optional<JsonNode> ask(JoinApiClient api, String method, String path, Optional<JsonNode> body)
            throws UserErrorException, InterruptedException {
        JoinApiClient.Response response;
        try {
            response = api.callAgain(method, path, body, LIMIT);
        } catch (IOException e) {
            throw new UserErrorException(
                    "no response from " + api.server() + " (" + e.getMessage() + "); run the same command again");
        }
        return switch (response.code()) {
            case UNAUTHORIZED ->
                throw new UserErrorException("the token is invalid or has expired (" + response.message()
                        + "); create a new join command with `nakhoda token --worker` on a master");
            case FORBIDDEN ->
                throw new UserErrorException("this token does not allow joining as a worker (" + response.message()
                        + "); create one with `nakhoda token --worker` on a master");
            case NOT_FOUND -> Optional.empty();
            default -> {
                if (!response.ok()) {
                    throw new UserErrorException("the master rejected the join request: " + response.message());
                }
                yield response.json();
            }
        };
    }
}

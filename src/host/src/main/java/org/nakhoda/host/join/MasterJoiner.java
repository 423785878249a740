package org.nakhoda.host.join;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import org.nakhoda.api.x509.Pem;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.config.datadir.PrivateFiles;
import org.nakhoda.config.resolver.SettingsFile;
import org.nakhoda.config.settings.InvalidSettingsException;
import org.nakhoda.config.settings.Setting;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.host.UserErrorException;
import org.nakhoda.host.datadir.CommandLock;
import org.nakhoda.host.datadir.DirectoryTreeOperations;
import tools.jackson.databind.JsonNode;

/**
 * Makes this machine's data folder that of a further master of a cluster: asks a master to be admitted and writes down what it
 * says. Starting is another step.
 *
 * <pre>
 * EMPTY --mark--> JOINING --admitted, everything written, unmark--> JOINED
 *   ^                |
 *   \---refused------/   (an answer that is lost, or a fault while writing, leaves JOINING)
 * </pre>
 *
 * <p>In JOINING the mark {@code masters/joining} forbids to start, and the same command goes on; in JOINED it has nothing left
 * to do. Nothing secret is sent before the other side has proved to be of the cluster that was meant.
 */
public final class MasterJoiner {
    /** Where the API has the masters. */
    public static final String MASTERS = "/apis/" + MasterJoinResponse.API_VERSION + "/masters";

    private static final Duration LIMIT = Duration.ofMinutes(2);
    private static final int UNAUTHORIZED = 401;
    private static final int FORBIDDEN = 403;
    private static final int NOT_FOUND = 404;

    private final Settings settings;
    private final DataDirectoryLayout layout;
    private final Report progress;

    public MasterJoiner(Settings settings, Report progress) {
        this.settings = settings;
        this.layout = new DataDirectoryLayout(settings.dataDir());
        this.progress = progress;
    }

    /** Who is told how far it is. */
    public interface Report {
        void begin(String step);

        void done(String step, String remark);

        void say(String line);
    }

    /** What has to hold on this machine before it is admitted. */
    public interface HostCheck {
        void run() throws Exception;
    }

    /**
     * @param host asked once all else is right, before anything is sent or written
     * @return the settings with which to start
     * @throws UserErrorException if the user has to do something; what was there stays as it was, or the same command goes on from it
     */
    public Settings run(URI server, BootstrapToken token, CaCertHash hash, HostCheck host) throws Exception {
        if (joined()) {
            requireSameCluster(hash);
            progress.done("joined", "before");
            return agreed(MasterJoinResponse.shared(SettingsFile.readChosen(layout.chosenSettings())));
        }
        requireEmpty();
        requireReachable(server);
        progress.begin("joining");
        SSLContext trusting = new ClusterCaDiscovery(server, InstantSource.system()).trust(hash);
        // a wrong token would be refused for a question that needs none
        VersionCheck.require(
                new JoinApiClient(server, trusting, Optional.empty()), "all masters must run", InstantSource.system());
        JoinApiClient api = new JoinApiClient(server, trusting, Optional.of(token.toString()));
        host.run();
        try (CommandLock lock = CommandLock.take(layout)) {
            boolean again = Files.exists(layout.joining());
            mark();
            MasterJoinResponse admission = ask(api, hash, again);
            Settings agreed = agreed(admission.settings());
            write(admission, agreed);
            Files.delete(layout.joining());
            progress.done("joined", admission.members().size() + " masters, this one is " + agreed.nodeName());
            return agreed;
        }
    }

    private boolean joined() {
        return MasterGroupFile.of(layout).exists() && !Files.exists(layout.joining());
    }

    private void requireSameCluster(CaCertHash hash) throws UserErrorException, IOException, GeneralSecurityException {
        Path authority = layout.pki().resolve("ca.crt");
        if (!Files.exists(authority)
                || !CaCertHash.of(Pem.certificate(Files.readString(authority))).equals(hash)) {
            throw alreadyThere();
        }
    }

    private void requireEmpty() throws UserErrorException {
        boolean joining = Files.exists(layout.joining());
        if (!joining
                && (Files.exists(layout.database())
                        || Files.exists(layout.pki())
                        || Files.exists(layout.settingsFile())
                        || Files.exists(layout.masters()))) {
            throw alreadyThere();
        }
    }

    private UserErrorException alreadyThere() {
        return new UserErrorException("a cluster already exists in " + layout.data()
                + ", so this machine cannot join another. Delete it with `nakhoda down --purge`, or choose"
                + " another directory with --data-dir");
    }

    private void requireReachable(URI server) throws UserErrorException {
        boolean here = isLoopback(settings.nodeAddress());
        if (here && !isLoopback(server.getHost())) {
            throw new UserErrorException("the other masters cannot reach this one at " + settings.nodeAddress()
                    + "; set a reachable address with --node-address");
        }
        if (isLoopback(settings.apiAddress()) && !here) {
            throw new UserErrorException("the other masters must reach this one at " + settings.nodeAddress()
                    + ", but its API server would listen only on " + settings.apiAddress() + "; omit --api-address");
        }
    }

    private static boolean isLoopback(String address) {
        return address.startsWith("127.") || address.equals("localhost");
    }

    /** @param again whether an earlier attempt may have been admitted, and have written */
    private MasterJoinResponse ask(JoinApiClient api, CaCertHash hash, boolean again) throws Exception {
        MasterAddress self = MasterAddress.of(settings);
        JoinApiClient.Response response;
        try {
            response = api.callAgain(
                    "POST",
                    MASTERS + "/" + self.name() + "/join",
                    Optional.of(MasterJoinResponse.request(self)),
                    LIMIT);
        } catch (IOException e) {
            throw new UserErrorException("no response from " + api.server() + " (" + e.getMessage()
                    + "): this machine may or may not have been admitted; run the same command again");
        }
        if (!response.ok()) {
            if (!again) {
                unmark();
            }
            throw new UserErrorException(refusal(response));
        }
        JsonNode json = response.json()
                .orElseThrow(() -> new UserErrorException(
                        "the response from " + api.server() + " is not JSON; nothing was written"));
        MasterJoinResponse admission = MasterJoinResponse.read(json);
        if (!CaCertHash.of(Pem.certificate(admission.files().get("pki/ca.crt"))).equals(hash)) {
            throw new UserErrorException("the CA in the join response does not match --ca-hash; nothing was written");
        }
        return admission;
    }

    private static String refusal(JoinApiClient.Response response) {
        return switch (response.code()) {
            case UNAUTHORIZED ->
                "the token is invalid or has expired (" + response.message()
                        + "); create a new join command with `nakhoda token` on a master";
            case FORBIDDEN ->
                "this token does not allow joining as a master (" + response.message()
                        + "); create one with `nakhoda token` on a master";
            case NOT_FOUND ->
                "the API server does not serve the masters API (" + response.message()
                        + "); check that it is Nakhoda, and the same version";
            default -> "the master rejected the join request: " + response.message();
        };
    }

    /** What the whole cluster has goes before what was asked for here. But a data source is one server's way to the database. */
    private Settings agreed(Map<Setting, String> shared) throws UserErrorException {
        Map<Setting, String> taken = new HashMap<>(shared);
        if (!MasterJoinResponse.namesDatabase(shared)) {
            taken.put(Setting.DATA_SOURCE, "");
        } else if (settings.hosted().dataSource().isPresent()
                || (!settings.embeddedDatabase()
                        && shared.getOrDefault(Setting.DATABASE_URL, "").isBlank())) {
            taken.keySet().removeAll(MasterJoinResponse.DATABASE);
        }
        try {
            Settings agreed = SettingsFile.with(settings, taken);
            List<String> changed = new ArrayList<>(SettingsFile.differences(settings, agreed));
            changed.forEach(line -> progress.say("  using the cluster's setting: " + line));
            return agreed;
        } catch (InvalidSettingsException e) {
            throw new UserErrorException("the cluster's settings are invalid on this machine: " + e.getMessage());
        }
    }

    private void mark() throws IOException {
        PrivateFiles.createDirectory(layout.masters());
        PrivateFiles.writeDurably(
                layout.joining(), "This machine has not finished joining; run `nakhoda join` again.\n");
    }

    private void unmark() throws IOException {
        Files.deleteIfExists(layout.joining());
        Files.deleteIfExists(layout.masters());
    }

    private void write(MasterJoinResponse admission, Settings agreed) throws IOException {
        PrivateFiles.createDirectory(layout.pki());
        // the database server runs as another user and has to pass through
        DirectoryTreeOperations.createPassable(layout.postgres());
        for (Map.Entry<String, String> file : admission.files().entrySet()) {
            PrivateFiles.writeDurably(layout.data().resolve(file.getKey()), file.getValue());
        }
        SettingsFile.writeChosen(layout.chosenSettings(), agreed);
        MasterGroupFile.of(layout).write(admission.group(), admission.members());
    }
}

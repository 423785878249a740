package org.nakhoda.dist.masters;

import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpConnectTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.nakhoda.api.json.Json;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.dist.apiclient.LauncherApiClient;
import org.nakhoda.dist.apiclient.LocalMaster;
import org.nakhoda.host.UserErrorException;
import org.nakhoda.host.join.JoinApiClient;
import org.nakhoda.host.join.MasterGroupFile;
import org.nakhoda.host.join.MasterJoiner;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/**
 * The masters as any of them tells: this machine's API server is asked first, and where it does not answer, those of the
 * others that this machine knows of.
 */
public final class MastersApi {
    private static final Logger LOG = LoggerFactory.getLogger(MastersApi.class);

    static final String PATH = MasterJoiner.MASTERS;

    private static final Duration READ_LIMIT = Duration.ofSeconds(5);
    private static final Duration CHANGE_LIMIT = Duration.ofSeconds(60);
    private static final int SERVER_FAULT = 500;

    private final List<JoinApiClient> servers = new ArrayList<>();
    private final Optional<MasterGroupFile> memory;

    /** @param pki the folder with the administrator's certificate */
    MastersApi(List<URI> servers, Path pki) throws IOException, GeneralSecurityException {
        this(servers, pki, Optional.empty());
    }

    private MastersApi(List<URI> servers, Path pki, Optional<MasterGroupFile> memory)
            throws IOException, GeneralSecurityException {
        this.memory = memory;
        for (URI server : new LinkedHashSet<>(servers)) {
            this.servers.add(JoinApiClient.asAdministrator(server, pki));
        }
    }

    /**
     * @throws UserErrorException if there is no cluster
     */
    public static MastersApi of(DataDirectoryLayout layout)
            throws UserErrorException, IOException, GeneralSecurityException {
        Settings settings = LocalMaster.settings(layout);
        List<URI> servers = new ArrayList<>();
        servers.add(LauncherApiClient.localServer(settings.apiAddress(), settings.apiPort()));
        MasterGroupFile group = MasterGroupFile.of(layout);
        group.apiServers().forEach((name, server) -> {
            if (!name.equals(settings.nodeName())) {
                servers.add(server);
            }
        });
        return new MastersApi(servers, layout.pki(), Optional.of(group).filter(MasterGroupFile::exists));
    }

    /** @throws UserErrorException if nobody answers, or what the API server says is wrong */
    List<MasterApiObject> list() throws UserErrorException, InterruptedException {
        JsonNode list = ask("GET", PATH, READ_LIMIT);
        List<MasterApiObject> masters = new ArrayList<>();
        list.path("items").forEach(item -> masters.add(MasterApiObject.read(item)));
        remember(masters);
        return masters;
    }

    /** Who cannot write there, can still be shown the list. */
    private void remember(List<MasterApiObject> masters) {
        if (memory.isEmpty() || masters.isEmpty()) {
            return;
        }
        Map<String, URI> found = new TreeMap<>();
        masters.forEach(master -> found.put(master.name(), master.api()));
        try {
            memory.get().remember(found);
        } catch (IOException e) {
            LOG.debug("Failed to save the masters' addresses: {}", e.getMessage());
        }
    }

    public String table() throws UserErrorException, InterruptedException {
        return MasterApiObject.table(list());
    }

    /** The API server's URL of each master, by name. */
    public SortedMap<String, String> servers() throws UserErrorException, InterruptedException {
        SortedMap<String, String> found = new TreeMap<>();
        for (MasterApiObject master : list()) {
            found.put(master.name(), master.api().toString());
        }
        return found;
    }

    /** Another one leads; returns when it does. */
    public void transfer(String name) throws UserErrorException, InterruptedException {
        transfer(name, CHANGE_LIMIT);
    }

    void transfer(String name, Duration limit) throws UserErrorException, InterruptedException {
        ask("POST", PATH + "/" + encoded(name) + "/transfer", limit);
    }

    public void remove(String name) throws UserErrorException, InterruptedException {
        ask("DELETE", PATH + "/" + encoded(name), CHANGE_LIMIT);
    }

    private static String encoded(String name) {
        return URLEncoder.encode(name, StandardCharsets.UTF_8);
    }

    private JsonNode ask(String method, String path, Duration limit) throws UserErrorException, InterruptedException {
        List<String> troubles = new ArrayList<>();
        for (JoinApiClient server : servers) {
            try {
                JoinApiClient.Response response = server.call(method, path, body(method), limit);
                if (response.ok()) {
                    return response.json().orElseGet(Json::object);
                }
                if (response.code() < SERVER_FAULT) {
                    throw new UserErrorException(response.message());
                }
                troubles.add(server.server() + ": " + response.message());
            } catch (IOException e) {
                troubles.add(server.server() + ": " + reason(e));
                if (!method.equals("GET") && !neverConnected(e)) {
                    throw new UserErrorException("no response from " + server.server()
                            + ": the operation may or may not have succeeded; check `nakhoda masters`");
                }
            }
        }
        throw new UserErrorException("no master responds; check that one is running with `nakhoda status`\n  "
                + String.join("\n  ", troubles));
    }

    private static Optional<JsonNode> body(String method) {
        return method.equals("POST") ? Optional.of(Json.object()) : Optional.empty();
    }

    private static boolean neverConnected(IOException fault) {
        return fault instanceof ConnectException || fault instanceof HttpConnectTimeoutException;
    }

    private static String reason(IOException fault) {
        if (neverConnected(fault)) {
            return "cannot be reached";
        }
        return fault.getMessage() == null ? fault.getClass().getSimpleName() : fault.getMessage();
    }
}

package org.nakhoda.host.join;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.nakhoda.api.json.Json;
import org.nakhoda.config.settings.ClusterWideSettings;
import org.nakhoda.config.settings.Setting;
import org.nakhoda.host.UserErrorException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What a new master is told when it may join: {@code MasterJoin} of {@code nakhoda.org/v1}. Checked when it is read: a name of
 * a file is one of those that are known, so that no answer writes anywhere else.
 *
 * @param settings those that are the same on every master
 * @param files contents by path under the data folder
 */
record MasterJoinResponse(
        String group, List<MasterAddress> members, Map<Setting, String> settings, Map<String, String> files) {
    static final String API_VERSION = "nakhoda.org/v1";
    static final String KIND = "MasterJoin";

    private static final String DATABASE_PASSWORD_FILE = "postgres/password";
    private static final Set<String> PKI_FILES = Set.of(
            "pki/ca.crt",
            "pki/ca.key",
            "pki/sa.key",
            "pki/sa.pub",
            "pki/front-proxy-ca.crt",
            "pki/front-proxy-ca.key",
            "pki/masters-ca.crt",
            "pki/masters-ca.key");

    /** The way to a database that all masters share. */
    static final Set<Setting> DATABASE =
            Set.of(Setting.DATABASE_URL, Setting.DATABASE_USER, Setting.DATABASE_PASSWORD, Setting.DATA_SOURCE);

    MasterJoinResponse {
        members = List.copyOf(members);
        settings = Map.copyOf(settings);
        files = Map.copyOf(files);
    }

    static ObjectNode request(MasterAddress self) {
        ObjectNode request = Json.object();
        request.put("apiVersion", API_VERSION).put("kind", KIND);
        request.putObject("metadata").put("name", self.name());
        request.set("spec", self.asSpec().put("version", VersionCheck.OURS));
        return request;
    }

    static MasterJoinResponse read(JsonNode response) throws UserErrorException {
        JsonNode status = response.path("status");
        List<MasterAddress> members = new ArrayList<>();
        for (JsonNode member : status.path("members")) {
            members.add(MasterAddress.read(member));
        }
        Map<Setting, String> settings = settings(status.path("settings"));
        Map<String, String> files = new TreeMap<>();
        status.path("files")
                .properties()
                .forEach(file -> files.put(file.getKey(), file.getValue().asString("")));
        requireFiles(files, !namesDatabase(settings));
        return new MasterJoinResponse(group(status.path("group").asString("")), members, settings, files);
    }

    private static String group(String text) throws UserErrorException {
        try {
            return UUID.fromString(text).toString();
        } catch (IllegalArgumentException e) {
            throw new UserErrorException(
                    "the join response contains no Raft group; the API server runs a different version");
        }
    }

    private static Map<Setting, String> settings(JsonNode given) throws UserErrorException {
        Map<String, Setting> known = new TreeMap<>();
        for (Setting setting : Setting.values()) {
            known.put(setting.key(), setting);
        }
        Map<Setting, String> settings = new EnumMap<>(Setting.class);
        for (Map.Entry<String, JsonNode> entry : given.properties()) {
            Setting setting = known.get(entry.getKey());
            if (setting == null) {
                throw new UserErrorException("the cluster has the unknown setting \"" + entry.getKey()
                        + "\"; install the same version of Nakhoda as on the other masters");
            }
            if (isShared(setting)) {
                settings.put(setting, entry.getValue().asString(""));
            }
        }
        return settings;
    }

    /** Of some settings, those that every master of a cluster has alike. */
    static Map<Setting, String> shared(Map<Setting, String> settings) {
        Map<Setting, String> shared = new EnumMap<>(Setting.class);
        settings.forEach((setting, value) -> {
            if (isShared(setting)) {
                shared.put(setting, value);
            }
        });
        return shared;
    }

    static boolean namesDatabase(Map<Setting, String> settings) {
        return DATABASE.stream()
                .anyMatch(setting -> !settings.getOrDefault(setting, "").isBlank());
    }

    private static boolean isShared(Setting setting) {
        return ClusterWideSettings.ALL.contains(setting)
                || DATABASE.contains(setting)
                || setting == Setting.EMBEDDED_COMPONENTS;
    }

    private static void requireFiles(Map<String, String> files, boolean embeddedDatabase) throws UserErrorException {
        Set<String> unknown = new TreeSet<>(files.keySet());
        unknown.removeAll(PKI_FILES);
        unknown.remove(DATABASE_PASSWORD_FILE);
        if (!unknown.isEmpty()) {
            throw new UserErrorException(
                    "the join response contains unknown files, which were not written: " + String.join(", ", unknown));
        }
        Set<String> missing = new TreeSet<>(PKI_FILES);
        if (embeddedDatabase) {
            missing.add(DATABASE_PASSWORD_FILE);
        }
        missing.removeIf(file -> !files.getOrDefault(file, "").isBlank());
        if (!missing.isEmpty()) {
            throw new UserErrorException("the join response lacks " + String.join(", ", missing)
                    + "; the API server runs a different version");
        }
    }
}

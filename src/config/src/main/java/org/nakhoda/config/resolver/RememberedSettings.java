package org.nakhoda.config.resolver;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.config.settings.Setting;
import org.nakhoda.config.settings.Settings;

/** The settings that a stopped cluster keeps from its last start, because its stored objects, its certificates or its clients depend on them. */
final class RememberedSettings {
    /** An IPv6 network may be added to these. */
    private static final List<Setting> NETWORKS = List.of(Setting.CLUSTER_CIDR, Setting.SERVICE_CIDR);

    private static final List<Setting> FIXED =
            List.of(Setting.NODE_NAME, Setting.NODE_CIDR_MASK, Setting.CLUSTER_DOMAIN);

    private static final List<Setting> CHANGEABLE =
            List.of(Setting.NODE_CIDR_MASK_IPV6, Setting.NETWORK, Setting.NODE_PORT_RANGE, Setting.KUBELET_PORT);

    /** Fixed once other masters know them. */
    private static final List<Setting> MASTER_PORTS =
            List.of(Setting.API_PORT, Setting.PEER_PORT, Setting.RAFT_PORT, Setting.DATABASE_PORT);

    private static final List<Setting> DATABASE =
            List.of(Setting.DATABASE_URL, Setting.DATABASE_USER, Setting.DATABASE_PASSWORD);

    private final DataDirectoryLayout layout;
    private final Map<String, String> last;
    private final boolean severalMasters;

    RememberedSettings(DataDirectoryLayout layout) {
        this.layout = layout;
        this.severalMasters = Files.isDirectory(layout.masters());
        try {
            this.last = Files.isReadable(layout.settingsFile())
                    ? PropertiesFile.read(layout.settingsFile()).values()
                    : Map.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Adds what is not asked for. */
    void fillIn(Map<String, String> asked) {
        List<Setting> kept = new ArrayList<>();
        List.of(NETWORKS, FIXED, CHANGEABLE).forEach(kept::addAll);
        // The ports after a new api-port move with it, and another database has another login.
        if (severalMasters || !isChanged(Setting.API_PORT, asked)) {
            kept.addAll(MASTER_PORTS);
        }
        if (!isChanged(Setting.DATABASE_URL, asked)) {
            kept.addAll(DATABASE);
        }
        kept.stream()
                .filter(setting -> !lastValue(setting).isEmpty())
                .forEach(setting -> asked.putIfAbsent(setting.key(), lastValue(setting)));
    }

    /**
     * Keeps the last start's address while the machine still has it, because other nodes and the certificates know that one. A floating
     * address or a VPN's default route would otherwise move the node.
     */
    void keepAddress(Map<String, String> asked, HostDefaults machine) {
        if (machine.addresses().contains(lastValue(Setting.NODE_ADDRESS))) {
            asked.putIfAbsent(Setting.NODE_ADDRESS.key(), lastValue(Setting.NODE_ADDRESS));
        }
    }

    /**
     * The path under which the cluster was started, if that is the same directory. Its processes are recognized by that path, so
     * commands have to use it even if they were given another one, such as the target of a symbolic link.
     */
    static Path dataDir(Path asked) {
        try {
            String last = PropertiesFile.read(new DataDirectoryLayout(asked).settingsFile())
                    .values()
                    .get(Setting.DATA_DIR.key());
            return last != null && Files.isSameFile(Path.of(last), asked) ? Path.of(last) : asked;
        } catch (IOException | IllegalArgumentException newOrMoved) {
            return asked;
        }
    }

    /** A message for each change that the cluster cannot follow. */
    List<String> conflicts(Settings asked) {
        List<Setting> unchangeable = new ArrayList<>(NETWORKS);
        unchangeable.addAll(FIXED);
        if (severalMasters) {
            unchangeable.addAll(MASTER_PORTS);
        }
        return unchangeable.stream()
                .filter(setting -> !lastValue(setting).isEmpty() && !fits(setting, SettingsFile.value(setting, asked)))
                .map(setting -> setting.key() + ": the cluster in " + layout.data() + " has " + lastValue(setting)
                        + ", which cannot be changed to " + SettingsFile.value(setting, asked)
                        + ". Omit the setting, or create a new cluster with another --data-dir")
                .toList();
    }

    private boolean fits(Setting setting, String value) {
        return NETWORKS.contains(setting)
                ? (value + ",").startsWith(lastValue(setting) + ",")
                : value.equals(lastValue(setting));
    }

    private boolean isChanged(Setting setting, Map<String, String> asked) {
        return !asked.getOrDefault(setting.key(), lastValue(setting)).strip().equals(lastValue(setting));
    }

    private String lastValue(Setting setting) {
        return last.getOrDefault(setting.key(), "");
    }
}

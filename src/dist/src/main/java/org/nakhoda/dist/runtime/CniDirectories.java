package org.nakhoda.dist.runtime;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.config.settings.Settings;

/**
 * The directories in which the runtime finds CNI plugins and their configuration. The cluster's own network has its configuration in the
 * data folder. The daemons of another one write theirs, and their plugins, to where every Kubernetes node has them.
 *
 * @param configuration of CNI networks; the first file by name counts
 * @param plugins that it names
 */
record CniDirectories(Path configuration, Path plugins) {
    private static final CniDirectories COMMON = new CniDirectories(Path.of("/etc/cni/net.d"), Path.of("/opt/cni/bin"));

    static CniDirectories of(Settings settings) {
        return settings.ownNetwork()
                ? new CniDirectories(new DataDirectoryLayout(settings.dataDir()).cniConfig(), settings.cniBinDir())
                : COMMON;
    }

    /**
     * Links the host's plugins to where the runtime looks, for other networks build on them. What is there stays, but for
     * links that lead nowhere.
     */
    void offer(Path hostPlugins) throws IOException {
        Files.createDirectories(plugins);
        if (!Files.isDirectory(hostPlugins) || Files.isSameFile(hostPlugins, plugins)) {
            return;
        }
        List<Path> offered;
        try (Stream<Path> files = Files.list(hostPlugins)) {
            offered = files.filter(Files::isRegularFile).toList();
        }
        for (Path plugin : offered) {
            Path link = plugins.resolve(plugin.getFileName());
            if (Files.exists(link, LinkOption.NOFOLLOW_LINKS) && !Files.exists(link)) {
                Files.delete(link);
            }
            if (!Files.exists(link)) {
                Files.createSymbolicLink(link, plugin);
            }
        }
    }
}

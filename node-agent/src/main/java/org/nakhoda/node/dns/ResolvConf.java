package org.nakhoda.node.dns;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.config.settings.DnsSettings;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The name servers in a file of the format of {@code resolv.conf}. */
final class ResolvConf {
    private static final Logger LOG = LoggerFactory.getLogger(ResolvConf.class);
    private static final Pattern NAME_SERVER = Pattern.compile("\\s*nameserver\\s+(([^\\s%#;]+)(%[^\\s#;]+)?).*");

    private final Path file;
    private String problem = "";

    ResolvConf(Path file) {
        this.file = file;
    }

    /** Reads the file. That it names no server is logged once. */
    List<InetSocketAddress> servers() {
        List<InetSocketAddress> servers = new ArrayList<>();
        String found;
        try {
            for (String line : Files.readAllLines(file, StandardCharsets.ISO_8859_1)) {
                Matcher matcher = NAME_SERVER.matcher(line);
                if (matcher.matches() && IpAddress.tryParse(matcher.group(2)).isPresent()) {
                    address(matcher.group(1)).ifPresent(servers::add);
                }
            }
            found = servers.isEmpty() ? "lists no name server" : "";
        } catch (IOException e) {
            found = "cannot be read";
        }
        if (!found.isEmpty() && !found.equals(problem)) {
            LOG.warn(
                    "Pods cannot resolve names outside the cluster, because {} {}. Correct it, or set dns-upstreams",
                    file,
                    found);
        }
        problem = found;
        return servers;
    }

    /** Empty if the interface of a link-local address is gone. */
    private static Optional<InetSocketAddress> address(String literal) {
        try {
            return Optional.of(new InetSocketAddress(InetAddress.getByName(literal), DnsSettings.PORT));
        } catch (UnknownHostException e) {
            return Optional.empty();
        }
    }
}

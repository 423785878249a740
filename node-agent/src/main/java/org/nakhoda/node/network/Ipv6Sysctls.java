package org.nakhoda.node.network;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Sets the sysctls that the host's own IPv6 needs before forwarding is turned on. One that forwards takes for a router, and forgets the
 * default route that other routers have announced, unless an interface is told to go on listening.
 */
final class Ipv6Sysctls {
    private static final Path KERNEL = Path.of("/proc/sys/net/ipv6/conf");

    private Ipv6Sysctls() {}

    /** @throws IOException if IPv6 is switched off, saying what to do */
    static void prepare() throws IOException {
        prepare(KERNEL);
    }

    static void prepare(Path switches) throws IOException {
        Path off = switches.resolve("default/disable_ipv6");
        if (!Files.exists(off) || !value(off).equals("0")) {
            throw new IOException("cluster-cidr has an IPv6 network, but IPv6 is disabled on this machine; enable it"
                    + " with `sysctl net.ipv6.conf.all.disable_ipv6=0`");
        }
        if (!value(switches.resolve("all/forwarding")).equals("0")) {
            return; // whoever has made it a router has chosen what it listens to
        }
        try (DirectoryStream<Path> interfaces = Files.newDirectoryStream(switches)) {
            for (Path each : interfaces) {
                Path announcements = each.resolve("accept_ra");
                boolean real = !each.endsWith("all") && !each.endsWith("default");
                if (real && value(announcements).equals("1")) {
                    Files.writeString(announcements, "2");
                }
            }
        }
    }

    private static String value(Path file) throws IOException {
        return Files.readString(file).strip();
    }
}

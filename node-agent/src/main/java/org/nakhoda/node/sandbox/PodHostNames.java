package org.nakhoda.node.sandbox;

import io.fabric8.kubernetes.api.model.HostAlias;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.node.spec.PodSpecs;
import org.nakhoda.node.volume.FileModes;

/** A pod's own name, and the hosts file by which it knows itself. */
public final class PodHostNames {
    private static final int LONGEST = 63;
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._-]+");

    private final String nodeName;
    private final String clusterDomain;

    public PodHostNames(String nodeName, String clusterDomain) {
        this.nodeName = nodeName;
        this.clusterDomain = clusterDomain;
    }

    /** The pod's host name; that of the node on the host's network. */
    public String hostname(Pod pod) {
        if (PodSpecs.hostNetwork(pod)) {
            return nodeName;
        }
        String full = fullName(pod, shortName(pod));
        return Boolean.TRUE.equals(pod.getSpec().getSetHostnameAsFQDN()) && !full.isEmpty() ? full : shortName(pod);
    }

    private static String shortName(Pod pod) {
        if (pod.getSpec().getHostnameOverride() != null) {
            return pod.getSpec().getHostnameOverride();
        }
        String wanted = pod.getSpec().getHostname();
        String name = wanted == null || wanted.isEmpty() ? pod.getMetadata().getName() : wanted;
        String cut = name.length() <= LONGEST ? name : name.substring(0, LONGEST);
        return cut.replaceFirst("[-.]+$", "");
    }

    /** {@code HOSTNAME.SUBDOMAIN.NAMESPACE.svc.DOMAIN}; empty without a subdomain, and where the pod has a name of its own choice. */
    private String fullName(Pod pod, String hostname) {
        String subdomain = pod.getSpec().getSubdomain();
        return subdomain == null || subdomain.isEmpty() || pod.getSpec().getHostnameOverride() != null
                ? ""
                : hostname + "." + subdomain + "." + pod.getMetadata().getNamespace() + ".svc." + clusterDomain;
    }

    /**
     * Writes the file that becomes {@code /etc/hosts}. Containers can write to it, so it is never read.
     *
     * @throws IllegalArgumentException if an address or a name is invalid
     */
    public void writeHosts(Pod pod, List<String> addresses, Path file) throws IOException {
        byte[] content = hosts(pod, addresses).getBytes(StandardCharsets.UTF_8);
        Files.createDirectories(file.getParent());
        // Running containers have this inode mounted and must never see it empty.
        try (RandomAccessFile out = new RandomAccessFile(file.toFile(), "rw")) {
            out.write(content);
            out.setLength(content.length);
        }
        FileModes.set(file, 0644);
    }

    private String hosts(Pod pod, List<String> addresses) throws IOException {
        // tools tell by these first lines that the file is written for them
        StringBuilder text = new StringBuilder("# Kubernetes-managed hosts file");
        if (PodSpecs.hostNetwork(pod)) {
            text.append(" (host network).\n").append(Files.readString(Path.of("/etc/hosts")));
        } else {
            text.append(".\n")
                    .append("127.0.0.1\tlocalhost\n")
                    .append("::1\tlocalhost ip6-localhost ip6-loopback\n")
                    .append("fe00::0\tip6-localnet\n")
                    .append("fe00::0\tip6-mcastprefix\n")
                    .append("fe00::1\tip6-allnodes\n")
                    .append("fe00::2\tip6-allrouters\n");
            String hostname = shortName(pod);
            String full = fullName(pod, hostname);
            for (String address : addresses) {
                text.append(line(address, full.isEmpty() ? List.of(hostname) : List.of(full, hostname)));
            }
        }
        List<HostAlias> aliases = pod.getSpec().getHostAliases();
        if (aliases != null && !aliases.isEmpty()) {
            text.append("\n# Entries added by HostAliases.\n");
            for (HostAlias alias : aliases) {
                text.append(line(alias.getIp(), alias.getHostnames()));
            }
        }
        return text.toString();
    }

    private static String line(String address, List<String> names) {
        for (String name : names) {
            if (name == null || !NAME.matcher(name).matches()) {
                throw new IllegalArgumentException(
                        "\"" + name
                                + "\" cannot be written to /etc/hosts; correct spec.hostname, spec.subdomain or spec.hostAliases");
            }
        }
        return IpAddress.parse(address) + "\t" + String.join("\t", names) + "\n";
    }
}

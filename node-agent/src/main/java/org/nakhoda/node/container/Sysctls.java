package org.nakhoda.node.container;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Sysctl;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.nakhoda.node.spec.PodSpecs;

/**
 * The kernel's parameters that a pod may set: those that are its own and cannot harm its neighbours, and those that the node allows.
 *
 * @param unsafe names, or their beginnings with a {@code *}
 */
public record Sysctls(List<String> unsafe) {
    /** The runtime turns a name into a path below /proc/sys, so no part of it may be empty. */
    private static final Pattern NAME = Pattern.compile("[\\w-]++(?:[./][\\w-]++)*+");

    private static final Set<String> SAFE = Set.of(
            "kernel.shm_rmid_forced",
            "net.ipv4.ip_local_port_range",
            "net.ipv4.ip_local_reserved_ports",
            "net.ipv4.ip_unprivileged_port_start",
            "net.ipv4.ping_group_range",
            "net.ipv4.tcp_fin_timeout",
            "net.ipv4.tcp_keepalive_intvl",
            "net.ipv4.tcp_keepalive_probes",
            "net.ipv4.tcp_keepalive_time",
            "net.ipv4.tcp_notsent_lowat",
            "net.ipv4.tcp_rmem",
            "net.ipv4.tcp_slow_start_after_idle",
            "net.ipv4.tcp_syncookies",
            "net.ipv4.tcp_wmem");

    /** By their names with dots. */
    public static Map<String, String> of(Pod pod) {
        Map<String, String> values = new LinkedHashMap<>();
        for (Sysctl sysctl : EffectiveSecurityContext.podContext(pod).getSysctls()) {
            values.put(dotted(sysctl.getName()), sysctl.getValue() == null ? "" : sysctl.getValue());
        }
        return values;
    }

    /** Where a slash comes first, dots and slashes have each other's meaning. */
    private static String dotted(String name) {
        return name.matches("[^.]*/.*")
                ? name.replace('.', ' ').replace('/', '.').replace(' ', '/')
                : name;
    }

    Optional<String> fault(Pod pod) {
        for (String name : of(pod).keySet()) {
            String forbidden = "forbidden sysctl: \"" + name + "\" ";
            if (!NAME.matcher(name).matches()) {
                return Optional.of(forbidden + "is not a valid name");
            }
            if (!SAFE.contains(name) && unsafe.stream().map(Sysctls::dotted).noneMatch(one -> covers(one, name))) {
                return Optional.of(forbidden + "not allowlisted; see the node's setting allowed-unsafe-sysctls");
            }
            boolean network = name.startsWith("net.");
            if (network
                    ? PodSpecs.hostNetwork(pod)
                    : Boolean.TRUE.equals(pod.getSpec().getHostIPC())) {
                return Optional.of(forbidden + "not allowed with host " + (network ? "net" : "ipc") + " enabled");
            }
        }
        return Optional.empty();
    }

    private static boolean covers(String pattern, String name) {
        return pattern.endsWith("*")
                ? name.startsWith(pattern.substring(0, pattern.length() - 1))
                : pattern.equals(name);
    }
}

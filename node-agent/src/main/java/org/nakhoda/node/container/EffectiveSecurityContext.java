package org.nakhoda.node.container;

import io.fabric8.kubernetes.api.model.Capabilities;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.SeccompProfile;
import io.fabric8.kubernetes.api.model.SecurityContext;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.nakhoda.node.cri.v1.Capability;
import org.nakhoda.node.cri.v1.Image;
import org.nakhoda.node.cri.v1.Int64Value;
import org.nakhoda.node.cri.v1.LinuxContainerSecurityContext;
import org.nakhoda.node.cri.v1.NamespaceMode;
import org.nakhoda.node.cri.v1.NamespaceOption;
import org.nakhoda.node.cri.v1.SecurityProfile;
import org.nakhoda.node.cri.v1.SupplementalGroupsPolicy;

/** What a container may do: its own security context, and the pod's where its own says nothing. */
public final class EffectiveSecurityContext {
    private static final List<String> MASKED = List.of(
            "/proc/asound",
            "/proc/acpi",
            "/proc/interrupts",
            "/proc/kcore",
            "/proc/keys",
            "/proc/latency_stats",
            "/proc/timer_list",
            "/proc/timer_stats",
            "/proc/sched_debug",
            "/proc/scsi",
            "/sys/firmware",
            "/sys/devices/virtual/powercap");
    private static final List<String> READ_ONLY =
            List.of("/proc/bus", "/proc/fs", "/proc/irq", "/proc/sys", "/proc/sysrq-trigger");

    private static final List<String> THERMAL_COUNTERS = thermalCounters(Path.of("/sys/devices/system/cpu"));

    private final List<Path> seccompProfiles;
    private final boolean seccompDefault;
    private final UserNamespaceAllocator users;

    /**
     * @param seccompProfiles the directories in which profiles of type Localhost are looked for, in order
     * @param seccompDefault whether no profile means the runtime's
     */
    public EffectiveSecurityContext(List<Path> seccompProfiles, boolean seccompDefault, UserNamespaceAllocator users) {
        this.seccompDefault = seccompDefault;
        this.users = users;
        this.seccompProfiles = seccompProfiles;
    }

    /** @param debugTarget the container whose processes this one shares */
    LinuxContainerSecurityContext of(Pod pod, Container container, Image image, Optional<String> debugTarget)
            throws ContainerStartException {
        SecurityContext own =
                container.getSecurityContext() == null ? new SecurityContext() : container.getSecurityContext();
        PodSecurityContext shared = podContext(pod);
        boolean privileged = Boolean.TRUE.equals(own.getPrivileged());
        LinuxContainerSecurityContext.Builder context = LinuxContainerSecurityContext.newBuilder()
                .setPrivileged(privileged)
                .setSupplementalGroupsPolicy(groupsPolicy(pod))
                .setReadonlyRootfs(Boolean.TRUE.equals(own.getReadOnlyRootFilesystem()))
                .setNoNewPrivs(Boolean.FALSE.equals(own.getAllowPrivilegeEscalation()))
                .setNamespaceOptions(namespaces(pod, debugTarget))
                .setSeccomp(seccomp(first(own.getSeccompProfile(), shared.getSeccompProfile()), privileged));
        if (!"Unmasked".equals(own.getProcMount()) && !privileged) {
            context.addAllMaskedPaths(MASKED)
                    .addAllMaskedPaths(THERMAL_COUNTERS)
                    .addAllReadonlyPaths(READ_ONLY);
        }
        ContainerIsolationOptions.appArmorOf(pod, container).ifPresent(context::setApparmor);
        ContainerIsolationOptions.seLinuxOf(pod, container).ifPresent(context::setSelinuxOptions);
        if (own.getCapabilities() != null) {
            context.setCapabilities(capabilities(own.getCapabilities()));
        }
        if (shared.getSupplementalGroups() != null) {
            context.addAllSupplementalGroups(shared.getSupplementalGroups());
        }
        if (shared.getFsGroup() != null) {
            context.addSupplementalGroups(shared.getFsGroup());
        }
        Long user = first(own.getRunAsUser(), shared.getRunAsUser());
        Long group = first(own.getRunAsGroup(), shared.getRunAsGroup());
        if (Boolean.TRUE.equals(first(own.getRunAsNonRoot(), shared.getRunAsNonRoot()))) {
            refuseRoot(container, user, image);
        }
        if (user != null) {
            context.setRunAsUser(number(user));
        } else if (image.hasUid()) {
            context.setRunAsUser(image.getUid());
        } else if (!image.getUsername().isEmpty()) {
            context.setRunAsUsername(image.getUsername());
        } else if (group != null) {
            // a group without a user is an error to the runtime; images without a user run as root
            context.setRunAsUser(number(0));
        }
        if (group != null) {
            context.setRunAsGroup(number(group));
        }
        return context.build();
    }

    /** They show what other containers compute, so the kubelet masks them too. */
    static List<String> thermalCounters(Path cpus) {
        return IntStream.iterate(0, cpu -> Files.exists(cpus.resolve("cpu" + cpu)), cpu -> cpu + 1)
                .mapToObj(cpu -> cpus.resolve("cpu" + cpu + "/thermal_throttle"))
                .filter(Files::exists)
                .map(Path::toString)
                .toList();
    }

    private static void refuseRoot(Container container, Long user, Image image) throws ContainerStartException {
        if (user != null) {
            if (user == 0) {
                throw ContainerStartException.config(
                        "container's runAsUser breaks non-root policy (container: " + container.getName() + ")");
            }
            return;
        }
        if (image.hasUid() && image.getUid().getValue() != 0) {
            long uid = image.getUid().getValue();
            // The runtime keeps 32 bits, so 4294967296 would be root.
            if (uid < 0 || uid > Integer.MAX_VALUE) {
                throw ContainerStartException.config("container has runAsNonRoot and image has an invalid user id ("
                        + uid
                        + "), which must be from 1 to " + Integer.MAX_VALUE + " (container: " + container.getName()
                        + ")");
            }
            return;
        }
        if (!image.hasUid() && !image.getUsername().isEmpty()) {
            throw ContainerStartException.config("container has runAsNonRoot and image has non-numeric user ("
                    + image.getUsername() + "), cannot verify user is non-root (container: " + container.getName()
                    + ")");
        }
        throw ContainerStartException.config(
                "container has runAsNonRoot and image will run as root (container: " + container.getName() + ")");
    }

    public NamespaceOption namespaces(Pod pod, Optional<String> debugTarget) {
        NamespaceOption.Builder options = NamespaceOption.newBuilder()
                .setNetwork(mode(pod.getSpec().getHostNetwork()))
                .setIpc(mode(pod.getSpec().getHostIPC()));
        if (Boolean.TRUE.equals(pod.getSpec().getHostPID())) {
            options.setPid(NamespaceMode.NODE);
        } else if (Boolean.TRUE.equals(pod.getSpec().getShareProcessNamespace())) {
            options.setPid(NamespaceMode.POD);
        } else if (debugTarget.isPresent()) {
            options.setPid(NamespaceMode.TARGET).setTargetId(debugTarget.get());
        } else {
            options.setPid(NamespaceMode.CONTAINER);
        }
        users.namespace(pod).ifPresent(options::setUsernsOptions);
        return options.build();
    }

    private static NamespaceMode mode(Boolean ofHost) {
        return Boolean.TRUE.equals(ofHost) ? NamespaceMode.NODE : NamespaceMode.POD;
    }

    public SecurityProfile seccomp(SeccompProfile profile, boolean privileged) {
        SecurityProfile.Builder result = SecurityProfile.newBuilder();
        String type = profile != null ? profile.getType() : seccompDefault ? "RuntimeDefault" : "Unconfined";
        if (privileged || "Unconfined".equals(type)) {
            return result.setProfileType(SecurityProfile.ProfileType.Unconfined).build();
        }
        if ("Localhost".equals(type)) {
            return result.setProfileType(SecurityProfile.ProfileType.Localhost)
                    .setLocalhostRef(localProfile(profile.getLocalhostProfile()).toString())
                    .build();
        }
        return result.setProfileType(SecurityProfile.ProfileType.RuntimeDefault).build();
    }

    /** A missing profile is left to the runtime to report, at the first of its possible paths. */
    private Path localProfile(String name) {
        List<Path> candidates = seccompProfiles.stream()
                .map(directory -> below(directory, name))
                .toList();
        return candidates.stream().filter(Files::exists).findFirst().orElse(candidates.get(0));
    }

    /** @throws IllegalArgumentException unless the name leads to a file below the directory */
    private static Path below(Path directory, String name) {
        Path root = directory.normalize();
        Path file = root.resolve(name == null ? "" : name).normalize();
        if (!file.startsWith(root) || file.equals(root)) {
            throw new IllegalArgumentException(
                    "seccompProfile.localhostProfile must be the relative path of a file in " + root);
        }
        return file;
    }

    static boolean hasStrictGroups(Pod pod) {
        return "Strict".equals(podContext(pod).getSupplementalGroupsPolicy());
    }

    /** Whether the groups that the image gives its user count, too. */
    public static SupplementalGroupsPolicy groupsPolicy(Pod pod) {
        return hasStrictGroups(pod) ? SupplementalGroupsPolicy.Strict : SupplementalGroupsPolicy.Merge;
    }

    public static PodSecurityContext podContext(Pod pod) {
        PodSecurityContext context = pod.getSpec().getSecurityContext();
        return context == null ? new PodSecurityContext() : context;
    }

    private static Capability capabilities(Capabilities wanted) {
        Capability.Builder capabilities = Capability.newBuilder();
        if (wanted.getAdd() != null) {
            capabilities.addAllAddCapabilities(wanted.getAdd());
        }
        if (wanted.getDrop() != null) {
            capabilities.addAllDropCapabilities(wanted.getDrop());
        }
        return capabilities.build();
    }

    private static Int64Value number(long value) {
        return Int64Value.newBuilder().setValue(value).build();
    }

    private static <T> T first(T own, T shared) {
        return own != null ? own : shared;
    }
}

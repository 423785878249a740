package org.nakhoda.node.container;

import io.fabric8.kubernetes.api.model.AppArmorProfile;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.SELinuxOptions;
import io.fabric8.kubernetes.api.model.SecurityContext;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.nakhoda.node.cri.v1.SELinuxOption;
import org.nakhoda.node.cri.v1.SecurityProfile;
import org.nakhoda.node.runtime.RuntimeHandlerCapabilities;
import org.nakhoda.node.spec.PodSpecs;
import org.nakhoda.node.status.PodStatusInputs.Failure;

/**
 * The isolation that a pod asks for beyond users and capabilities. A runtime passes over the fields that it does not know, so what this
 * node cannot vouch for is refused here.
 *
 * @param appArmor whether the kernel enforces it, and {@code seLinux} the same
 * @param abilities of a pod's handler; while that is not known the pod is taken, and waits for its sandbox
 */
public record ContainerIsolationOptions(
        boolean appArmor,
        boolean seLinux,
        Sysctls sysctls,
        Function<Pod, Optional<RuntimeHandlerCapabilities>> abilities) {
    private static final String ANNOTATION = "container.apparmor.security.beta.kubernetes.io/";
    private static final String LOCALHOST = "localhost/";

    public static ContainerIsolationOptions ofThisMachine(
            Sysctls sysctls, Function<Pod, Optional<RuntimeHandlerCapabilities>> abilities) {
        try (InputStream enabled = Files.newInputStream(Path.of("/sys/module/apparmor/parameters/enabled"))) {
            return new ContainerIsolationOptions(enabled.read() == 'Y', hasSeLinux(), sysctls, abilities);
        } catch (IOException noAppArmor) {
            return new ContainerIsolationOptions(false, hasSeLinux(), sysctls, abilities);
        }
    }

    private static boolean hasSeLinux() {
        return Files.exists(Path.of("/sys/fs/selinux/enforce"));
    }

    public Optional<Failure> refusal(Pod pod) {
        List<Container> containers = PodSpecs.allContainers(pod);
        if (!appArmor
                && containers.stream()
                        .flatMap(one -> appArmorOf(pod, one).stream())
                        .anyMatch(profile -> profile.getProfileType() != SecurityProfile.ProfileType.Unconfined)) {
            return refused("AppArmor", "Cannot enforce AppArmor: AppArmor is not enabled on the host");
        }
        Optional<String> forbidden = sysctls.fault(pod);
        if (forbidden.isPresent()) {
            return refused("SysctlForbidden", forbidden.get());
        }
        RequiredRuntimeFeatures needs = new RequiredRuntimeFeatures(pod, containers);
        return needs.none()
                ? Optional.empty()
                : abilities.apply(pod).flatMap(needs::unmet).flatMap(lack -> refused(lack.reason(), lack.message()));
    }

    private static Optional<Failure> refused(String reason, String message) {
        return Optional.of(new Failure(reason, "Pod was rejected: " + message));
    }

    /** Many charts state labels for whatever host they come to, and the kubelet runs them; so this is no refusal. */
    public Optional<String> warning(Pod pod) {
        boolean labelled = PodSpecs.allContainers(pod).stream()
                .anyMatch(one -> seLinuxOf(pod, one).isPresent());
        return labelled && !seLinux
                ? Optional.of("The pod has seLinuxOptions, but its node has no SELinux: they have no effect")
                : Optional.empty();
    }

    /** The container's own profile, else its annotation's, else the pod's. */
    static Optional<SecurityProfile> appArmorOf(Pod pod, Container container) {
        return Optional.ofNullable(container.getSecurityContext())
                .map(SecurityContext::getAppArmorProfile)
                .or(() -> Optional.ofNullable(PodSpecs.annotations(pod).get(ANNOTATION + container.getName()))
                        .flatMap(ContainerIsolationOptions::annotated))
                .or(() -> Optional.ofNullable(
                        EffectiveSecurityContext.podContext(pod).getAppArmorProfile()))
                .map(profile -> SecurityProfile.newBuilder()
                        .setProfileType(SecurityProfile.ProfileType.valueOf(profile.getType()))
                        .setLocalhostRef(Objects.requireNonNullElse(profile.getLocalhostProfile(), ""))
                        .build());
    }

    private static Optional<AppArmorProfile> annotated(String value) {
        if (value.startsWith(LOCALHOST)) {
            return Optional.of(new AppArmorProfile(value.substring(LOCALHOST.length()), "Localhost"));
        }
        return value.isEmpty()
                ? Optional.empty()
                : Optional.of(new AppArmorProfile(null, value.equals("unconfined") ? "Unconfined" : "RuntimeDefault"));
    }

    static Optional<SELinuxOption> seLinuxOf(Pod pod, Container container) {
        return Optional.ofNullable(container.getSecurityContext())
                .map(SecurityContext::getSeLinuxOptions)
                .map(ContainerIsolationOptions::label)
                .orElseGet(() -> seLinuxOf(pod));
    }

    /** The pod's own label, which is its sandbox's. */
    public static Optional<SELinuxOption> seLinuxOf(Pod pod) {
        return Optional.ofNullable(EffectiveSecurityContext.podContext(pod).getSeLinuxOptions())
                .flatMap(ContainerIsolationOptions::label);
    }

    private static Optional<SELinuxOption> label(SELinuxOptions options) {
        return Optional.of(SELinuxOption.newBuilder()
                        .setUser(Objects.requireNonNullElse(options.getUser(), ""))
                        .setRole(Objects.requireNonNullElse(options.getRole(), ""))
                        .setType(Objects.requireNonNullElse(options.getType(), ""))
                        .setLevel(Objects.requireNonNullElse(options.getLevel(), ""))
                        .build())
                .filter(label -> !label.equals(SELinuxOption.getDefaultInstance()));
    }
}

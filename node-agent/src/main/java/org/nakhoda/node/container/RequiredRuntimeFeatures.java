package org.nakhoda.node.container;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.nakhoda.node.runtime.RuntimeHandlerCapabilities;
import org.nakhoda.node.spec.PodSpecs;
import org.nakhoda.node.status.PodStatusInputs.Failure;

/**
 * The features that a pod requires and that not every runtime supports. A runtime passes over the fields that it does not know, so this is
 * looked at when the node takes the pod, and again for each sandbox and container: the runtime may be another by then.
 */
public final class RequiredRuntimeFeatures {
    private static final String UNSUPPORTED = "PodFeatureUnsupported";

    private final List<Requirement> needs = new ArrayList<>();

    private record Requirement(String reason, String asked, String remedy, Predicate<RuntimeHandlerCapabilities> met) {}

    /** @param containers those of the pod that count */
    public RequiredRuntimeFeatures(Pod pod, List<Container> containers) {
        if (UserNamespaceAllocator.wanted(pod)) {
            needs.add(new Requirement(
                    UNSUPPORTED,
                    "spec.hostUsers is false",
                    "user namespaces need containerd 2.0 or CRI-O, with runc 1.2 or crun 1.9",
                    RuntimeHandlerCapabilities::userNamespaces));
        }
        if (EffectiveSecurityContext.hasStrictGroups(pod)) {
            needs.add(new Requirement(
                    "SupplementalGroupsPolicyNotSupported",
                    "spec.securityContext.supplementalGroupsPolicy is Strict",
                    "it needs containerd 2.0 or CRI-O 1.31",
                    RuntimeHandlerCapabilities::strictGroups));
        }
        containers.forEach(container -> container.getVolumeMounts().forEach(mount -> add(pod, mount)));
    }

    private void add(Pod pod, VolumeMount mount) {
        String volume = "volume \"" + mount.getName() + "\"";
        if ("Enabled".equals(mount.getRecursiveReadOnly())) {
            needs.add(new Requirement(
                    UNSUPPORTED,
                    volume + " uses recursiveReadOnly",
                    "it needs containerd 2.0 or CRI-O 1.30, and Linux 5.12; IfPossible works without them",
                    RuntimeHandlerCapabilities::recursiveReadOnly));
        }
        if (PodSpecs.imageVolume(pod, mount.getName()).isPresent()) {
            needs.add(new Requirement(
                    UNSUPPORTED,
                    volume + " is an image",
                    "image volumes need containerd 2.1 or CRI-O 1.31",
                    RuntimeHandlerCapabilities::imageVolumes));
            if (!ContainerMounts.subPath(mount).isEmpty()) {
                needs.add(new Requirement(
                        UNSUPPORTED,
                        volume + " is an image with a subPath",
                        "it needs containerd 2.2 or CRI-O 1.33",
                        RuntimeHandlerCapabilities::imageSubPaths));
            }
        }
    }

    /** Then nobody has to be asked. */
    public boolean none() {
        return needs.isEmpty();
    }

    public Optional<Failure> unmet(RuntimeHandlerCapabilities abilities) {
        return needs.stream()
                .filter(need -> !need.met.test(abilities))
                .findFirst()
                .map(need -> new Failure(
                        need.reason,
                        need.asked + ", which this node's " + abilities.who() + " does not support: " + need.remedy));
    }
}

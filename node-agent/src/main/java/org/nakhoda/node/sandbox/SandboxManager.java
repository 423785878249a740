package org.nakhoda.node.sandbox;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.Optional;
import org.nakhoda.api.quantity.ResourceList;
import org.nakhoda.client.pod.ResourceQuantities;
import org.nakhoda.node.cgroup.CpuShareConversions;
import org.nakhoda.node.container.ContainerIsolationOptions;
import org.nakhoda.node.container.EffectiveSecurityContext;
import org.nakhoda.node.container.RequiredRuntimeFeatures;
import org.nakhoda.node.container.Sysctls;
import org.nakhoda.node.cri.CriClient;
import org.nakhoda.node.cri.v1.LinuxContainerResources;
import org.nakhoda.node.cri.v1.LinuxPodSandboxConfig;
import org.nakhoda.node.cri.v1.LinuxSandboxSecurityContext;
import org.nakhoda.node.cri.v1.PodSandboxConfig;
import org.nakhoda.node.cri.v1.PodSandboxMetadata;
import org.nakhoda.node.runtime.PodRuntimeStateReader;
import org.nakhoda.node.runtime.RuntimeHandlers;
import org.nakhoda.node.runtime.RuntimeLabels;
import org.nakhoda.node.spec.PodSpecs;
import org.nakhoda.node.status.PodStatusInputs.Failure;
import org.nakhoda.node.volume.PodDirectoryLayout;

/** Creates pods' sandboxes. */
public final class SandboxManager {
    private final CriClient cri;
    private final PodDirectoryLayout files;
    private final PodHostNames hostNames;
    private final PodDnsConfigurer resolution;
    private final EffectiveSecurityContext securityContexts;
    private final RuntimeHandlers handlers;

    public SandboxManager(
            CriClient cri,
            PodDirectoryLayout files,
            PodHostNames hostNames,
            PodDnsConfigurer resolution,
            EffectiveSecurityContext securityContexts,
            RuntimeHandlers handlers) {
        this.handlers = handlers;
        this.cri = cri;
        this.files = files;
        this.hostNames = hostNames;
        this.resolution = resolution;
        this.securityContexts = securityContexts;
    }

    /** Why the runtime has no network for the pod yet; empty if it has, or if the pod uses the node's own. */
    public Optional<String> networkFault(Pod pod) {
        if (PodSpecs.hostNetwork(pod)) {
            return Optional.empty();
        }
        return cri.status(false).getStatus().getConditionsList().stream()
                .filter(condition -> condition.getType().equals("NetworkReady") && !condition.getStatus())
                .map(condition -> "container runtime network not ready: " + condition.getMessage())
                .findFirst();
    }

    /**
     * @return the new sandbox's id
     * @throws NoHandlerException if none of the runtime's handlers is known to fit
     */
    public String run(Pod pod, int attempt, String cgroupParent) throws NoHandlerException {
        String handler = handler(pod);
        RequiredRuntimeFeatures needs = new RequiredRuntimeFeatures(pod, List.of());
        Optional<Failure> lack = needs.none() ? Optional.empty() : needs.unmet(handlers.abilities(handler));
        if (lack.isPresent()) {
            throw new NoHandlerException(lack.get().message());
        }
        return cri.runPodSandbox(config(pod, attempt, cgroupParent), handler);
    }

    private String handler(Pod pod) throws NoHandlerException {
        String runtimeClass = "RuntimeClass \"" + pod.getSpec().getRuntimeClassName() + "\"";
        try {
            return handlers.of(pod).orElseThrow(() -> new NoHandlerException(runtimeClass + " not found"));
        } catch (KubernetesClientException e) {
            throw new NoHandlerException(runtimeClass + " cannot be read: " + e.getMessage());
        }
    }

    /** The pod's RuntimeClass cannot be had, or its handler cannot do what the pod asks for. */
    public static final class NoHandlerException extends Exception {
        private static final long serialVersionUID = 1L;

        NoHandlerException(String message) {
            super(message);
        }
    }

    /**
     * The same for every container of the sandbox. Host ports are not in it: the service proxy opens them, whatever plugins
     * connect the pod.
     */
    public PodSandboxConfig config(Pod pod, int attempt, String cgroupParent) {
        String namespace = pod.getMetadata().getNamespace();
        String name = pod.getMetadata().getName();
        String uid = pod.getMetadata().getUid();
        PodSandboxConfig.Builder config = PodSandboxConfig.newBuilder()
                .setMetadata(PodSandboxMetadata.newBuilder()
                        .setNamespace(namespace)
                        .setName(name)
                        .setUid(uid)
                        .setAttempt(attempt))
                .setLogDirectory(files.logs(namespace, name, uid).toString())
                .setDnsConfig(resolution.of(pod))
                .putLabels(RuntimeLabels.POD_NAMESPACE, namespace)
                .putLabels(RuntimeLabels.POD_NAME, name)
                .putLabels(RuntimeLabels.POD_UID, uid)
                .putAllAnnotations(PodSpecs.annotations(pod))
                .putAnnotations(PodRuntimeStateReader.HOST_NETWORK, Boolean.toString(PodSpecs.hostNetwork(pod)))
                .setLinux(LinuxPodSandboxConfig.newBuilder()
                        .setCgroupParent(cgroupParent)
                        .setSecurityContext(security(pod))
                        .putAllSysctls(Sysctls.of(pod)));
        if (!pod.getSpec().getOverhead().isEmpty()) {
            config.getLinuxBuilder()
                    .setOverhead(overhead(ResourceQuantities.of(pod.getSpec().getOverhead())));
        }
        if (!PodSpecs.hostNetwork(pod)) {
            config.setHostname(hostNames.hostname(pod));
        }
        return config.build();
    }

    /** For handlers that size a machine of their own by it; the pod's control group has it in any case. */
    private static LinuxContainerResources overhead(ResourceList amounts) {
        long cpu = amounts.get("cpu").milliValue();
        return LinuxContainerResources.newBuilder()
                .setCpuShares(CpuShareConversions.shares(cpu))
                .setCpuPeriod(CpuShareConversions.PERIOD)
                .setCpuQuota(CpuShareConversions.quota(cpu))
                .setMemoryLimitInBytes(amounts.get("memory").value())
                .build();
    }

    private LinuxSandboxSecurityContext security(Pod pod) {
        PodSecurityContext context = EffectiveSecurityContext.podContext(pod);
        boolean privileged = PodSpecs.allContainers(pod).stream()
                .anyMatch(c -> c.getSecurityContext() != null
                        && Boolean.TRUE.equals(c.getSecurityContext().getPrivileged()));
        LinuxSandboxSecurityContext.Builder security = LinuxSandboxSecurityContext.newBuilder();
        ContainerIsolationOptions.seLinuxOf(pod).ifPresent(security::setSelinuxOptions);
        return security.setPrivileged(privileged)
                .setSupplementalGroupsPolicy(EffectiveSecurityContext.groupsPolicy(pod))
                .setNamespaceOptions(securityContexts.namespaces(pod, Optional.empty()))
                .setSeccomp(securityContexts.seccomp(context.getSeccompProfile(), privileged))
                .build();
    }
}

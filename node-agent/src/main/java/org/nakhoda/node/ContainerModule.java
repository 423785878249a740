package org.nakhoda.node;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.nakhoda.config.settings.IsolationSettings;
import org.nakhoda.config.settings.NodeSettings;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.node.cgroup.PodCgroups;
import org.nakhoda.node.container.ContainerIsolationOptions;
import org.nakhoda.node.container.ContainerStarter;
import org.nakhoda.node.container.CriContainerConfigBuilder;
import org.nakhoda.node.container.EffectiveSecurityContext;
import org.nakhoda.node.container.LinuxResources;
import org.nakhoda.node.container.SwapLimit;
import org.nakhoda.node.container.Sysctls;
import org.nakhoda.node.container.UserNamespaceAllocator;
import org.nakhoda.node.image.ApiServiceAccountReader;
import org.nakhoda.node.image.CredentialProviders;
import org.nakhoda.node.image.ImagePullAuthorizationRecords;
import org.nakhoda.node.image.ImagePullCredentials;
import org.nakhoda.node.image.ImagePuller;
import org.nakhoda.node.log.ContainerLogSymlinks;
import org.nakhoda.node.machine.MachineInfo;
import org.nakhoda.node.resourcemanager.NodeResourceManager;
import org.nakhoda.node.runtime.RuntimeHandlers;
import org.nakhoda.node.sandbox.PodDnsConfigurer;
import org.nakhoda.node.sandbox.PodHostNames;
import org.nakhoda.node.sandbox.SandboxManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Wires up the components that create sandboxes and containers. */
final class ContainerModule {
    private static final Logger LOG = LoggerFactory.getLogger(ContainerModule.class);

    final PodHostNames hostNames;
    final SandboxManager sandboxes;
    final ImagePuller images;
    final LinuxResources resources;
    final ContainerStarter starter;
    final ContainerIsolationOptions confinement;
    private final List<NodeResourceManager> own;

    /** @param equipment of all kinds */
    ContainerModule(AgentContext around, PodCgroups cgroups, NodeResourceManager equipment) throws IOException {
        Settings settings = around.settings();
        IsolationSettings isolation = settings.node().isolation();
        RuntimeHandlers handlers = new RuntimeHandlers(around.cri(), around.objects()::handler);
        UserNamespaceAllocator users =
                new UserNamespaceAllocator(around.files().node().resolve("users"), Path.of("/"));
        SwapLimit swap = new SwapLimit(
                SwapLimit.isAccounted(PodWorkersModule.CGROUPS),
                isolation.swap() == IsolationSettings.Swap.LIMITED,
                MachineInfo::swapBytes);
        if (swap.limited() && !(swap.accounted() && cgroups.unified())) {
            LOG.warn("Ignoring swap-behavior LimitedSwap: it requires cgroup v2 with swap accounting");
        }
        own = List.of(handlers, users, swap);
        confinement =
                ContainerIsolationOptions.ofThisMachine(new Sysctls(isolation.unsafeSysctls()), handlers::abilities);
        EffectiveSecurityContext security = new EffectiveSecurityContext(
                List.of(
                        settings.node().kubeletDir().resolve("seccomp"),
                        around.files().node().resolve("seccomp")),
                isolation.seccompDefault(),
                users);
        hostNames = new PodHostNames(settings.nodeName(), settings.clusterDomain());
        PodDnsConfigurer resolution = new PodDnsConfigurer(
                settings.dnsServiceAddress(), settings.clusterDomain(), Path.of("/etc/resolv.conf"));
        sandboxes = new SandboxManager(around.cri(), around.files(), hostNames, resolution, security, handlers);
        images = puller(around);
        resources = new LinuxResources(MachineInfo.memoryBytes(), cgroups.unified(), swap);
        CriContainerConfigBuilder configs = new CriContainerConfigBuilder(
                around.files(), around.objects(), security, resources, handlers, equipment);
        starter = new ContainerStarter(
                around.cri(),
                images,
                configs,
                new ContainerLogSymlinks(around.files().logLinks()),
                around.events(),
                around.executor());
    }

    List<NodeResourceManager> equipment() {
        return own;
    }

    private static ImagePuller puller(AgentContext around) throws IOException {
        NodeSettings node = around.settings().node();
        CredentialProviders providers = new CredentialProviders(
                node.images(), new ApiServiceAccountReader(around.client(), around.objects()), around.clock());
        return new ImagePuller(
                around.cri(),
                new ImagePullCredentials(
                        around.objects(), ImagePullCredentials.nodeFiles(node.kubeletDir()), providers),
                new ImagePullAuthorizationRecords(around.files().node().resolve("pulls.json"), node.images()),
                node.images().parallelPulls(),
                around.executor(),
                around.events(),
                around.clock(),
                around.wake());
    }
}

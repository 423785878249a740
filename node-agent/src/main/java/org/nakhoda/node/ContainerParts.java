package org.nakhoda.node;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.nakhoda.api.settings.IsolationSettings;
import org.nakhoda.api.settings.NodeSettings;
import org.nakhoda.api.settings.Settings;
import org.nakhoda.node.cgroup.PodCgroups;
import org.nakhoda.node.container.Confinement;
import org.nakhoda.node.container.ContainerConfigs;
import org.nakhoda.node.container.ContainerStarter;
import org.nakhoda.node.container.LinuxResources;
import org.nakhoda.node.container.SecurityContexts;
import org.nakhoda.node.container.Swap;
import org.nakhoda.node.container.Sysctls;
import org.nakhoda.node.container.UserRanges;
import org.nakhoda.node.equipment.Equipment;
import org.nakhoda.node.image.ApiAccounts;
import org.nakhoda.node.image.CredentialProviders;
import org.nakhoda.node.image.Credentials;
import org.nakhoda.node.image.ImagePuller;
import org.nakhoda.node.image.PullRecords;
import org.nakhoda.node.log.LogLinks;
import org.nakhoda.node.machine.Machine;
import org.nakhoda.node.runtime.Handlers;
import org.nakhoda.node.sandbox.HostNames;
import org.nakhoda.node.sandbox.NameResolution;
import org.nakhoda.node.sandbox.Sandboxes;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What makes sandboxes and containers. */
final class ContainerParts {
    private static final Logger LOG = LoggerFactory.getLogger(ContainerParts.class);

    final HostNames hostNames;
    final Sandboxes sandboxes;
    final ImagePuller images;
    final LinuxResources resources;
    final ContainerStarter starter;
    final Confinement confinement;
    private final List<Equipment> own;

    /** @param equipment of all kinds */
    ContainerParts(Surroundings around, PodCgroups cgroups, Equipment equipment) throws IOException {
        Settings settings = around.settings();
        IsolationSettings isolation = settings.node().isolation();
        Handlers handlers = new Handlers(around.cri(), around.objects()::handler);
        UserRanges users = new UserRanges(around.files().node().resolve("users"), Path.of("/"));
        Swap swap = new Swap(
                Swap.isAccounted(PodParts.CGROUPS),
                isolation.swap() == IsolationSettings.Swap.LIMITED,
                Machine::swapBytes);
        if (swap.limited() && !(swap.accounted() && cgroups.unified())) {
            LOG.warn("swap-behavior: LimitedSwap needs control groups v2 that count swap; it has no effect here");
        }
        own = List.of(handlers, users, swap);
        confinement = Confinement.ofThisMachine(new Sysctls(isolation.unsafeSysctls()), handlers::abilities);
        SecurityContexts security = new SecurityContexts(
                List.of(
                        settings.node().kubeletDir().resolve("seccomp"),
                        around.files().node().resolve("seccomp")),
                isolation.seccompDefault(),
                users);
        hostNames = new HostNames(settings.nodeName(), settings.clusterDomain());
        NameResolution resolution =
                new NameResolution(settings.dnsServiceAddress(), settings.clusterDomain(), Path.of("/etc/resolv.conf"));
        sandboxes = new Sandboxes(around.cri(), around.files(), hostNames, resolution, security, handlers);
        images = puller(around);
        resources = new LinuxResources(Machine.memoryBytes(), cgroups.unified(), swap);
        ContainerConfigs configs =
                new ContainerConfigs(around.files(), around.objects(), security, resources, handlers, equipment);
        starter = new ContainerStarter(
                around.cri(),
                images,
                configs,
                new LogLinks(around.files().logLinks()),
                around.events(),
                around.executor());
    }

    List<Equipment> equipment() {
        return own;
    }

    private static ImagePuller puller(Surroundings around) throws IOException {
        NodeSettings node = around.settings().node();
        CredentialProviders providers = new CredentialProviders(
                node.images(), new ApiAccounts(around.client(), around.objects()), around.clock());
        return new ImagePuller(
                around.cri(),
                new Credentials(around.objects(), Credentials.nodeFiles(node.kubeletDir()), providers),
                new PullRecords(around.files().node().resolve("pulls.json"), node.images()),
                node.images().parallelPulls(),
                around.executor(),
                around.events(),
                around.clock(),
                around.wake());
    }
}

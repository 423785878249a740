package org.nakhoda.node;

import java.nio.file.Path;
import java.util.List;
import org.nakhoda.api.settings.Settings;
import org.nakhoda.node.cgroup.PodCgroups;
import org.nakhoda.node.container.Confinement;
import org.nakhoda.node.container.ContainerConfigs;
import org.nakhoda.node.container.ContainerStarter;
import org.nakhoda.node.container.LinuxResources;
import org.nakhoda.node.container.SecurityContexts;
import org.nakhoda.node.equipment.Equipment;
import org.nakhoda.node.image.ImagePuller;
import org.nakhoda.node.registration.Machine;
import org.nakhoda.node.sandbox.HostNames;
import org.nakhoda.node.sandbox.NameResolution;
import org.nakhoda.node.sandbox.Sandboxes;

/** What makes sandboxes and containers. */
final class ContainerParts {
    final HostNames hostNames;
    final Sandboxes sandboxes;
    final ImagePuller images;
    final LinuxResources resources;
    final ContainerStarter starter;
    final Confinement confinement = Confinement.ofThisMachine();

    /** @param equipment of all kinds */
    ContainerParts(Surroundings around, PodCgroups cgroups, Equipment equipment) {
        Settings settings = around.settings();
        SecurityContexts security = new SecurityContexts(around.files().node().resolve("seccomp"));
        hostNames = new HostNames(settings.nodeName(), settings.clusterDomain());
        NameResolution resolution =
                new NameResolution(settings.dnsServiceAddress(), settings.clusterDomain(), Path.of("/etc/resolv.conf"));
        sandboxes =
                new Sandboxes(around.cri(), around.files(), hostNames, resolution, security, around.objects()::handler);
        images = new ImagePuller(around.cri(), around.objects(), around.executor(), around.clock(), around.wake());
        resources = new LinuxResources(Machine.memoryBytes(), cgroups.unified());
        ContainerConfigs configs =
                new ContainerConfigs(around.files(), around.objects(), security, resources, equipment);
        starter = new ContainerStarter(around.cri(), images, configs, around.events(), around.executor());
    }

    List<Equipment> equipment() {
        return List.of();
    }
}

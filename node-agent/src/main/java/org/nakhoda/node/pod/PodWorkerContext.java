package org.nakhoda.node.pod;

import java.time.InstantSource;
import org.nakhoda.node.activity.OperationMetrics;
import org.nakhoda.node.cgroup.PodCgroups;
import org.nakhoda.node.container.ContainerIsolationOptions;
import org.nakhoda.node.container.ContainerStarter;
import org.nakhoda.node.container.ContainerStopper;
import org.nakhoda.node.container.RestartBackoff;
import org.nakhoda.node.cri.CriClient;
import org.nakhoda.node.event.PodEvents;
import org.nakhoda.node.image.ImagePuller;
import org.nakhoda.node.probe.ProbeManager;
import org.nakhoda.node.resize.PodResizer;
import org.nakhoda.node.resourcemanager.NodeResourceManager;
import org.nakhoda.node.runtime.PodRuntimeStateReader;
import org.nakhoda.node.sandbox.PodHostNames;
import org.nakhoda.node.sandbox.SandboxManager;
import org.nakhoda.node.volume.PodDirectoryLayout;
import org.nakhoda.node.volume.VolumeManager;

/** The dependencies that all pod workers share. */
public record PodWorkerContext(
        NodeInfoForPods node,
        CriClient cri,
        PodRuntimeStateReader reader,
        SandboxManager sandboxes,
        PodHostNames hostNames,
        NetworkPolicyGate policies,
        PodCgroups cgroups,
        PodDirectoryLayout files,
        VolumeManager volumes,
        ImagePuller images,
        ContainerStarter starter,
        ContainerStopper stops,
        RestartBackoff backoff,
        ProbeManager probes,
        PodEvents events,
        OperationMetrics activity,
        PodAdmissionCheck admission,
        ContainerIsolationOptions confinement,
        NodeResourceManager equipment,
        PodResizer.Dependencies resizes,
        PodStatusSink statuses,
        InstantSource clock) {}

package org.nakhoda.node.runtime;

import io.fabric8.kubernetes.api.model.ContainerStatusBuilder;
import io.fabric8.kubernetes.api.model.VolumeMountStatus;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.nakhoda.node.cri.v1.ContainerStatus;
import org.nakhoda.node.cri.v1.LinuxContainerUser;
import org.nakhoda.node.cri.v1.Mount;

/**
 * What the runtime says that it has given a container, where the specification leaves it open.
 *
 * @param user of the first process; older runtimes do not tell
 * @param recursivelyReadOnly paths in the container
 */
public record RuntimeReportedGrants(Optional<LinuxContainerUser> user, Set<String> recursivelyReadOnly) {
    static final RuntimeReportedGrants UNTOLD = new RuntimeReportedGrants(Optional.empty(), Set.of());

    static RuntimeReportedGrants of(ContainerStatus status) {
        return new RuntimeReportedGrants(
                status.getUser().hasLinux() ? Optional.of(status.getUser().getLinux()) : Optional.empty(),
                status.getMountsList().stream()
                        .filter(Mount::getRecursiveReadOnly)
                        .map(Mount::getContainerPath)
                        .collect(Collectors.toUnmodifiableSet()));
    }

    /** @param status that has its mounts already */
    public void addTo(ContainerStatusBuilder status) {
        user.ifPresent(known -> status.withNewUser()
                .withNewLinux()
                .withUid(known.getUid())
                .withGid(known.getGid())
                .withSupplementalGroups(known.getSupplementalGroupsList())
                .endLinux()
                .endUser());
        if (!recursivelyReadOnly.isEmpty()) {
            List<VolumeMountStatus> mounts = status.buildVolumeMounts();
            mounts.stream()
                    .filter(mount -> recursivelyReadOnly.contains(mount.getMountPath())
                            || recursivelyReadOnly.contains("/" + mount.getMountPath()))
                    .forEach(mount -> mount.setRecursiveReadOnly("Enabled"));
            status.withVolumeMounts(mounts);
        }
    }
}

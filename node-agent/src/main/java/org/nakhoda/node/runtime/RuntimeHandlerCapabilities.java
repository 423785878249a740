package org.nakhoda.node.runtime;

import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.nakhoda.node.cri.v1.RuntimeHandler;
import org.nakhoda.node.cri.v1.RuntimeHandlerFeatures;
import org.nakhoda.node.cri.v1.StatusResponse;
import org.nakhoda.node.cri.v1.VersionResponse;

/**
 * The features that one runtime handler supports.
 *
 * @param who runtime and handler, for messages
 */
public record RuntimeHandlerCapabilities(
        String who,
        boolean userNamespaces,
        boolean recursiveReadOnly,
        boolean strictGroups,
        boolean imageVolumes,
        boolean imageSubPaths) {
    private static final Pattern RELEASE = Pattern.compile("v?(\\d{1,6})\\.(\\d{1,6})");

    /** CRI has no word for image volumes, and a runtime that does not know them mounts something else: they go by its release. */
    public static RuntimeHandlerCapabilities of(VersionResponse version, StatusResponse status, String handler) {
        RuntimeHandlerFeatures features = status.getRuntimeHandlersList().stream()
                .filter(one -> one.getName().equals(handler))
                .map(RuntimeHandler::getFeatures)
                .findFirst()
                .orElse(RuntimeHandlerFeatures.getDefaultInstance());
        return new RuntimeHandlerCapabilities(
                version.getRuntimeName() + " " + version.getRuntimeVersion()
                        + (handler.isEmpty() ? "" : " with the handler \"" + handler + "\""),
                features.getUserNamespaces(),
                features.getRecursiveReadOnlyMounts(),
                status.getFeatures().getSupplementalGroupsPolicy(),
                is(version, "containerd", 2, 1) || is(version, "cri-o", 1, 31),
                is(version, "containerd", 2, 2) || is(version, "cri-o", 1, 33));
    }

    private static boolean is(VersionResponse version, String name, int... least) {
        Matcher release = RELEASE.matcher(version.getRuntimeVersion());
        return version.getRuntimeName().equals(name)
                && release.lookingAt()
                && Arrays.compare(
                                new int[] {Integer.parseInt(release.group(1)), Integer.parseInt(release.group(2))},
                                least)
                        >= 0;
    }
}

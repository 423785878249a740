package org.nakhoda.node.cdi;

import java.util.Arrays;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.nakhoda.api.json.Json;
import org.nakhoda.node.cri.CriClient;

/** Which runtimes are known to look up the CDI devices of a container. CRI has no question for it. */
public final class RuntimeCdiSupport {
    private static final Pattern RELEASE = Pattern.compile("v?(\\d{1,4})\\.(\\d{1,4})\\.(\\d{1,4}).*");

    private RuntimeCdiSupport() {}

    /** Asks anew each time: the runtime may be replaced under the agent. */
    public static boolean of(CriClient cri) {
        org.nakhoda.node.cri.v1.VersionResponse version = cri.version();
        return of(
                version.getRuntimeName(),
                version.getRuntimeVersion(),
                cri.status(true).getInfoOrDefault("config", "{}"));
    }

    /** @param config as containerd shows its own */
    static boolean of(String runtime, String release, String config) {
        Matcher numbers = RELEASE.matcher(release);
        if (!numbers.matches()) {
            return false;
        }
        int[] version = IntStream.rangeClosed(1, 3)
                .map(part -> Integer.parseInt(numbers.group(part)))
                .toArray();
        return switch (runtime) {
            case "containerd" ->
                Arrays.compare(version, new int[] {1, 7, 2}) >= 0
                        && Json.parse(config).path("enableCDI").asBoolean(version[0] >= 2);
            case "cri-o" -> Arrays.compare(version, new int[] {1, 28, 0}) >= 0;
            default -> false;
        };
    }
}

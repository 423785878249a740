package org.nakhoda.host.join;

import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import org.nakhoda.host.UserErrorException;

/** Checks that a joining machine has the cluster's version and time. */
public final class VersionCheck {
    /** Of this build; all masters of a cluster have the same. */
    public static final String OURS = "0.1.0";

    private static final Duration LIMIT = Duration.ofSeconds(30);

    private VersionCheck() {}

    /**
     * @param api without a token
     * @param who has the same version, as the sentence goes on
     */
    public static void require(JoinApiClient api, String who, InstantSource clock)
            throws UserErrorException, InterruptedException {
        JoinApiClient.Response response;
        try {
            response = api.get("/version", LIMIT);
        } catch (IOException e) {
            throw new UserErrorException("the server at " + api.server() + " cannot be used: " + e.getMessage());
        }
        String version = response.json()
                .map(json -> json.path("gitVersion").asString(""))
                .orElse("");
        if (!response.ok() || version.isEmpty()) {
            throw new UserErrorException("the server at " + api.server() + " is not an API server ("
                    + response.message() + " to /version); use the address and port that `nakhoda token` prints");
        }
        if (!version.endsWith("+nakhoda-" + OURS)) {
            throw new UserErrorException("the master at " + api.server() + " runs version " + version
                    + ", but this machine runs " + OURS + "; " + who + " the same version: upgrade one of them");
        }
        Optional<String> fault =
                response.date().flatMap(there -> ClockSkewCheck.fault(api.server(), clock.instant(), there));
        if (fault.isPresent()) {
            throw new UserErrorException(fault.get());
        }
    }
}

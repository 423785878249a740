package org.nakhoda.node;

import java.time.Duration;
import java.util.Optional;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.retry.Backoff;
import org.nakhoda.api.retry.RetryDelays;
import org.nakhoda.node.cri.CriClient;
import org.nakhoda.node.cri.CriException;
import org.nakhoda.node.cri.v1.CgroupDriver;
import org.nakhoda.node.cri.v1.VersionResponse;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The container runtime's name, version and cgroup driver, read once at start.
 *
 * @param systemdCgroups whether it leaves control groups to systemd
 */
record RuntimeInfo(String name, String release, boolean systemdCgroups) {
    private static final Logger LOG = LoggerFactory.getLogger(RuntimeInfo.class);
    private static final Backoff RETRY = new Backoff(Duration.ofMillis(200), Duration.ofSeconds(5));

    /** The runtime starts together with the agent. */
    private static final int EXPECTED_FAILURES = 50;

    /** {@code NAME://RELEASE}, as nodes show it. */
    String version() {
        return name + "://" + release;
    }

    /** Waits for the runtime for as long as it takes. */
    static RuntimeInfo await(CriClient cri) throws InterruptedException {
        RetryDelays retries = new RetryDelays(RETRY, EXPECTED_FAILURES);
        boolean said = false;
        while (true) {
            try {
                // the first call after a failed connection is only tried when this one is asked for its status
                boolean systemd = systemd(cri);
                VersionResponse version = cri.version();
                return new RuntimeInfo(version.getRuntimeName(), version.getRuntimeVersion(), systemd);
            } catch (CriException e) {
                if (!said) {
                    LOG.info("Waiting for the container runtime: {}", e.getMessage());
                    said = true;
                }
                Thread.sleep(retries.next().toMillis());
            }
        }
    }

    private static boolean systemd(CriClient cri) {
        var config = cri.status(true).getInfoMap().get("config");
        Optional<CgroupDriver> driver = cri.cgroupDriver();
        if (driver.isPresent()) {
            return driver.get() == CgroupDriver.SYSTEMD;
        }
        if (config == null) {
            return false;
        }
        var containerd = Json.parse(config).path("containerd");
        String runtime = containerd.path("defaultRuntimeName").asString("runc");
        return containerd
                .path("runtimes")
                .path(runtime)
                .path("options")
                .path("SystemdCgroup")
                .asBoolean(false);
    }
}

package org.nakhoda.it.guest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.it.cluster.Eventually.eventually;
import static org.nakhoda.it.cluster.Eventually.within;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** The machine goes down for real, and its journal tells of it afterwards. */
class ShutdownIT extends GuestTestBase {
    private static final String BOOT = ".status.nodeInfo.bootID";

    private String fate(String pod) {
        return field(pod, ".status['phase','reason']");
    }

    /** It notes each signal, and ends when it is let. */
    private String leaving(String name, String extra) {
        String command =
                "trap 'echo %1$s asked >> /v/ends; until [ -e /v/go ]; do sleep 1; done; echo %1$s ended >> /v/ends; exit 0' TERM;"
                        + " sleep 100000 & wait";
        return pod(name, command.formatted(name), """
                            volumeMounts: [{name: v, mountPath: /v}]
                          volumes: [{name: v, hostPath: {path: /var/ends}}]
                        """ + extra)
                .replace("GracePeriodSeconds: 1", "GracePeriodSeconds: 120");
    }

    @Test
    @Order(1)
    void the_node_takes_no_more_pods_and_ends_the_critical_ones_last() {
        Guest.sh("rm -rf /var/ends; mkdir /var/ends");
        apply(leaving("application", ""), leaving("network", CRITICAL));
        awaitRunning("application", "network");
        String boot = ofNode(BOOT);

        Guest.attempt("systemctl reboot");
        eventually(() -> assertThat(ofNode(".status.conditions[?(@.type=='Ready')]['status','message']"))
                .startsWith("False")
                .contains("node is shutting down"));
        apply(pod("late", IDLE, "  nodeName: " + Guest.NODE + "\n"));
        eventually(() -> assertThat(fate("late")).isEqualTo("Failed NodeShutdown"));
        in("network", "touch /v/go");

        for (String pod : List.of("application", "network")) {
            eventually(() -> assertThat(fate(pod)).isEqualTo("Failed Terminated"));
            assertThat(field(pod, "..terminated.exitCode")).isEqualTo("0");
        }
        assertThat(ofNode(BOOT)).isEqualTo(boot);
        within(Duration.ofMinutes(20), () -> assertThat(ofNode(BOOT)).isNotEqualTo(boot));
        assertThat(Guest.sh("cat /var/ends/ends").lines())
                .containsExactly("application asked", "application ended", "network asked", "network ended");
    }

    @Test
    @Order(2)
    void afterwards_it_runs_pods_again() {
        apply(pod("next", IDLE, ""));
        awaitRunning("next");
    }

    @Test
    @Order(3)
    void the_journal_is_asked_by_unit_boot_and_time() {
        String stops = "logs/?query=nakhoda.service&pattern=Stopped";
        String stop = page(stops + "&boot=-1&tailLines=1");

        assertThat(stop).contains("Stopped nakhoda.service").hasLineCount(1);
        assertThat(page(stops + "&boot=0")).isEmpty();
        assertThat(page(stops + "&untilTime=2020-01-01T00:00:00Z")).isEmpty();
        assertThat(page(stops + "&sinceTime=2020-01-01T00:00:00Z")).endsWith(stop);
        assertThat(page("logs/?query=ssh&pattern=Accepted&tailLines=1")).contains("publickey for root");
        assertThat(kubectl.call("get --raw /api/v1/nodes/%s/proxy/logs/?query=nothing", Guest.NODE)
                        .err())
                .contains("NotFound");
    }
}

package org.nakhoda.it.guest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.it.cluster.Eventually.eventually;

import org.assertj.core.data.Offset;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.nakhoda.api.json.Json;

/** AppArmor and swap, which a kernel has to have. */
class ConfinementIT extends GuestTestBase {
    private static final String PROFILE = "cat /proc/self/attr/current";
    private static final String SWAP = "cat /sys/fs/cgroup/memory.swap.max";

    @BeforeAll
    void aProfileAndASwapFile() {
        Guest.sh("""
                echo 'profile no-notes flags=(attach_disconnected) { file, signal, deny /dev/shm/notes w, }' | apparmor_parser --replace
                fallocate --length 1G /swap
                chmod 600 /swap
                mkswap /swap
                swapon /swap
                """);
        apply(
                pod("usual", IDLE, """
                            resources: {limits: {cpu: 500m, memory: 32Mi}}
                          securityContext: {appArmorProfile: {type: RuntimeDefault}}
                        """),
                pod("own", IDLE, """
                            resources: {requests: {memory: 250Mi}, limits: {memory: 260Mi}}
                            securityContext: {appArmorProfile: {type: Localhost, localhostProfile: no-notes}}
                          securityContext: {appArmorProfile: {type: RuntimeDefault}}
                        """),
                pod("free", IDLE, "  securityContext: {appArmorProfile: {type: Unconfined}}\n"),
                pod(
                        "unknown",
                        IDLE,
                        "  securityContext: {appArmorProfile: {type: Localhost, localhostProfile: missing}}\n"));
        awaitRunning("usual", "own", "free");
    }

    @AfterAll
    void theSwapGoes() {
        Guest.sh("swapoff /swap; rm /swap");
    }

    @Test
    void a_container_has_the_profile_that_it_asks_for_or_does_not_run() {
        assertThat(in("usual", PROFILE)).isEqualTo("cri-containerd.apparmor.d (enforce)");
        assertThat(in("free", PROFILE)).isEqualTo("unconfined");
        assertThat(in("own", PROFILE)).isEqualTo("no-notes (enforce)");
        assertThat(in("own", "cd /dev/shm; touch notes other 2>&1; ls"))
                .isEqualTo("touch: notes: Permission denied\nother");
        eventually(() -> assertThat(field("unknown", ".status.containerStatuses[0].state.waiting.message"))
                .contains("profile not found missing"));
    }

    @Test
    void a_burstable_container_swaps_its_share_and_no_other_any() {
        long swap = Guest.number("awk '/SwapTotal/ {print $2}' /proc/meminfo") << 10;
        long memory = Guest.number("awk '/MemTotal/ {print $2}' /proc/meminfo") << 10;
        Guest.sh("systemctl daemon-reload");

        assertThat(Long.parseLong(in("own", SWAP))).isCloseTo((250L << 20) * swap / memory, Offset.offset(4096L));
        assertThat(in("usual", SWAP)).isEqualTo("0");
        assertThat(in("free", SWAP)).isEqualTo("0");
        eventually(() -> assertThat(ofNode(".status.nodeInfo.swap.capacity")).isEqualTo(Long.toString(swap)));

        in(
                "own",
                "dd if=/dev/zero bs=270M count=1 2>/dev/null | (head -c 1; touch /dev/shm/full; sleep 100000) >/dev/null 2>&1 &");
        eventually(() -> in("own", "test -e /dev/shm/full"));
        eventually(
                () -> assertThat(Json.parse(page("stats/summary")).path("pods").findValues("swapUsageBytes"))
                        .anyMatch(bytes -> bytes.asLong() >= 10 << 20));
        assertThat(field("own", ".status.phase")).isEqualTo("Running");
        in("own", "kill $(pidof dd)");
    }
}

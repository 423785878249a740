package org.nakhoda.it.guest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.it.cluster.Eventually.eventually;

import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** The node is driven short of memory, processes and disk, and each time one pod goes. */
class ResourcePressureIT extends GuestTestBase {
    private static final List<String> PODS = List.of("bystander", "hungry", "forking", "hoarding");

    @BeforeAll
    void pods() {
        PODS.forEach(name -> apply(pod(name, IDLE, """
                    resources: {requests: {memory: %s}}
                    volumeMounts: [{name: v, mountPath: /v}]
                  volumes: [{name: v, emptyDir: {}}]
                """.formatted(name.equals("bystander") ? "350Mi" : "10Mi"))));
        awaitRunning(PODS.toArray(String[]::new));
    }

    private void goesAlone(String pod, String resource, String condition) {
        eventually(() -> assertThat(field(pod, ".status['phase','reason','message']"))
                .startsWith("Failed Evicted The node was low on resource: " + resource));
        eventually(() -> assertThat(ofNode(".status.conditions[?(@.status=='True')].type"))
                .contains(condition));
        assertThat(ok("get pods --field-selector=status.phase=Failed -o name").lines())
                .hasSize(PODS.indexOf(pod));
    }

    @Test
    @Order(1)
    void short_of_memory_the_pod_above_its_request_goes_and_not_the_larger_one() {
        begin("bystander", "dd if=/dev/zero bs=300M count=1 | sleep 100000");
        begin("hungry", "dd if=/dev/zero bs=230M count=1 | sleep 100000");
        goesAlone("hungry", "memory", "MemoryPressure");
        in("bystander", "kill $(pidof dd)");
    }

    @Test
    @Order(2)
    void short_of_processes_the_pod_with_the_most_goes() {
        String limit = "/proc/sys/kernel/threads-max";
        long usual = Guest.number("cat " + limit);
        Guest.sh("echo $(($(cut -d/ -f2 /proc/loadavg | cut -d' ' -f1) + 700)) > " + limit);
        try {
            begin("forking", "for i in $(seq 400); do sleep 100000 & done");
            goesAlone("forking", "pids", "PIDPressure");
        } finally {
            Guest.sh("echo " + usual + " > " + limit);
        }
    }

    @Test
    @Order(3)
    void short_of_disk_the_pod_that_fills_it_goes() {
        Guest.sh("fallocate --length $(($(df --output=avail -BM / | tr -dc 0-9) - 1024 - 40))M /ballast");
        try {
            begin("hoarding", "dd if=/dev/zero of=/v/much bs=1M count=80");
            goesAlone("hoarding", "ephemeral-storage", "DiskPressure");
        } finally {
            Guest.sh("rm /ballast");
        }
    }
}

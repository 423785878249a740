package org.nakhoda.node.probe;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.Pod;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.node.cri.CriClient;
import org.nakhoda.node.event.PodEvents;
import org.nakhoda.node.probe.ProbeCounters.Subject;
import org.nakhoda.node.runtime.PodIdentity;
import org.nakhoda.node.runtime.RuntimeFixtures;
import org.nakhoda.node.spec.PodFixtures;

class ProbeCountersTest {
    private final ExecutorService executor = Executors.newCachedThreadPool();
    private final ScheduledExecutorService timer = Executors.newScheduledThreadPool(1);

    @TempDir
    private Path folder;

    @AfterEach
    void stop() {
        timer.shutdownNow();
        executor.shutdownNow();
    }

    @Test
    void whatAProbeFoundIsCountedUntilItsPodIsGone() throws Exception {
        CompletableFuture<String> ready = new CompletableFuture<>();
        try (ServerSocket served = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                CriClient unused = new CriClient(folder.resolve("runtime.sock"), executor)) {
            Pod pod = PodFixtures.pod(new ContainerBuilder(PodFixtures.container("web"))
                    .withNewReadinessProbe()
                    .withPeriodSeconds(3600)
                    .withTimeoutSeconds(60)
                    .withNewTcpSocket()
                    .withPort(new IntOrString(served.getLocalPort()))
                    .endTcpSocket()
                    .endReadinessProbe()
                    .build());
            ProbeManager probes = new ProbeManager(unused, PodEvents.NONE, timer, executor, ready::complete);

            probes.track(pod, RuntimeFixtures.runtime(RuntimeFixtures.running("web")), List.of("127.0.0.1"));

            assertThat(ready).succeedsWithin(Duration.ofMinutes(1));
            Map<Subject, ProbeCounters.Count> counts = probes.tally().counts();
            assertThat(counts).containsOnlyKeys(new Subject(PodIdentity.of(pod), "web", "Readiness"));
            assertThat(counts.values()).allMatch(count -> count.successful() == 1 && count.failed() == 0);

            probes.stop(pod.getMetadata().getUid());
            assertThat(probes.tally().counts()).isEmpty();
        }
    }

    @Test
    void onlySuccessesHaveATimeAndEachIsInAllBoundsAboveIt() {
        ProbeCounters tally = new ProbeCounters();
        Subject subject = new Subject(new PodIdentity("shop", "cart", "1"), "web", "Liveness");

        tally.count(subject, true, Duration.ofMillis(20));
        tally.count(subject, true, Duration.ofSeconds(2));
        tally.count(subject, false, Duration.ofSeconds(1));

        ProbeCounters.Count count = tally.counts().get(subject);
        assertThat(count.successful()).isEqualTo(2);
        assertThat(count.failed()).isEqualTo(1);
        assertThat(count.times().seconds()).isEqualTo(2.02);
        assertThat(count.times().within()).containsExactly(0L, 0L, 1L, 1L, 1L, 1L, 1L, 1L, 2L, 2L, 2L);
    }
}

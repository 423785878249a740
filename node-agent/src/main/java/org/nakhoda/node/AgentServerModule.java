package org.nakhoda.node;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import org.nakhoda.client.component.ComponentPages;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.node.cgroup.CgroupStatsReader;
import org.nakhoda.node.cri.CriClient;
import org.nakhoda.node.pod.PodStatusSink;
import org.nakhoda.node.pod.PodWorkers;
import org.nakhoda.node.registration.NodeRegistration;
import org.nakhoda.node.runtime.PodRuntimeStateReader;
import org.nakhoda.node.server.AgentServer;
import org.nakhoda.node.server.CheckpointEndpoint;
import org.nakhoda.node.server.ClusterRevocations;
import org.nakhoda.node.server.ConfigzEndpoint;
import org.nakhoda.node.server.ContainerLogsEndpoint;
import org.nakhoda.node.server.DelegatedAuthClient;
import org.nakhoda.node.server.ExecStdinDrainer;
import org.nakhoda.node.server.NodeAndPodInfoEndpoints;
import org.nakhoda.node.server.PodLookup;
import org.nakhoda.node.server.RevokedCertificateGuard;
import org.nakhoda.node.server.RunningPodsEndpoint;
import org.nakhoda.node.server.StreamingEndpoints;
import org.nakhoda.node.server.SystemLogsEndpoint;
import org.nakhoda.node.server.TokenAuthorizer;
import org.nakhoda.node.stats.AgentMetrics;
import org.nakhoda.node.stats.StatsEndpoints;

/** Wires up the agent's HTTPS endpoints: logs, streams and metrics. */
final class AgentServerModule {
    private AgentServerModule() {}

    /** @return the server, which listens */
    static AgentServer serve(
            AgentContext around,
            PodWorkersModule parts,
            PodStatusSink statuses,
            AgentServer.Identity identity,
            AgentMetrics own)
            throws IOException {
        Settings settings = around.settings();
        InstantSource clock = around.clock();
        ExecutorService executor = around.executor();
        KubernetesClient client = around.client();
        CriClient cri = around.cri();
        PodWorkers workers = parts.workers;
        PodLookup pods = new PodLookup() {
            @Override
            public Optional<Pod> find(String namespace, String name) {
                return workers.find(namespace, name);
            }

            @Override
            public Collection<Pod> all() {
                return workers.all();
            }
        };
        PodRuntimeStateReader reader = new PodRuntimeStateReader(cri);
        StatsEndpoints stats = around.keep(new StatsEndpoints(
                new StatsEndpoints.Sources(
                        cri,
                        CgroupStatsReader.at(PodWorkersModule.CGROUPS),
                        parts.cgroups,
                        parts.files,
                        workers::all,
                        parts.probes.tally(),
                        parts.drivers,
                        own),
                settings.nodeName(),
                clock));
        stats.start();
        NodeAndPodInfoEndpoints pages = new NodeAndPodInfoEndpoints(
                pods,
                new ContainerLogsEndpoint(pods, statuses, reader, cri, clock),
                stats,
                new SystemLogsEndpoint(
                        settings.node().systemLogs(), settings.dataDir().resolve("logs"), Path.of("/var/log")),
                new CheckpointEndpoint(
                        pods, reader, cri, settings.node().kubeletDir().resolve("checkpoints"), clock),
                new RunningPodsEndpoint(cri),
                ConfigzEndpoint.of(
                        settings, parts.files.logs(), around.runtime().systemdCgroups()),
                new ComponentPages(settings, NodeRegistration.VERSION, clock),
                client.getKubernetesSerialization());
        around.keep(new ExecStdinDrainer(cri, executor)).start();
        TokenAuthorizer tokens = new TokenAuthorizer(new DelegatedAuthClient(client, settings.nodeName()), clock);
        RevokedCertificateGuard certificates =
                around.keep(new ClusterRevocations(client, executor)).start();
        AgentServer server = around.keep(new AgentServer(
                identity, tokens, certificates, pages, new StreamingEndpoints(pods, reader, cri), executor));
        server.start(settings.kubeletPort());
        return server;
    }
}

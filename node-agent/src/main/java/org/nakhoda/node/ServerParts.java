package org.nakhoda.node;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import org.nakhoda.api.settings.Settings;
import org.nakhoda.node.cgroup.GroupReader;
import org.nakhoda.node.cri.Cri;
import org.nakhoda.node.pod.PodWorkers;
import org.nakhoda.node.pod.StatusSink;
import org.nakhoda.node.runtime.RuntimeReader;
import org.nakhoda.node.server.AgentServer;
import org.nakhoda.node.server.CertificateAccess;
import org.nakhoda.node.server.Checkpoints;
import org.nakhoda.node.server.ClusterReviews;
import org.nakhoda.node.server.ClusterRevocations;
import org.nakhoda.node.server.ContainerLogs;
import org.nakhoda.node.server.KubeletConfig;
import org.nakhoda.node.server.Pages;
import org.nakhoda.node.server.PodLookup;
import org.nakhoda.node.server.Streams;
import org.nakhoda.node.server.SystemLogs;
import org.nakhoda.node.server.TokenAccess;
import org.nakhoda.node.server.UnreadInput;
import org.nakhoda.node.stats.AgentMetrics;
import org.nakhoda.node.stats.NodeFigures;

/** What answers at the agent's own port: logs, streams and figures. */
final class ServerParts {
    private ServerParts() {}

    /** @return the server, which listens */
    static AgentServer serve(
            Surroundings around, PodParts parts, StatusSink statuses, AgentServer.Identity identity, AgentMetrics own)
            throws IOException {
        Settings settings = around.settings();
        InstantSource clock = around.clock();
        ExecutorService executor = around.executor();
        KubernetesClient client = around.client();
        Cri cri = around.cri();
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
        RuntimeReader reader = new RuntimeReader(cri);
        NodeFigures figures = around.keep(new NodeFigures(
                new NodeFigures.Sources(
                        cri,
                        GroupReader.at(PodParts.CGROUPS),
                        parts.cgroups,
                        parts.files,
                        workers::all,
                        parts.probes.tally(),
                        parts.drivers,
                        own),
                settings.nodeName(),
                clock));
        figures.start();
        Pages pages = new Pages(
                pods,
                new ContainerLogs(pods, statuses, reader, cri, clock),
                figures,
                new SystemLogs(settings.node().systemLogs(), settings.dataDir().resolve("logs"), Path.of("/var/log")),
                new Checkpoints(pods, reader, cri, settings.node().kubeletDir().resolve("checkpoints"), clock),
                KubeletConfig.of(settings, parts.files.logs(), around.runtime().systemdCgroups()),
                client.getKubernetesSerialization());
        around.keep(new UnreadInput(cri, executor)).start();
        TokenAccess tokens = new TokenAccess(new ClusterReviews(client, settings.nodeName()), clock);
        CertificateAccess certificates =
                around.keep(new ClusterRevocations(client, executor)).start();
        AgentServer server = around.keep(
                new AgentServer(identity, tokens, certificates, pages, new Streams(pods, reader, cri), executor));
        server.start(settings.kubeletPort());
        return server;
    }
}

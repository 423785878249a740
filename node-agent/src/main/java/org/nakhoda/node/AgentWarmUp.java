package org.nakhoda.node;

import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.jar.JarFile;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import org.nakhoda.client.connect.ClientConfiguration;
import org.nakhoda.client.event.EventRecorder;
import org.nakhoda.client.informer.Informers;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.host.certificate.CertificateFiles;
import org.nakhoda.node.cri.CriClient;
import org.nakhoda.node.registration.MachineHealth;
import org.nakhoda.node.registration.NodeLease;
import org.nakhoda.node.registration.NodeRegistration;
import org.nakhoda.node.server.AgentServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Does what an agent does with a master, and nothing to the machine, so that the classes for it can be archived. It needs neither
 * root nor a runtime: the node that it registers is never ready.
 */
final class AgentWarmUp {
    /** Of what only an agent with a runtime would load. All of the archive is resident, so not the messages of drivers. */
    private static final Pattern NEEDED_LATER = Pattern.compile(
            "(org/nakhoda/node(?!/(?!cri/)\\w+/(v1|grpc))|io/grpc/(internal|netty)|io/netty/handler/codec/http2)/.*\\.class");

    private static final Logger LOG = LoggerFactory.getLogger(AgentWarmUp.class);

    private AgentWarmUp() {}

    static void run(Settings settings) throws Exception {
        ExecutorService executor = Executors.newCachedThreadPool();
        InstantSource clock = InstantSource.system();
        Path pki = settings.dataDir().resolve("pki");
        CertificateFiles known = new CertificateFiles(pki, "kubelet-client");
        known.current();
        String name = settings.nodeName();
        try (KubernetesClient client = ClientConfiguration.byCertificate(
                                settings.apiServer(), pki.resolve("ca.crt"), known.certificate(), known.key())
                        .named("kubelet")
                        .open();
                CriClient cri = new CriClient(NodeAgent.criSocket(settings), executor);
                Informers informers = Informers.forNode(client, executor);
                NodeRegistration registration = new NodeRegistration(
                        client,
                        cri,
                        new NodeRegistration.Address(name, settings.nodeAddresses(), settings.kubeletPort(), false),
                        "none://0",
                        new NodeRegistration.CapacitySources(
                                settings.dataDir(), settings.node(), () -> MachineHealth.WELL, status -> {}),
                        new EventRecorder(client, "kubelet", name, executor, clock),
                        clock);
                NodeLease lease = new NodeLease(client, registration.register(), clock)) {
            lease.start();
            informers.selected(Pod.class, Map.of("spec.nodeName", name));
            List.of(Node.class, Service.class, EndpointSlice.class, Namespace.class)
                    .forEach(informers::of);
            informers.start();
            new AgentServer.Identity(known.certificate(), known.key(), pki.resolve("ca.crt")).tls();
            loadTheRest();
            informers.synced().toCompletableFuture().get(1, TimeUnit.MINUTES);
        } finally {
            executor.shutdownNow();
        }
    }

    private static void loadTheRest() throws IOException {
        for (String library : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            try (JarFile jar = new JarFile(library)) {
                jar.stream()
                        .map(ZipEntry::getName)
                        .filter(NEEDED_LATER.asMatchPredicate())
                        .forEach(AgentWarmUp::load);
            }
        }
    }

    private static void load(String file) {
        try {
            Class.forName(
                    file.substring(0, file.lastIndexOf('.')).replace('/', '.'),
                    false,
                    AgentWarmUp.class.getClassLoader());
        } catch (ClassNotFoundException | LinkageError e) {
            LOG.debug("Skipping {} during warm-up: it needs a library that the agent does not include", file, e);
        }
    }
}

package org.nakhoda.bench.cluster;

import io.fabric8.kubernetes.client.Config;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.nakhoda.api.builtin.NetworkExcerpts;
import org.nakhoda.api.revocation.IssuedCertificateKind;
import org.nakhoda.api.revocation.RevocationKind;
import org.nakhoda.bench.cluster.ClusterProgress.Counts;
import org.nakhoda.bench.measure.Delays;
import org.nakhoda.bench.measure.RequestStats;

/** The phases of the whole-cluster benchmark. Each blocks until the cluster has caught up, and fails if that makes no progress for five minutes. */
public final class LoadScenario implements AutoCloseable {
    private static final String RBAC = "/apis/rbac.authorization.k8s.io/v1";
    private static final int IN_FLIGHT = 16;
    private static final int TIMED_PODS = 400;
    private static final int TIMED_PODS_PER_SECOND = 20;
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration STALL_TIMEOUT = Duration.ofMinutes(5);

    /** What the node agent watches across the cluster. */
    private static final List<String> AGENT_WATCHES = List.of(
            "/api/v1/nodes?" + NetworkExcerpts.QUERY,
            "/api/v1/namespaces",
            "/api/v1/services?" + NetworkExcerpts.QUERY,
            "/apis/discovery.k8s.io/v1/endpointslices?" + NetworkExcerpts.QUERY,
            "/apis/networking.k8s.io/v1/networkpolicies");

    /** Kubernetes does not have these resources. */
    private static final List<String> REVOCATION_WATCHES = List.of(
            RevocationKind.PATH,
            IssuedCertificateKind.PATH + "?fieldSelector=" + IssuedCertificateKind.IN_USE + "%3Dtrue");

    private final LoadWorkload workload;
    private final ApiClients clients;
    private final ApiClient admin;
    private final ClusterProgress progress;
    private final ExecutorService senders = Executors.newFixedThreadPool(IN_FLIGHT);

    private interface Task<T> {
        void run(T item) throws Exception;
    }

    /** @param token of an administrator */
    public LoadScenario(Config kubeconfig, List<URI> servers, String token, LoadWorkload workload, RequestStats stats)
            throws IOException, GeneralSecurityException {
        this.workload = workload;
        this.clients = new ApiClients(kubeconfig, servers, stats);
        this.admin = clients.withToken(token);
        this.progress = new ClusterProgress(stats);
    }

    public void registerNodes() throws InterruptedException, ExecutionException {
        progress.follow(admin);
        require("create clusterroles", RBAC + "/clusterroles", NodeManifests.clusterRole());
        require("create clusterrolebindings", RBAC + "/clusterrolebindings", NodeManifests.clusterRoleBinding());
        List<String> watched = new ArrayList<>(AGENT_WATCHES);
        if (admin.send("list certificaterevocations", RevocationKind.PATH, null)
                .join()
                .ok()) {
            watched.addAll(REVOCATION_WATCHES);
        }
        NodeCertificates certificates = new NodeCertificates(admin);
        forEach(
                IntStream.rangeClosed(1, workload.nodes())
                        .mapToObj(NodeManifests::new)
                        .toList(),
                node -> new SimulatedNode(clients.withCertificate(certificates.issue(node.name())), node, progress)
                        .start(watched));
        await(counts -> counts.nodes() == workload.nodes());
    }

    /** Returns when all pods are running. */
    public void createApplications() throws InterruptedException, ExecutionException {
        forEach(workload.applications(), application -> {
            if (application.hasService()) {
                require("create services", application.services(), application.service());
            }
            require("create deployments", application.deployments(), application.deployment());
        });
        await(counts -> counts.runningPods() >= workload.pods());
    }

    /** Returns when all Deployments and EndpointSlices show the pods. */
    public void awaitControllers() throws InterruptedException {
        awaitRollout(1);
    }

    /**
     * Starts single pods at a steady rate, and deletes them again.
     *
     * @param meanwhile runs when a quarter of them have been sent
     */
    public Delays startSinglePods(Runnable meanwhile) throws InterruptedException, ExecutionException {
        Counts before = progress.counts();
        String pods = "/api/v1/namespaces/" + workload.namespaces().get(0) + "/pods";
        List<String> names = IntStream.range(0, Math.min(TIMED_PODS, 20 * workload.nodes()))
                .mapToObj(number -> "single-" + number)
                .toList();
        List<CompletableFuture<?>> created = new ArrayList<>();
        long start = System.nanoTime();
        for (String name : names) {
            TimeUnit.NANOSECONDS.sleep(
                    start + TimeUnit.SECONDS.toNanos(created.size()) / TIMED_PODS_PER_SECOND - System.nanoTime());
            if (created.size() == names.size() / 4) {
                meanwhile.run();
            }
            progress.timeStartOf(name);
            created.add(admin.send("create pods", pods, LoadWorkload.barePod(name))
                    // 409 answers a repeated attempt whose first one was stored
                    .thenAccept(response -> {
                        if (response.status() != HttpURLConnection.HTTP_CONFLICT) {
                            var unused = response.json();
                        }
                    }));
        }
        created.forEach(CompletableFuture::join);
        await(counts -> counts.runningPods() == before.runningPods() + names.size());
        forEach(names, name -> require("delete pods", pods + "/" + name, null));
        await(before::equals);
        return progress.takeStartLatency();
    }

    public void updateApplications() throws InterruptedException, ExecutionException {
        forEach(
                workload.applications(),
                application -> require(
                        "patch deployments",
                        application.deployments() + "/" + application.name(),
                        LoadWorkload.rollingUpdatePatch()));
        awaitRollout(2);
    }

    public void deleteApplications() throws InterruptedException, ExecutionException {
        forEach(workload.applications(), application -> {
            require("delete deployments", application.deployments() + "/" + application.name(), null);
            if (application.hasService()) {
                require("delete services", application.services() + "/" + application.name(), null);
            }
        });
        await(counts -> counts.boundPods() == 0 && counts.endpoints() == 0);
    }

    private void awaitRollout(int generation) throws InterruptedException {
        await(new Counts(
                workload.nodes(),
                workload.pods(),
                workload.pods(),
                generation * workload.applications().size(),
                workload.endpoints(),
                workload.endpoints())::equals);
    }

    private void require(String operation, String path, String body) {
        var unused = admin.send(operation, path, body).join().json();
    }

    private <T> void forEach(List<T> items, Task<T> task) throws InterruptedException, ExecutionException {
        List<Future<?>> results = new ArrayList<>();
        for (T item : items) {
            results.add(senders.submit(() -> {
                task.run(item);
                return null;
            }));
        }
        for (Future<?> result : results) {
            result.get();
        }
    }

    private void await(Predicate<Counts> done) throws InterruptedException {
        Counts last = progress.counts();
        long changed = System.nanoTime();
        while (!done.test(last)) {
            Thread.sleep(POLL.toMillis());
            Counts current = progress.counts();
            if (!current.equals(last)) {
                last = current;
                changed = System.nanoTime();
            } else if (System.nanoTime() - changed > STALL_TIMEOUT.toNanos()) {
                throw new IllegalStateException("the cluster makes no progress with " + workload + ": " + last);
            }
        }
    }

    @Override
    public void close() {
        senders.shutdownNow();
        clients.close();
    }
}

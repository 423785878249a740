package org.nakhoda.node.policy;

import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.nakhoda.api.net.IpPrefix;
import org.nakhoda.api.net.IpRange;
import org.nakhoda.api.networking.DnsNetworkPolicyMode;
import org.nakhoda.api.retry.Backoff;
import org.nakhoda.client.event.EventRecorder;
import org.nakhoda.client.informer.Informer;
import org.nakhoda.client.informer.InformerEvent;
import org.nakhoda.client.informer.Informers;
import org.nakhoda.client.queue.WorkQueue;
import org.nakhoda.client.reconcile.ControllerRunner;
import org.nakhoda.client.reconcile.KeySource;
import org.nakhoda.client.reconcile.Result;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.node.dns.DnsListenAddresses;
import org.nakhoda.node.event.ObjectWarnings;
import org.nakhoda.node.firewall.NftCommand;
import org.nakhoda.node.firewall.NftTableFingerprint;
import org.nakhoda.node.firewall.NftTableWriter;
import org.nakhoda.node.firewall.SavedNftTable;
import org.nakhoda.node.pod.NetworkPolicyGate;
import org.nakhoda.node.spec.PodSpecs;
import org.nakhoda.node.volume.PodDirectoryLayout;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the node's packet filter in line with the cluster's NetworkPolicies. A burst of changes costs one transaction, and
 * one that fails is tried again, whole. The table is verified every two seconds, also while the API is down.
 *
 * <p>A new pod's address is {@link #isInForce asked about} before its containers start. Closing leaves the rules in place.
 */
public final class PolicyEnforcer implements NetworkPolicyGate, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PolicyEnforcer.class);
    private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(200), NftTableFingerprint.CHECK_INTERVAL);

    /** All rules are one thing to bring up to date. */
    private static final String RULES = "rules";

    /** A key of its own, so that verification never waits for the API. */
    private static final String VERIFY = "verify";

    /** Masters that are upgraded show pods that they did not show before. */
    private static final Duration ASK_AGAIN = Duration.ofMinutes(1);

    /** Pods elsewhere may change a hundred times a second: for them the rules are made in a fifth of the time at most. */
    private static final int REST = 4;

    private final String node;
    private final Settings settings;
    private final Informer<Service> services;
    private final ObjectWarnings warnings;
    private final Informer<NetworkPolicy> policies;
    private final Consumer<String> wake;
    private final Executor executor;
    private final LocalPods local = new LocalPods();
    private final Map<String, NetworkPod> ownPods = new ConcurrentHashMap<>();
    private final Map<String, Map<String, String>> namespaces = new ConcurrentHashMap<>();
    private final RemotePods remotePods;
    private final AtomicBoolean remoteChange = new AtomicBoolean();
    private final NftTableWriter table = new NftTableWriter(NftCommand.HOST);
    private final SavedNftTable saved;
    private final ControllerRunner<String> runner;

    private volatile boolean appliesToDns;

    /** How long it took last to make the rules. */
    private volatile Duration cost = Duration.ZERO;

    /**
     * @param client stays the caller's, who closes it after this
     * @param informers not started yet: this asks for policies, namespaces and services
     * @param own the node's own pods; not started yet either
     * @param wake is told the uid of each pod that may start now
     */
    public PolicyEnforcer(
            Settings settings,
            KubernetesClient client,
            Informers informers,
            Informer<Pod> own,
            Consumer<String> wake,
            EventRecorder events,
            Executor executor) {
        this.node = settings.nodeName();
        this.settings = settings;
        this.services = informers.of(Service.class);
        this.warnings = new ObjectWarnings(events, "NetworkPolicyRejected");
        this.policies = informers.of(NetworkPolicy.class);
        this.saved = new SavedNftTable(
                NftCommand.HOST,
                PolicyRuleset.TABLE,
                PodDirectoryLayout.of(settings).savedTables());
        this.wake = wake;
        this.executor = executor;
        this.remotePods = new RemotePods(node, client, executor, this::remotePodChanged);
        Informer<Namespace> allNamespaces = informers.of(Namespace.class);
        own.onChange(this::podChanged);
        allNamespaces.onChange(this::namespaceChanged);
        this.runner = ControllerRunner.named(
                        "network-policies", (String key) -> key.equals(VERIFY) ? verify() : update(), executor)
                .fedBy(KeySource.of(policies, policy -> Stream.of(RULES)))
                .fedBy(KeySource.lookedUp(allNamespaces))
                .fedBy(KeySource.lookedUp(own))
                .fedBy(KeySource.of(
                        services, service -> DnsListenAddresses.dependOn(service) ? Stream.of(RULES) : Stream.empty()))
                .queue(() -> new WorkQueue<>(BACKOFF))
                .build();
    }

    /** Begins once policies, namespaces and pods are known, and keeps the previous agent's rules in place until then. */
    public void start() {
        saved.startRestoring(executor);
        runner.start();
        runner.add(VERIFY);
    }

    /**
     * {@inheritDoc} If not, the pod is woken when it does. A static pod does not wait for a cluster that cannot be asked yet,
     * for the cluster may need it.
     */
    @Override
    public boolean isInForce(Pod pod, List<String> addresses) {
        Optional<NetworkPod> own = NetworkPod.of(pod, addresses).filter(p -> !addresses.isEmpty());
        if (own.isEmpty()) {
            return true;
        }
        if (local.put(own.get())) {
            runner.add(RULES);
        }
        boolean known = policies.synced().toCompletableFuture().isDone();
        return local.isCovered(own.get().uid()) || (known ? policies.size() == 0 : PodSpecs.isStatic(pod));
    }

    @Override
    public void forget(String uid) {
        if (local.remove(uid)) {
            runner.add(RULES);
        }
    }

    private Result verify() throws IOException {
        table.restore();
        table.saveTo(saved);
        return Result.after(NftTableFingerprint.CHECK_INTERVAL);
    }

    private Result update() throws IOException {
        List<NetworkPolicy> current = policies.all();
        RemotePods.State remote = RemotePods.State.KNOWN;
        if (current.isEmpty()) {
            remotePods.rest();
        } else {
            remote = remotePods.follow();
        }
        if (remote == RemotePods.State.LISTING) {
            // rules without them would cut connections that an earlier process's rules allow
            return Result.done();
        }
        long began = System.nanoTime();
        List<NetworkPod> all = local.among(Stream.concat(ownPods.values().stream(), remotePods.all().stream())
                .toList());
        List<IpPrefix> podNetworks =
                settings.clusterCidrs().stream().map(IpRange::toPrefix).toList();
        ClusterDnsAsPolicyPeer dns = appliesToDns
                ? new ClusterDnsAsPolicyPeer(DnsListenAddresses.of(settings.dnsServiceAddress(), services), podNetworks)
                : ClusterDnsAsPolicyPeer.EXEMPT;
        PolicyRuleset.Plan plan = PolicyRuleset.of(
                node,
                new PolicyRuleset.Cluster(
                        current, all, namespaces, settings.ownNetwork() ? podNetworks : List.of(), dns));
        warnings.setAll(plan.warnings());
        saved.stopRestoring();
        if (table.apply(plan.table())) {
            LOG.debug("Enforcing {} network policies", current.size());
        }
        local.cover(all).forEach(wake);
        cost = Duration.ofNanos(System.nanoTime() - began);
        return remote == RemotePods.State.NOT_SHOWN ? Result.after(ASK_AGAIN) : Result.done();
    }

    /** Most changes of pods are none of what policies see. */
    private void podChanged(InformerEvent<Pod> change) {
        keep(ownPods, change.latest().getMetadata().getUid(), change.after().flatMap(NetworkPod::of));
    }

    private void namespaceChanged(InformerEvent<Namespace> change) {
        if (change.latest().getMetadata().getName().equals(DnsNetworkPolicyMode.NAMESPACE)) {
            appliesToDns = DnsNetworkPolicyMode.of(change.latest().getMetadata().getAnnotations())
                    == DnsNetworkPolicyMode.ENFORCE;
            runner.add(RULES);
        }

        keep(
                namespaces,
                change.latest().getMetadata().getName(),
                change.after()
                        .map(namespace -> Objects.requireNonNullElse(
                                namespace.getMetadata().getLabels(), Map.of())));
    }

    private <T> void keep(Map<String, T> known, String key, Optional<T> now) {
        T before = now.isPresent() ? known.put(key, now.get()) : known.remove(key);
        if (!Objects.equals(before, now.orElse(null))) {
            runner.add(RULES);
        }
    }

    private void remotePodChanged() {
        if (remoteChange.compareAndSet(false, true)) {
            CompletableFuture.delayedExecutor(cost.toNanos() * REST, TimeUnit.NANOSECONDS, executor)
                    .execute(() -> {
                        remoteChange.set(false);
                        runner.add(RULES);
                    });
        }
    }

    @Override
    public void close() {
        saved.stopRestoring();
        runner.stop();
        remotePods.close();
    }

    /** Takes all rules away. */
    public static void removeRules() throws IOException {
        NftTableWriter.remove(PolicyRuleset.TABLE);
    }
}

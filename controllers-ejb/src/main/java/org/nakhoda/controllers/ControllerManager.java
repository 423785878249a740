package org.nakhoda.controllers;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.nakhoda.client.ClusterConnection;
import org.nakhoda.client.component.ControlPlaneComponentType;
import org.nakhoda.client.component.LeaderElectedComponent;
import org.nakhoda.client.informer.Informers;
import org.nakhoda.client.informer.SharedInformerSource;
import org.nakhoda.client.reconcile.ControllerRunner;
import org.nakhoda.client.reconcile.ReconcileObserver;
import org.nakhoda.controllers.attachment.AttachDetachController;
import org.nakhoda.controllers.autoscaling.HorizontalPodAutoscalerController;
import org.nakhoda.controllers.certificates.ApiServerTrustBundlePublisher;
import org.nakhoda.controllers.certificates.BootstrapSigner;
import org.nakhoda.controllers.certificates.CsrCleanerController;
import org.nakhoda.controllers.certificates.CsrSigningController;
import org.nakhoda.controllers.certificates.NodeClientCsrApprover;
import org.nakhoda.controllers.certificates.NodeServingCsrApprover;
import org.nakhoda.controllers.certificates.PodCertificateRequestCleaner;
import org.nakhoda.controllers.context.ControllerContext;
import org.nakhoda.controllers.context.ControllerManagerConfig;
import org.nakhoda.controllers.cronjob.CronJobController;
import org.nakhoda.controllers.customresource.CrdFinalizerController;
import org.nakhoda.controllers.daemonset.DaemonSetController;
import org.nakhoda.controllers.deployment.DeploymentController;
import org.nakhoda.controllers.disruption.DisruptionController;
import org.nakhoda.controllers.disruption.StaleDisruptionConditionController;
import org.nakhoda.controllers.endpoint.DnsEndpointsController;
import org.nakhoda.controllers.endpoint.EndpointSliceController;
import org.nakhoda.controllers.endpoint.EndpointSliceMirroringController;
import org.nakhoda.controllers.endpoint.EndpointsController;
import org.nakhoda.controllers.garbagecollector.GarbageCollector;
import org.nakhoda.controllers.job.JobController;
import org.nakhoda.controllers.job.OrphanPodFinalizerController;
import org.nakhoda.controllers.job.TtlAfterFinishedController;
import org.nakhoda.controllers.loadbalancer.LoadBalancerController;
import org.nakhoda.controllers.namespace.NamespaceController;
import org.nakhoda.controllers.node.NodeCidrController;
import org.nakhoda.controllers.node.NodeLifecycleController;
import org.nakhoda.controllers.node.NodeTtlController;
import org.nakhoda.controllers.node.TaintEvictionController;
import org.nakhoda.controllers.pod.PodGcController;
import org.nakhoda.controllers.pod.TerminatedPodCollector;
import org.nakhoda.controllers.protection.PvProtection;
import org.nakhoda.controllers.protection.PvcProtection;
import org.nakhoda.controllers.protection.UnusedClaimController;
import org.nakhoda.controllers.protection.VolumeAttributesClassProtection;
import org.nakhoda.controllers.replicaset.ReplicaSetController;
import org.nakhoda.controllers.resourceclaim.ClaimReleaseController;
import org.nakhoda.controllers.resourceclaim.DeviceTaintController;
import org.nakhoda.controllers.resourceclaim.ResourceClaimController;
import org.nakhoda.controllers.resourcequota.ResourceQuotaController;
import org.nakhoda.controllers.role.ClusterRoleAggregationController;
import org.nakhoda.controllers.serviceaccount.DefaultServiceAccountController;
import org.nakhoda.controllers.serviceaccount.LegacyTokenCleaner;
import org.nakhoda.controllers.serviceaccount.RootCaPublisher;
import org.nakhoda.controllers.serviceaccount.ServiceAccountTokenController;
import org.nakhoda.controllers.statefulset.StatefulSetController;
import org.nakhoda.controllers.storagemigration.StorageVersionMigrationController;
import org.nakhoda.controllers.volume.EphemeralVolumeController;
import org.nakhoda.controllers.volume.PersistentVolumeClaimController;
import org.nakhoda.controllers.volume.PersistentVolumeController;
import org.nakhoda.controllers.volume.VolumeExpansionController;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * All controllers of a process over one set of informers. Changes wake the controllers at once. The manager has no timer of its own:
 * {@code ControllerManagerBean} calls its public methods on a schedule.
 *
 * <pre>
 *         leading, or others lead and can be followed          leading
 *   new ---------------------------------------------> idle <-----------> working
 *                                             (informers are warm)
 *                                                         any --close--> closed
 * </pre>
 */
public final class ControllerManager implements LeaderElectedComponent {
    private static final Logger LOG = LoggerFactory.getLogger(ControllerManager.class);
    private static final String USER = "system:kube-controller-manager";
    private static final String ACCOUNTS = "system:serviceaccount:kube-system:";

    private final ReentrantLock lifecycleLock = new ReentrantLock();
    private final ClusterConnection controlPlane;
    private final Executor executor;
    private final InstantSource clock;
    private final ReconcileObserver observer;
    private final ControllerManagerConfig config;
    private final boolean signingOnly;

    @GuardedBy("lifecycleLock")
    private final Map<String, KubernetesClient> clients = new LinkedHashMap<>();

    @GuardedBy("lifecycleLock")
    private Informers informers;

    @GuardedBy("lifecycleLock")
    private List<ControllerRunner<?>> runners = List.of();

    /** Null until the informers exist. */
    private volatile RollingResync resync;

    /** Null until the informers exist, and if only the signer runs. */
    private volatile PeriodicControllers periodic;

    @GuardedBy("lifecycleLock")
    private boolean closed;

    /** The controllers that a timer drives in addition to their informers. */
    private record PeriodicControllers(
            NodeLifecycleController nodes,
            ControllerRunner<?> autoscalers,
            TerminatedPodCollector terminatedPods,
            GarbageCollector garbageCollector,
            ResourceQuotaController quotas,
            ControllerRunner<?> legacyTokens) {
        List<ControllerRunner<?>> runners() {
            return List.of(
                    nodes.runner(),
                    autoscalers,
                    terminatedPods.runner(),
                    garbageCollector.runner(),
                    quotas.runner(),
                    legacyTokens);
        }
    }

    public ControllerManager(
            ClusterConnection controlPlane,
            Executor executor,
            InstantSource clock,
            ReconcileObserver observer,
            ControllerManagerConfig config) {
        this(controlPlane, executor, clock, observer, config, false);
    }

    /**
     * @param signingOnly run only the certificate signer, which needs the CA's key; the other controllers run in another process
     */
    public ControllerManager(
            ClusterConnection controlPlane,
            Executor executor,
            InstantSource clock,
            ReconcileObserver observer,
            ControllerManagerConfig config,
            boolean signingOnly) {
        this.controlPlane = controlPlane;
        this.executor = executor;
        this.clock = clock;
        this.observer = observer;
        this.config = config;
        this.signingOnly = signingOnly;
    }

    @Override
    public void followLeadership() {
        boolean leading = controlPlane.leading();
        boolean serving = leading || controlPlane.serving();
        lifecycleLock.lock();
        try {
            if (closed) {
                return;
            }
            if (serving && informers == null) {
                prepareLocked();
            }
            if (leading) {
                runners.forEach(ControllerRunner::start);
            } else {
                runners.forEach(ControllerRunner::stop);
            }
            if (serving) {
                // after the handlers are registered, so that the cache need not be replayed to them
                informers.start();
            }
        } finally {
            lifecycleLock.unlock();
        }
    }

    /** Checks the nodes whose heartbeat is overdue. */
    public void monitorNodes() {
        withPeriodic(controllers -> controllers.nodes().monitorNodes());
    }

    /** Evaluates every HorizontalPodAutoscaler. */
    public void autoscale() {
        withPeriodic(controllers -> controllers.autoscalers().enqueueAll());
    }

    /** Deletes terminated pods above the threshold. */
    public void collectTerminatedPods() {
        withPeriodic(controllers -> controllers.terminatedPods().sweep());
    }

    /** Lets the garbage collector watch the resources that were added to the API. Blocks for the discovery requests. */
    public void discoverResources() {
        withPeriodic(controllers -> controllers.garbageCollector().discoverResources());
    }

    /** Recalculates the usage of every ResourceQuota. */
    public void recalculateQuotas() {
        withPeriodic(controllers -> controllers.quotas().runner().enqueueAll());
    }

    /** Invalidates and deletes unused legacy service account tokens. */
    public void cleanUpLegacyTokens() {
        withPeriodic(controllers -> controllers.legacyTokens().enqueueAll());
    }

    /** Takes one step of the {@link RollingResync}. */
    public void resync() {
        Optional.ofNullable(resync).ifPresent(RollingResync::step);
    }

    private void withPeriodic(Consumer<PeriodicControllers> task) {
        Optional.ofNullable(periodic).ifPresent(task);
    }

    @GuardedBy("lifecycleLock")
    private void prepareLocked() {
        Informers shared = new Informers(clientFor(USER), executor, SharedInformerSource.of(controlPlane));
        ControllerContext context = new ControllerContext(
                shared,
                account -> clientFor(ACCOUNTS + account),
                executor,
                clock,
                observer,
                controlPlane.metrics(ControlPlaneComponentType.CONTROLLERS.component()),
                config);
        List<ControllerRunner<?>> all = new ArrayList<>();
        config.signer().ifPresent(authority -> all.addAll(CsrSigningController.runners(context, authority)));
        if (!signingOnly) {
            addControllersLocked(all, context);
        }
        runners = List.copyOf(all);
        resync = new RollingResync(runners);
        informers = shared;
    }

    @GuardedBy("lifecycleLock")
    private void addControllersLocked(List<ControllerRunner<?>> all, ControllerContext context) {
        all.add(NamespaceController.runner(context));
        all.add(CrdFinalizerController.runner(context));
        all.add(DefaultServiceAccountController.runner(context));
        all.add(ServiceAccountTokenController.runner(context, clientFor(USER)));
        config.certificateAuthority().ifPresent(authority -> all.add(RootCaPublisher.runner(context, authority)));
        config.nodeCidrs().ifPresent(network -> all.add(NodeCidrController.runner(context, network)));
        all.add(NodeClientCsrApprover.runner(context));
        all.add(NodeServingCsrApprover.runner(context));
        all.add(CsrCleanerController.runner(context));
        all.add(BootstrapSigner.runner(context));
        all.add(DnsEndpointsController.runner(context));
        all.add(PodCertificateRequestCleaner.runner(context));
        config.certificateAuthority()
                .ifPresent(authority -> all.add(ApiServerTrustBundlePublisher.runner(context, authority)));
        all.add(NodeTtlController.runner(context));
        all.add(TaintEvictionController.runner(context));
        all.add(PodGcController.runner(context));
        all.addAll(ReplicaSetController.runners(context));
        all.add(DeploymentController.runner(context));
        all.add(StatefulSetController.runner(context));
        all.add(DaemonSetController.runner(context));
        all.add(JobController.runner(context));
        all.add(OrphanPodFinalizerController.runner(context));
        all.add(TtlAfterFinishedController.runner(context));
        all.add(CronJobController.runner(context));
        all.add(EndpointSliceController.runner(context));
        all.add(EndpointsController.runner(context));
        all.add(EndpointSliceMirroringController.runner(context));
        config.balancers().ifPresent(balancers -> all.add(LoadBalancerController.runner(context, balancers)));
        all.add(DisruptionController.runner(context));
        all.add(StaleDisruptionConditionController.runner(context));
        all.add(ClusterRoleAggregationController.runner(context));
        all.add(PersistentVolumeClaimController.runner(context));
        all.add(PersistentVolumeController.runner(context));
        all.add(VolumeExpansionController.runner(context));
        all.add(EphemeralVolumeController.runner(context));
        all.add(AttachDetachController.runner(context));
        all.add(PvcProtection.runner(context));
        all.add(UnusedClaimController.runner(context));
        all.add(PvProtection.runner(context));
        all.add(VolumeAttributesClassProtection.runner(context));
        all.add(ResourceClaimController.runner(context));
        all.add(ClaimReleaseController.runner(context));
        all.addAll(DeviceTaintController.runners(context));
        all.add(StorageVersionMigrationController.runner(context));
        periodic = new PeriodicControllers(
                new NodeLifecycleController(context),
                HorizontalPodAutoscalerController.runner(context),
                new TerminatedPodCollector(context),
                new GarbageCollector(context),
                new ResourceQuotaController(context),
                LegacyTokenCleaner.runner(context));
        all.addAll(periodic.runners());
    }

    private KubernetesClient clientFor(String user) {
        lifecycleLock.lock();
        try {
            return clients.computeIfAbsent(user, controlPlane::clientFor);
        } finally {
            lifecycleLock.unlock();
        }
    }

    /** Stops everything. Idempotent. */
    @Override
    public void close() {
        lifecycleLock.lock();
        try {
            closed = true;
            runners.forEach(ControllerRunner::stop);
            if (periodic != null) {
                periodic.quotas().close();
                periodic.garbageCollector().close();
            }
            if (informers != null) {
                informers.close();
            }
            for (KubernetesClient client : clients.values()) {
                try {
                    client.close();
                } catch (RuntimeException e) {
                    LOG.warn("Failed to close a controller's client: {}", e.toString());
                }
            }
            clients.clear();
        } finally {
            lifecycleLock.unlock();
        }
    }
}

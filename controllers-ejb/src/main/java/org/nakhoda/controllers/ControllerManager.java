package org.nakhoda.controllers;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.ReentrantLock;
import org.nakhoda.client.ControlPlane;
import org.nakhoda.client.informer.Informers;
import org.nakhoda.client.reconcile.ControllerRunner;
import org.nakhoda.client.reconcile.ReconcileObserver;
import org.nakhoda.controllers.attachment.AttachDetachController;
import org.nakhoda.controllers.autoscaling.HorizontalPodAutoscalerController;
import org.nakhoda.controllers.certificates.CsrCleanerController;
import org.nakhoda.controllers.certificates.CsrSigningController;
import org.nakhoda.controllers.certificates.NodeClientCsrApprover;
import org.nakhoda.controllers.certificates.NodeServingCsrApprover;
import org.nakhoda.controllers.context.ControllerContext;
import org.nakhoda.controllers.context.ControllerManagerConfig;
import org.nakhoda.controllers.cronjob.CronJobController;
import org.nakhoda.controllers.customresource.CrdFinalizerController;
import org.nakhoda.controllers.daemonset.DaemonSetController;
import org.nakhoda.controllers.deployment.DeploymentController;
import org.nakhoda.controllers.disruption.DisruptionController;
import org.nakhoda.controllers.disruption.StaleDisruptionConditionController;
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
import org.nakhoda.controllers.volume.EphemeralVolumeController;
import org.nakhoda.controllers.volume.PersistentVolumeClaimController;
import org.nakhoda.controllers.volume.PersistentVolumeController;
import org.nakhoda.controllers.volume.VolumeExpansionController;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * All controllers of a process over one set of informers.
 *
 * <pre>
 *         leading, or others lead and can be followed          leading
 *   new ---------------------------------------------> idle <-----------> working
 *                                             (informers are warm)
 *                                                         any --close--> closed
 * </pre>
 */
public final class ControllerManager implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ControllerManager.class);
    private static final String USER = "system:kube-controller-manager";
    private static final String ACCOUNTS = "system:serviceaccount:kube-system:";

    private final ReentrantLock lifeLock = new ReentrantLock();
    private final ControlPlane controlPlane;
    private final Executor executor;
    private final InstantSource clock;
    private final ReconcileObserver observer;
    private final ControllerManagerConfig facts;
    private final boolean signingAlone;

    @GuardedBy("lifeLock")
    private final Map<String, KubernetesClient> clients = new LinkedHashMap<>();

    @GuardedBy("lifeLock")
    private Informers informers;

    @GuardedBy("lifeLock")
    private List<ControllerRunner<?>> runners = List.of();

    /** Ends what controllers have beside their runners. */
    @GuardedBy("lifeLock")
    private final List<Runnable> endings = new ArrayList<>();

    @GuardedBy("lifeLock")
    private boolean closed;

    public ControllerManager(
            ControlPlane controlPlane,
            Executor executor,
            InstantSource clock,
            ReconcileObserver observer,
            ControllerManagerConfig facts) {
        this(controlPlane, executor, clock, observer, facts, false);
    }

    /**
     * @param signingAlone run only what no other process can do, because the cluster's authority is here; the other controllers
     *     run elsewhere
     */
    public ControllerManager(
            ControlPlane controlPlane,
            Executor executor,
            InstantSource clock,
            ReconcileObserver observer,
            ControllerManagerConfig facts,
            boolean signingAlone) {
        this.controlPlane = controlPlane;
        this.executor = executor;
        this.clock = clock;
        this.observer = observer;
        this.facts = facts;
        this.signingAlone = signingAlone;
    }

    /** Makes the controllers work exactly while this process leads. To be called now and then; does not wait. */
    public void beat() {
        boolean leading = controlPlane.leading();
        boolean serving = leading || controlPlane.serving();
        lifeLock.lock();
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
                // after those who listen, so that nothing has to be shown to them again
                informers.start();
            }
        } finally {
            lifeLock.unlock();
        }
    }

    @GuardedBy("lifeLock")
    private void prepareLocked() {
        Informers shared = new Informers(clientFor(USER), executor);
        ControllerContext context = new ControllerContext(
                shared, account -> clientFor(ACCOUNTS + account), executor, clock, observer, facts);
        List<ControllerRunner<?>> all = new ArrayList<>();
        facts.signer().ifPresent(authority -> all.addAll(CsrSigningController.runners(context, authority)));
        if (!signingAlone) {
            addOthersLocked(all, context);
        }
        runners = List.copyOf(all);
        informers = shared;
    }

    @GuardedBy("lifeLock")
    private void addOthersLocked(List<ControllerRunner<?>> all, ControllerContext context) {
        all.add(NamespaceController.runner(context));
        all.add(CrdFinalizerController.runner(context));
        all.add(DefaultServiceAccountController.runner(context));
        all.add(ServiceAccountTokenController.runner(context, clientFor(USER)));
        all.add(LegacyTokenCleaner.runner(context));
        facts.certificateAuthority().ifPresent(authority -> all.add(RootCaPublisher.runner(context, authority)));
        facts.nodeCidrs().ifPresent(network -> all.add(NodeCidrController.runner(context, network)));
        all.add(NodeClientCsrApprover.runner(context));
        all.add(NodeServingCsrApprover.runner(context));
        all.add(CsrCleanerController.runner(context));
        all.add(NodeLifecycleController.runner(context));
        all.add(NodeTtlController.runner(context));
        all.add(TaintEvictionController.runner(context));
        all.add(PodGcController.runner(context));
        all.add(TerminatedPodCollector.runner(context));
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
        facts.balancers().ifPresent(balancers -> all.add(LoadBalancerController.runner(context, balancers)));
        all.add(DisruptionController.runner(context));
        all.add(StaleDisruptionConditionController.runner(context));
        all.add(HorizontalPodAutoscalerController.runner(context));
        all.add(ClusterRoleAggregationController.runner(context));
        all.add(PersistentVolumeClaimController.runner(context));
        all.add(PersistentVolumeController.runner(context));
        all.add(VolumeExpansionController.runner(context));
        all.add(EphemeralVolumeController.runner(context));
        all.add(AttachDetachController.runner(context));
        all.add(PvcProtection.runner(context));
        all.add(PvProtection.runner(context));
        all.add(VolumeAttributesClassProtection.runner(context));
        all.add(ResourceClaimController.runner(context));
        all.add(ClaimReleaseController.runner(context));
        all.add(DeviceTaintController.runner(context));
        ResourceQuotaController quotas = new ResourceQuotaController(context);
        all.add(quotas.runner());
        endings.add(quotas::close);
        GarbageCollector garbage = new GarbageCollector(context);
        all.add(garbage.runner());
        endings.add(garbage::close);
    }

    private KubernetesClient clientFor(String user) {
        lifeLock.lock();
        try {
            return clients.computeIfAbsent(user, controlPlane::clientFor);
        } finally {
            lifeLock.unlock();
        }
    }

    /** Stops everything. Idempotent. */
    @Override
    public void close() {
        lifeLock.lock();
        try {
            closed = true;
            runners.forEach(ControllerRunner::stop);
            if (informers != null) {
                endings.forEach(Runnable::run);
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
            lifeLock.unlock();
        }
    }
}

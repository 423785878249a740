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
import org.nakhoda.controllers.attachment.AttachmentController;
import org.nakhoda.controllers.autoscaling.AutoscalingController;
import org.nakhoda.controllers.certificates.NodeClientApproval;
import org.nakhoda.controllers.certificates.NodeServingApproval;
import org.nakhoda.controllers.certificates.RequestCleanup;
import org.nakhoda.controllers.certificates.SigningController;
import org.nakhoda.controllers.cronjob.CronJobController;
import org.nakhoda.controllers.customresource.CustomResourceCleanup;
import org.nakhoda.controllers.daemonset.DaemonSetController;
import org.nakhoda.controllers.deployment.DeploymentController;
import org.nakhoda.controllers.disruption.DisruptionController;
import org.nakhoda.controllers.disruption.SparedPods;
import org.nakhoda.controllers.endpoint.EndpointMirrorController;
import org.nakhoda.controllers.endpoint.EndpointSliceController;
import org.nakhoda.controllers.endpoint.EndpointsController;
import org.nakhoda.controllers.garbage.GarbageCollector;
import org.nakhoda.controllers.job.FinishedJobs;
import org.nakhoda.controllers.job.ForgottenPods;
import org.nakhoda.controllers.job.JobController;
import org.nakhoda.controllers.loadbalancer.LoadBalancerController;
import org.nakhoda.controllers.namespace.NamespaceController;
import org.nakhoda.controllers.node.CacheLifetimeController;
import org.nakhoda.controllers.node.NodeCidrController;
import org.nakhoda.controllers.node.NodeLifecycleController;
import org.nakhoda.controllers.node.TaintEvictionController;
import org.nakhoda.controllers.pod.FinishedPods;
import org.nakhoda.controllers.pod.PodGarbageController;
import org.nakhoda.controllers.protection.AttributesClassProtection;
import org.nakhoda.controllers.protection.ClaimProtection;
import org.nakhoda.controllers.protection.VolumeProtection;
import org.nakhoda.controllers.replicaset.ReplicaSetController;
import org.nakhoda.controllers.resourceclaim.ClaimReleaseController;
import org.nakhoda.controllers.resourceclaim.DeviceTaintController;
import org.nakhoda.controllers.resourceclaim.ResourceClaimController;
import org.nakhoda.controllers.resourcequota.ResourceQuotaController;
import org.nakhoda.controllers.role.AggregationController;
import org.nakhoda.controllers.serviceaccount.AccountTokenController;
import org.nakhoda.controllers.serviceaccount.DefaultAccountController;
import org.nakhoda.controllers.serviceaccount.RootCaController;
import org.nakhoda.controllers.serviceaccount.StaleTokenController;
import org.nakhoda.controllers.statefulset.StatefulSetController;
import org.nakhoda.controllers.volume.ClaimController;
import org.nakhoda.controllers.volume.EphemeralClaimController;
import org.nakhoda.controllers.volume.ExpansionController;
import org.nakhoda.controllers.volume.VolumeController;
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
    private final ClusterFacts facts;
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
            ClusterFacts facts) {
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
            ClusterFacts facts,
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
        facts.signer().ifPresent(authority -> all.addAll(SigningController.runners(context, authority)));
        if (!signingAlone) {
            addOthersLocked(all, context);
        }
        runners = List.copyOf(all);
        informers = shared;
    }

    @GuardedBy("lifeLock")
    private void addOthersLocked(List<ControllerRunner<?>> all, ControllerContext context) {
        all.add(NamespaceController.runner(context));
        all.add(CustomResourceCleanup.runner(context));
        all.add(DefaultAccountController.runner(context));
        all.add(AccountTokenController.runner(context, clientFor(USER)));
        all.add(StaleTokenController.runner(context));
        facts.certificateAuthority().ifPresent(authority -> all.add(RootCaController.runner(context, authority)));
        facts.nodeCidrs().ifPresent(network -> all.add(NodeCidrController.runner(context, network)));
        all.add(NodeClientApproval.runner(context));
        all.add(NodeServingApproval.runner(context));
        all.add(RequestCleanup.runner(context));
        all.add(NodeLifecycleController.runner(context));
        all.add(CacheLifetimeController.runner(context));
        all.add(TaintEvictionController.runner(context));
        all.add(PodGarbageController.runner(context));
        all.add(FinishedPods.runner(context));
        all.addAll(ReplicaSetController.runners(context));
        all.add(DeploymentController.runner(context));
        all.add(StatefulSetController.runner(context));
        all.add(DaemonSetController.runner(context));
        all.add(JobController.runner(context));
        all.add(ForgottenPods.runner(context));
        all.add(FinishedJobs.runner(context));
        all.add(CronJobController.runner(context));
        all.add(EndpointSliceController.runner(context));
        all.add(EndpointsController.runner(context));
        all.add(EndpointMirrorController.runner(context));
        facts.balancers().ifPresent(balancers -> all.add(LoadBalancerController.runner(context, balancers)));
        all.add(DisruptionController.runner(context));
        all.add(SparedPods.runner(context));
        all.add(AutoscalingController.runner(context));
        all.add(AggregationController.runner(context));
        all.add(ClaimController.runner(context));
        all.add(VolumeController.runner(context));
        all.add(ExpansionController.runner(context));
        all.add(EphemeralClaimController.runner(context));
        all.add(AttachmentController.runner(context));
        all.add(ClaimProtection.runner(context));
        all.add(VolumeProtection.runner(context));
        all.add(AttributesClassProtection.runner(context));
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
                    LOG.warn("Could not close a controller's client: {}", e.toString());
                }
            }
            clients.clear();
        } finally {
            lifeLock.unlock();
        }
    }
}

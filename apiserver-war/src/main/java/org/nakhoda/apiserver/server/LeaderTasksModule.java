package org.nakhoda.apiserver.server;

import java.time.Clock;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ScheduledExecutorService;
import org.nakhoda.apiserver.admission.policy.PolicyStatusUpdater;
import org.nakhoda.apiserver.bootstrap.BootstrapTokenCleaner;
import org.nakhoda.apiserver.bootstrap.DefaultObjectsInitializer;
import org.nakhoda.apiserver.bootstrap.EventCleaner;
import org.nakhoda.apiserver.bootstrap.KubernetesEndpointsReconciler;
import org.nakhoda.apiserver.bootstrap.LoopbackClient;
import org.nakhoda.apiserver.extension.customresource.CrdNameConflictController;
import org.nakhoda.apiserver.ha.forwarding.ForwardedRequestExecutor;
import org.nakhoda.apiserver.ha.masters.MasterEventRecorder;
import org.nakhoda.apiserver.registry.allocation.IpAddressController;
import org.nakhoda.db.store.ClusterStore;

/** Wires up the background tasks that only the leading master runs, and its side of forwarded requests. */
final class LeaderTasksModule implements AutoCloseable {
    final LeaderTasks tasks;
    final ForwardedRequestExecutor forwardedRequests;

    private final PolicyStatusUpdater policyStatuses;
    private final CrdNameConflictController nameConflicts;
    private final IpAddressController addresses;

    LeaderTasksModule(ServerContext context, SecurityModule security, RegistryModule registry, RoutingModule routing) {
        ClusterStore store = context.store();
        LoopbackClient self = context.loopback();
        Clock clock = context.clock();
        ScheduledExecutorService timer = context.timer();
        ExecutorService executor = context.executor();
        this.policyStatuses = new PolicyStatusUpdater(
                store, context.catalogue(), self, context.queue("validatingadmissionpolicy-status"));
        this.nameConflicts = new CrdNameConflictController(
                store, context.catalogue(), self, context.queue("crd_naming_condition_controller"));
        this.addresses = registry.allocators.objects(self, clock, context.queue("ipaddresses"), timer);
        DefaultObjectsInitializer bootstrap =
                new DefaultObjectsInitializer(context.internalApi(), store, context.catalogue(), context.settings());
        this.forwardedRequests = new ForwardedRequestExecutor(
                context.api()::handleForwarded,
                security.callers.revocations()::isRevoked,
                new WritePathWarmUp(context.api()::handle, bootstrap));
        KubernetesEndpointsReconciler endpoints = new KubernetesEndpointsReconciler(
                store, self, context.settings(), context.queue("kubernetes_service_endpoints"), timer);
        BootstrapTokenCleaner expired =
                new BootstrapTokenCleaner(store, self, clock, context.queue("token_cleaner"), timer);
        EventCleaner oldEvents = new EventCleaner(store, clock, context.queue("event_cleaner"), timer);
        MasterEventRecorder events = new MasterEventRecorder(store, self, clock, executor, timer);
        events.listen();
        this.tasks = new LeaderTasks(
                store::epoch,
                List.of(
                        LeaderTask.of("default objects", bootstrap::run),
                        LeaderTask.of("kubernetes Service endpoints", endpoints::begin, endpoints::end),
                        LeaderTask.of("APIService registration", routing.aggregation::register),
                        LeaderTask.of("CRD name conflicts", nameConflicts::start),
                        LeaderTask.of("Service IP addresses", addresses::start),
                        LeaderTask.of("admission policy status", policyStatuses::start),
                        LeaderTask.of("flow control", () -> routing.flowControl.keepObjects(self, clock, timer)),
                        LeaderTask.of("legacy token tracking", security.legacyTokens::begin),
                        LeaderTask.of("bootstrap token cleanup", expired::begin, expired::end),
                        LeaderTask.of("event cleanup", oldEvents::begin, oldEvents::end),
                        LeaderTask.of("certificate inventory", security.inventory::begin, security.inventory::end),
                        LeaderTask.of(
                                "console session cleanup",
                                routing.console::beginSweeping,
                                routing.console::endSweeping),
                        LeaderTask.of("resource metrics", registry.usage::begin, registry.usage::end),
                        LeaderTask.of("master events", events::begin)),
                executor);
    }

    @Override
    public void close() {
        ShutdownSequence.all(tasks, nameConflicts, addresses, policyStatuses);
    }
}

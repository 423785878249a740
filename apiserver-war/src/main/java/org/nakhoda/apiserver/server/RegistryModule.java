package org.nakhoda.apiserver.server;

import java.io.IOException;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.apiserver.admission.AdmissionPlugin;
import org.nakhoda.apiserver.admission.AllocatingWriteHook;
import org.nakhoda.apiserver.admission.quota.ResourceQuotaAdmission;
import org.nakhoda.apiserver.discovery.VersionInfo;
import org.nakhoda.apiserver.ha.masters.MasterJoinHandler;
import org.nakhoda.apiserver.monitoring.resourcemetrics.ResourceMetricsScraper;
import org.nakhoda.apiserver.proxy.AgentDialer;
import org.nakhoda.apiserver.proxy.AgentReportFetcher;
import org.nakhoda.apiserver.proxy.ProxySubresourceHandler;
import org.nakhoda.apiserver.proxy.StreamingHttpProxy;
import org.nakhoda.apiserver.registry.ConnectRequestAdmission;
import org.nakhoda.apiserver.registry.Registry;
import org.nakhoda.apiserver.registry.allocation.ServiceAllocators;
import org.nakhoda.apiserver.registry.history.HistoricalReads;
import org.nakhoda.apiserver.registry.watch.WatchHandler;
import org.nakhoda.apiserver.request.SubresourceHandler;
import org.nakhoda.apiserver.security.authz.AccessReviewHandler;
import org.nakhoda.apiserver.security.authz.Authorizer;
import org.nakhoda.apiserver.security.revocation.IssuedCertificateRecorder;
import org.nakhoda.apiserver.security.revocation.RevocationWriteHook;
import org.nakhoda.apiserver.security.serviceaccount.TokenRequestHandler;
import org.nakhoda.apiserver.security.serviceaccount.TokenSigner;
import org.nakhoda.db.store.ClusterStore;

/** Wires up the registry with its admission plugins, write hooks and subresources. */
final class RegistryModule implements AutoCloseable {
    final ServiceAllocators allocators;
    final List<AdmissionPlugin> admission;
    final ResourceMetricsScraper usage;
    final Registry registry;

    RegistryModule(ServerContext context, SecurityModule security) throws IOException {
        ClusterStore store = context.store();
        Clock clock = context.clock();
        AgentDialer dialer = AgentDialer.load(context.pki(), context.executor());
        this.allocators = new ServiceAllocators(store, context.settings(), new SecureRandom());
        this.admission = AdmissionPlugins.of(context, security.authorizer, security.rbac);
        this.usage = new ResourceMetricsScraper(
                store, new AgentReportFetcher(store, dialer)::read, clock, context.executor(), context.timer());
        this.registry = new Registry(
                store,
                context.catalogue(),
                admission,
                writeHooks(context, security),
                subresources(context, security, dialer),
                new WatchHandler(store, context.timer()),
                new HistoricalReads(store, security.historyAuthorizer, clock),
                security.authorizer,
                context.metrics(),
                clock);
    }

    /** Quota is the last check that may reject a write, and precedes the allocations that would then have to be undone. */
    private List<AllocatingWriteHook> writeHooks(ServerContext context, SecurityModule security) {
        List<AllocatingWriteHook> hooks = new ArrayList<>();
        if (!context.settings().access().disabledPlugins().contains(ResourceQuotaAdmission.NAME)) {
            hooks.add(new ResourceQuotaAdmission(context.store(), context.catalogue(), context.clock()));
        }
        hooks.addAll(allocators.hooks());
        hooks.add(new RevocationWriteHook(security.certificates, context.clock()));
        hooks.add(new IssuedCertificateRecorder(security.certificates, security.inventory::recorded, context.clock()));
        return hooks;
    }

    private List<SubresourceHandler> subresources(ServerContext context, SecurityModule security, AgentDialer dialer)
            throws IOException {
        ClusterStore store = context.store();
        Authorizer authorizer = security.authorizer;
        TokenSigner signer =
                TokenSigner.load(security.issuers.current(), context.pki().resolve("sa.key"));
        MasterJoinHandler joins = new MasterJoinHandler(
                store, context.settings(), VersionInfo.ofThisBuild().program());
        ProxySubresourceHandler proxies = new ProxySubresourceHandler(
                store,
                dialer,
                new StreamingHttpProxy(context.executor()),
                IpAddress.parse(context.settings().nodeAddress()));
        return new SubresourceHandlersBuilder(context.catalogue())
                .reviews(
                        new AccessReviewHandler(authorizer, security.rbac),
                        security.tokens,
                        security.callers.idTokens(),
                        security.issuers.audiences())
                .tokens(
                        new TokenRequestHandler(
                                store, signer, security.issuers.audiences(), authorizer, context.clock()),
                        admission)
                .masters(store, joins, security.certificates::revokeMaster)
                .nodes(store, dialer, proxies, new ConnectRequestAdmission(admission, authorizer))
                .usage(store, usage)
                .scheduling(store)
                .all();
    }

    @Override
    public void close() {
        allocators.close();
    }
}

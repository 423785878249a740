package org.nakhoda.apiserver.server;

import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.nakhoda.api.builtin.BuiltinCatalogue;
import org.nakhoda.api.catalogue.Catalogue;
import org.nakhoda.apiserver.admission.AdmissionObserver;
import org.nakhoda.apiserver.admission.AdmissionPlugin;
import org.nakhoda.apiserver.admission.CrdNamingAdmission;
import org.nakhoda.apiserver.admission.DefaultIngressClass;
import org.nakhoda.apiserver.admission.DefaultStorageClass;
import org.nakhoda.apiserver.admission.DefaultTolerationSeconds;
import org.nakhoda.apiserver.admission.DeviceSelectorValidator;
import org.nakhoda.apiserver.admission.DeviceTaintTime;
import org.nakhoda.apiserver.admission.DraAdminAccessAdmission;
import org.nakhoda.apiserver.admission.KeepTerminatedContainers;
import org.nakhoda.apiserver.admission.NamespaceLifecycle;
import org.nakhoda.apiserver.admission.NodeDeclaredFeatureValidator;
import org.nakhoda.apiserver.admission.NodeRestriction;
import org.nakhoda.apiserver.admission.PersistentVolumeClaimResize;
import org.nakhoda.apiserver.admission.PodResizeValidator;
import org.nakhoda.apiserver.admission.PodTopologyLabels;
import org.nakhoda.apiserver.admission.PriorityAdmission;
import org.nakhoda.apiserver.admission.RbacEscalationCheck;
import org.nakhoda.apiserver.admission.ResourceClaimStatusAuthorization;
import org.nakhoda.apiserver.admission.RuntimeClassAdmission;
import org.nakhoda.apiserver.admission.ServiceAccountAdmission;
import org.nakhoda.apiserver.admission.StorageObjectInUseProtection;
import org.nakhoda.apiserver.admission.TaintNodesByCondition;
import org.nakhoda.apiserver.admission.certificate.CertificateApproval;
import org.nakhoda.apiserver.admission.certificate.CertificateRequester;
import org.nakhoda.apiserver.admission.certificate.CertificateSigning;
import org.nakhoda.apiserver.admission.certificate.CertificateSubjectRestriction;
import org.nakhoda.apiserver.admission.certificate.ClusterTrustBundleAttest;
import org.nakhoda.apiserver.admission.certificate.PodCertificateSigning;
import org.nakhoda.apiserver.admission.limitrange.LimitRanger;
import org.nakhoda.apiserver.admission.optional.AlwaysPullImages;
import org.nakhoda.apiserver.admission.optional.DenyServiceExternalIPs;
import org.nakhoda.apiserver.admission.optional.ExtendedResourceToleration;
import org.nakhoda.apiserver.admission.optional.LimitPodHardAntiAffinityTopology;
import org.nakhoda.apiserver.admission.optional.OwnerReferencesPermissionEnforcement;
import org.nakhoda.apiserver.admission.podsecurity.PodSecurity;
import org.nakhoda.apiserver.admission.policy.CelExpressionAdmission;
import org.nakhoda.apiserver.admission.policy.MutatingAdmissionPolicy;
import org.nakhoda.apiserver.admission.policy.PolicyParameterAuthorizer;
import org.nakhoda.apiserver.admission.policy.ValidatingAdmissionPolicy;
import org.nakhoda.apiserver.admission.quota.ResourceQuotaAdmission;
import org.nakhoda.apiserver.admission.webhook.MutatingAdmissionWebhook;
import org.nakhoda.apiserver.admission.webhook.ValidatingAdmissionWebhook;
import org.nakhoda.apiserver.admission.webhook.WebhookCaller;
import org.nakhoda.apiserver.extension.client.ExtensionClient;
import org.nakhoda.apiserver.extension.client.ServiceEndpoints;
import org.nakhoda.apiserver.extension.customresource.CrdValidationRuleCheck;
import org.nakhoda.apiserver.monitoring.metrics.AdmissionMetrics;
import org.nakhoda.apiserver.monitoring.metrics.MeasuredAdmissionPlugin;
import org.nakhoda.apiserver.registry.allocation.ServiceIpFamilies;
import org.nakhoda.apiserver.security.authz.Authorizer;
import org.nakhoda.apiserver.security.authz.RbacAuthorizer;
import org.nakhoda.config.settings.AccessSettings;
import org.nakhoda.db.store.ClusterStore;

/** The admission plugins that are on, in the order in which they run. */
final class AdmissionPlugins {
    /** Off unless {@code enable-admission-plugins} names them. */
    private static final List<String> OPTIONAL = List.of(
            "AlwaysPullImages",
            "DenyServiceExternalIPs",
            "EventRateLimit",
            "ExtendedResourceToleration",
            "LimitPodHardAntiAffinityTopology",
            "OwnerReferencesPermissionEnforcement",
            "PodNodeSelector");

    /** Kubernetes' default plugins. The others are part of validation, or are NodeRestriction, which keeps nodes untrusted. */
    private static final List<String> DEFAULT = List.of(
            "CertificateApproval",
            "CertificateSigning",
            "CertificateSubjectRestriction",
            "ClusterTrustBundleAttest",
            "DefaultIngressClass",
            "DefaultStorageClass",
            "DefaultTolerationSeconds",
            "LimitRanger",
            "MutatingAdmissionPolicy",
            "MutatingAdmissionWebhook",
            "NamespaceLifecycle",
            "NodeDeclaredFeatureValidator",
            "PersistentVolumeClaimResize",
            "PodResizeValidator",
            "PodSecurity",
            "PodTopologyLabels",
            "Priority",
            ResourceQuotaAdmission.NAME,
            "RuntimeClass",
            "ServiceAccount",
            "StorageObjectInUseProtection",
            "TaintNodesByCondition",
            "ValidatingAdmissionPolicy",
            "ValidatingAdmissionWebhook");

    private AdmissionPlugins() {}

    /** @throws IllegalArgumentException if the settings name an unknown plugin, or the AdmissionConfiguration has errors */
    static List<AdmissionPlugin> of(ServerContext context, Authorizer authorizer, RbacAuthorizer rbac) {
        AccessSettings access = context.settings().access();
        AdmissionConfiguration config =
                AdmissionConfiguration.of(access.admissionConfig(), context.store(), context.clock());
        check(access, config);
        return Stream.concat(config.eventRateLimit().stream(), all(context, config, authorizer, rbac).stream())
                .filter(plugin -> OPTIONAL.contains(plugin.name())
                        ? access.enabledPlugins().contains(plugin.name())
                        : !access.disabledPlugins().contains(plugin.name()))
                .map(plugin -> OPTIONAL.contains(plugin.name()) || DEFAULT.contains(plugin.name())
                        ? new MeasuredAdmissionPlugin(plugin, context.metrics())
                        : plugin)
                .toList();
    }

    private static void check(AccessSettings access, AdmissionConfiguration config) {
        List<String> faults = new ArrayList<>();
        access.enabledPlugins().stream()
                .filter(name -> !OPTIONAL.contains(name) && !DEFAULT.contains(name) && !name.equals("NodeRestriction"))
                .forEach(name -> faults.add("enable-admission-plugins: " + name
                        + " is not supported; the optional plugins are " + String.join(", ", OPTIONAL)));
        access.disabledPlugins().stream()
                .filter(name -> !OPTIONAL.contains(name) && !DEFAULT.contains(name))
                .forEach(name -> faults.add("disable-admission-plugins: " + name + " cannot be disabled; these can: "
                        + String.join(", ", DEFAULT)));
        if (access.enabledPlugins().contains("EventRateLimit")
                && config.eventRateLimit().isEmpty()) {
            faults.add("enable-admission-plugins: EventRateLimit needs limits in admission-control-config-file");
        }
        if (!faults.isEmpty()) {
            throw new IllegalArgumentException(String.join("; ", faults));
        }
    }

    /** Kubernetes' order: what gives an object its surroundings first, what judges the whole of it last. */
    private static List<AdmissionPlugin> all(
            ServerContext context, AdmissionConfiguration config, Authorizer authorizer, RbacAuthorizer rbac) {
        ClusterStore store = context.store();
        Catalogue catalogue = context.catalogue();
        Clock clock = context.clock();
        AdmissionObserver observer = new AdmissionMetrics(context.meters());
        WebhookCaller hooks = new WebhookCaller(
                new ExtensionClient(context.executor(), ExtensionClient.CONNECT_TIMEOUT),
                new ServiceEndpoints(store),
                observer);
        return List.of(
                new NamespaceLifecycle(store),
                new ServiceIpFamilies(context.settings().serviceCidrs()),
                new LimitPodHardAntiAffinityTopology(),
                new LimitRanger(store),
                new ServiceAccountAdmission(store),
                new NodeRestriction(store, authorizer),
                new KeepTerminatedContainers(),
                new TaintNodesByCondition(),
                new AlwaysPullImages(),
                new PodSecurity(store, config.podSecurity()),
                config.nodeSelector(),
                new PriorityAdmission(store),
                new DefaultTolerationSeconds(),
                new ExtendedResourceToleration(),
                new DefaultStorageClass(store),
                new StorageObjectInUseProtection(),
                new OwnerReferencesPermissionEnforcement(catalogue, authorizer),
                new PersistentVolumeClaimResize(store),
                new RuntimeClassAdmission(store),
                new CrdNamingAdmission(store, BuiltinCatalogue.instance(), clock),
                new CrdValidationRuleCheck(),
                new CertificateRequester(),
                new CertificateApproval(authorizer),
                new CertificateSigning(authorizer),
                new PodCertificateSigning(authorizer, clock),
                new ClusterTrustBundleAttest(authorizer),
                new CertificateSubjectRestriction(),
                new DefaultIngressClass(store),
                new DenyServiceExternalIPs(),
                new PodTopologyLabels(store),
                new NodeDeclaredFeatureValidator(store),
                new PodResizeValidator(store),
                new RbacEscalationCheck(authorizer, rbac),
                new CelExpressionAdmission(),
                new DeviceSelectorValidator(),
                new DeviceTaintTime(clock),
                new DraAdminAccessAdmission(store),
                new ResourceClaimStatusAuthorization(authorizer),
                new PolicyParameterAuthorizer(store, catalogue, authorizer),
                new MutatingAdmissionPolicy(store, catalogue, authorizer, observer, clock),
                new MutatingAdmissionWebhook(store, catalogue, authorizer, hooks, clock),
                new ValidatingAdmissionPolicy(store, catalogue, authorizer, observer),
                new ValidatingAdmissionWebhook(store, catalogue, authorizer, hooks));
    }
}

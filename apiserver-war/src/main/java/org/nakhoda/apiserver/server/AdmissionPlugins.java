package org.nakhoda.apiserver.server;

import java.time.Clock;
import java.util.List;
import java.util.concurrent.ExecutorService;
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
import org.nakhoda.apiserver.admission.podsecurity.PodSecurity;
import org.nakhoda.apiserver.admission.policy.CelExpressionAdmission;
import org.nakhoda.apiserver.admission.policy.MutatingAdmissionPolicy;
import org.nakhoda.apiserver.admission.policy.PolicyParameterAuthorizer;
import org.nakhoda.apiserver.admission.policy.ValidatingAdmissionPolicy;
import org.nakhoda.apiserver.admission.webhook.MutatingAdmissionWebhook;
import org.nakhoda.apiserver.admission.webhook.ValidatingAdmissionWebhook;
import org.nakhoda.apiserver.admission.webhook.WebhookCaller;
import org.nakhoda.apiserver.extension.client.ExtensionClient;
import org.nakhoda.apiserver.extension.client.ServiceEndpoints;
import org.nakhoda.apiserver.extension.customresource.CrdValidationRuleCheck;
import org.nakhoda.apiserver.registry.allocation.ServiceIpFamilies;
import org.nakhoda.apiserver.security.authz.Authorizer;
import org.nakhoda.apiserver.security.authz.RbacAuthorizer;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.db.store.ClusterStore;

/** The admission plugins that are on, in the order in which they run. */
final class AdmissionPlugins {
    private AdmissionPlugins() {}

    /** Kubernetes' order: what gives an object its surroundings first, what judges the whole of it last. */
    static List<AdmissionPlugin> of(
            Settings settings,
            ClusterStore store,
            Catalogue catalogue,
            Authorizer authorizer,
            RbacAuthorizer rbac,
            AdmissionObserver observer,
            Clock clock,
            ExecutorService executor) {
        WebhookCaller hooks = new WebhookCaller(
                new ExtensionClient(executor, ExtensionClient.CONNECT_TIMEOUT), new ServiceEndpoints(store), observer);
        return List.of(
                new NamespaceLifecycle(store),
                new ServiceIpFamilies(settings.serviceCidrs()),
                new LimitRanger(store),
                new ServiceAccountAdmission(store),
                new NodeRestriction(store, authorizer),
                new KeepTerminatedContainers(),
                new TaintNodesByCondition(),
                new PodSecurity(store),
                new PriorityAdmission(store),
                new DefaultTolerationSeconds(),
                new DefaultStorageClass(store),
                new StorageObjectInUseProtection(),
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

package org.nakhoda.it.addons;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.api.config.LeaderElectionConfigurationBuilder;
import io.javaoperatorsdk.operator.api.reconciler.Cleaner;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.DeleteControl;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.api.reconciler.Workflow;
import io.javaoperatorsdk.operator.api.reconciler.dependent.Dependent;
import io.javaoperatorsdk.operator.processing.dependent.kubernetes.CRUDKubernetesDependentResource;
import java.time.Duration;

/** An operator on java-operator-sdk with leader election, a finalizer, a status and a dependent ConfigMap, all by server-side apply. */
@Workflow(dependents = @Dependent(type = PageOperator.Content.class))
@ControllerConfiguration
public final class PageOperator implements Reconciler<PageOperator.Page>, Cleaner<PageOperator.Page> {
    public record Spec(String text) {}

    public record Status(int length) {}

    @Group("example.com")
    @Version("v1")
    @SuppressWarnings("serial")
    public static final class Page extends CustomResource<Spec, Status> implements Namespaced {}

    public static final class Content extends CRUDKubernetesDependentResource<ConfigMap, Page> {
        @Override
        protected ConfigMap desired(Page page, Context<Page> context) {
            return new ConfigMapBuilder()
                    .withMetadata(identity(page))
                    .addToData("text", page.getSpec().text())
                    .build();
        }
    }

    private static ObjectMeta identity(Page page) {
        return new ObjectMetaBuilder()
                .withName(page.getMetadata().getName())
                .withNamespace(page.getMetadata().getNamespace())
                .build();
    }

    @Override
    public UpdateControl<Page> reconcile(Page page, Context<Page> context) {
        Page patch = new Page();
        patch.setMetadata(identity(page));
        patch.setStatus(new Status(page.getSpec().text().length()));
        return UpdateControl.patchStatus(patch);
    }

    @Override
    public DeleteControl cleanup(Page page, Context<Page> context) {
        return DeleteControl.defaultDelete();
    }

    public static void main(String[] arguments) throws InterruptedException {
        // a lease that outlasts the upgrade of a single master
        var election = LeaderElectionConfigurationBuilder.aLeaderElectionConfiguration("page-operator")
                .withLeaseNamespace("default")
                .withLeaseDuration(Duration.ofMinutes(5))
                .withRenewDeadline(Duration.ofMinutes(4))
                .build();
        Operator operator = new Operator(configuration -> configuration.withLeaderElectionConfiguration(election));
        operator.register(new PageOperator());
        operator.start();
        Thread.currentThread().join();
    }
}

package org.nakhoda.it.addons;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.nakhoda.it.cluster.Kubectl;

/** Runs {@link PageOperator} beside the cluster. */
final class JavaOperator implements Addon {

    @Override
    public void install(AddonCluster cluster) throws IOException {
        cluster.apply("""
                apiVersion: apiextensions.k8s.io/v1
                kind: CustomResourceDefinition
                metadata: {name: pages.example.com}
                spec:
                  group: example.com
                  scope: Namespaced
                  names: {plural: pages, kind: Page}
                  versions:
                  - {name: v1, served: true, storage: true, subresources: {status: {}}, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
                """);
        cluster.start(
                "java-operator",
                "%s/bin/java -Xmx128m -cp %s %s"
                        .formatted(
                                System.getProperty("java.home"),
                                System.getProperty("java.class.path"),
                                PageOperator.class.getName()));
    }

    @Override
    public void check(AddonCluster cluster, String round) throws IOException {
        Kubectl kubectl = cluster.kubectl();
        cluster.apply("apiVersion: example.com/v1\nkind: Page\nmetadata: {name: page-%s}\nspec: {text: hello}", round);
        cluster.await(() -> assertThat(kubectl.ok("get page page-%s -o jsonpath={.status.length}", round))
                .isEqualTo("5"));
        kubectl.ok("delete configmap page-%s", round);
        cluster.await(() -> assertThat(kubectl.ok("get configmap page-%s -o jsonpath={.data.text}", round))
                .isEqualTo("hello"));
        kubectl.ok("delete page page-%s", round);
        cluster.await(() ->
                assertThat(kubectl.call("get configmap page-%s", round).err()).contains("NotFound"));
    }
}

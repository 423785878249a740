package org.nakhoda.apiserver.registry;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.nakhoda.api.json.Yaml;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.db.store.Write;

class EssentialWriteClassifierTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            configmaps | {data: {a: b}} | {data: {a: c}} | 100 | NORMAL
            configmaps | {metadata: {finalizers: [a]}} | {metadata: {}} | 100 | NORMAL
            configmaps | {metadata: {deletionTimestamp: t, finalizers: [a]}} | {metadata: {deletionTimestamp: t}} | 999999 | ESSENTIAL
            configmaps | {metadata: {deletionTimestamp: t}} | {metadata: {deletionTimestamp: t}, data: {a: b}} | 100 | NORMAL
            pods | {metadata: {ownerReferences: [{name: a}]}} | {metadata: {}} | 100 | ESSENTIAL
            namespaces | {metadata: {deletionTimestamp: t}, spec: {finalizers: [a]}} | {metadata: {deletionTimestamp: t}} | 100 | ESSENTIAL
            nodes | {status: {a: b}} | {status: {a: c}} | 100 | ESSENTIAL
            nodes | {status: {a: b}} | {status: {a: c}} | 999999 | NORMAL
            endpoints | {subsets: [a]} | {subsets: []} | 100 | ESSENTIAL
            """)
    void an_update_is_essential_if_it_finishes_a_deletion_or_keeps_the_cluster_alive(
            String resource, String old, String object, int bytes, Write.Priority expected) {
        assertThat(EssentialWriteClassifier.ofUpdate(
                        "jane", GroupResource.core(resource), Yaml.parse(old), Yaml.parse(object), bytes))
                .isEqualTo(expected);
    }

    @Test
    void only_the_cluster_creates_leases_on_a_full_store() {
        GroupResource leases = new GroupResource("coordination.k8s.io", "leases");

        assertThat(EssentialWriteClassifier.ofCreation("node", new ResourceKey(leases, "kube-node-lease", "n1")))
                .isEqualTo(Write.Priority.ESSENTIAL);
        assertThat(EssentialWriteClassifier.ofCreation("jane", new ResourceKey(leases, "team", "a")))
                .isEqualTo(Write.Priority.NORMAL);
    }
}

package org.nakhoda.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.it.cluster.Kubectl;
import org.nakhoda.it.cluster.TestCluster;

/** Everyday commands of an administrator. */
class AdministrationIT {
    private final TestCluster cluster = TestCluster.shared();
    private final Kubectl kubectl = cluster.kubectl();

    @TempDir
    private Path directory;

    private Path addUser(String name, String namespace, String file) throws IOException {
        return Files.writeString(
                directory.resolve(file),
                cluster.nakhoda("user", "add", name, "--role", "edit", "--namespace", namespace)
                        .orFail());
    }

    @Test
    void a_user_has_a_role_in_one_namespace_until_removed() throws IOException {
        String namespace = cluster.newNamespace("user");
        String name = "jane+ops@example.com";
        Path first = addUser(name, namespace, "first");

        kubectl.ok("--kubeconfig %s create configmap mine", first);
        assertThat(kubectl.ok("-n %s get configmaps", namespace)).contains("mine");
        assertThat(kubectl.call("--kubeconfig %s -n default get configmaps", first)
                        .err())
                .contains("Forbidden", name);
        assertThat(cluster.nakhoda("user", "list").orFail())
                .containsPattern(Pattern.quote(name) + " +edit +" + namespace);

        cluster.nakhoda("user", "remove", name).orFail();
        assertThat(kubectl.ok("-n %s get rolebindings -o name", namespace)).isEmpty();

        Path second = addUser(name, namespace, "second");
        kubectl.ok("--kubeconfig %s get configmap mine", second);
        assertThat(kubectl.call("--kubeconfig %s get configmap mine", first).err())
                .contains("logged in");
    }

    @Test
    void a_user_is_not_added_with_a_reserved_name_or_an_unknown_role() {
        assertThat(cluster.nakhoda("user", "add", "system:node:a", "--role", "view", "-A")
                        .err())
                .startsWith("NAME must");
        assertThat(cluster.nakhoda("user", "add", "joe", "--role", "veiw", "-A").err())
                .contains("no ClusterRole veiw");
        assertThat(kubectl.ok("get clusterrolebindings -o name")).doesNotContain("nakhoda:user:");
    }

    @Test
    void a_support_bundle_has_the_state_of_the_cluster_but_no_secrets() {
        String namespace = cluster.newNamespace("bundle");
        kubectl.ok("-n %s create secret generic login --from-literal=password=swordfish", namespace);
        kubectl.ok(
                "-n %s run waiting --image %s --env KEY=swordfish --overrides %s",
                namespace, Manifests.IMAGE, "{\"spec\":{\"schedulerName\":\"none\"}}");
        String bundle = directory.resolve("bundle.tar.gz").toString();

        assertThat(cluster.nakhoda("support-bundle", bundle).orFail())
                .contains("logs/master.log")
                .doesNotContain("not collected");

        assertThat(cluster.onNode().run("tar", "-xOzf", bundle).orFail())
                .contains("\"name\":\"waiting\"", "\"name\":\"node-a\"", "readyz check", "cluster-domain=cluster.local")
                .doesNotContain("swordfish", "c3dvcmRmaXNo", "PRIVATE KEY");
    }
}

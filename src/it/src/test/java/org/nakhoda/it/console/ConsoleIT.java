package org.nakhoda.it.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.it.cluster.Eventually.eventually;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.it.cluster.Kubectl;
import org.nakhoda.it.cluster.TestCluster;
import org.openqa.selenium.Keys;

/** The life of an application at the console: each test goes on where the one before has ended. In the long round it begins in a new cluster. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ConsoleIT extends ConsoleTestBase {
    private static final String WEB = "object/apps/deployments/shop/web";
    private static final String SERVE = "trap exit TERM; mkdir /tmp/w; echo open for business > /tmp/w/index.html;"
            + " echo '{\"msg\":\"listening\",\"port\":8080}'; httpd -f -p 8080 -h /tmp/w & wait";

    @BeforeAll
    void aBrowser(@TempDir Path temporary) throws IOException {
        sitDown(
                PageChecks.THOROUGH ? TestCluster.prepare("nakhoda-it-empty", "172.31.246.1") : TestCluster.shared(),
                temporary);
        if (PageChecks.THOROUGH) {
            cluster.nakhoda("up", "--cgroup-root", "nakhodaempty").orFail();
        }
    }

    @AfterAll
    void allIsTakenAway() {
        if (browser != null) {
            browser.close();
            cluster.kubectl().ok("uncordon node-a");
            cluster.kubectl().ok("delete --wait=false --ignore-not-found namespace/shop node/ghost");
            if (PageChecks.THOROUGH) {
                cluster.close();
            }
        }
    }

    @Test
    @Order(1)
    void a_link_logs_in_once_and_the_first_page_is_small() {
        String link = link();

        browser.open(link).sees("Overview", "node-a", "1 healthy");

        assertThat(browser.address()).doesNotContain("ticket");
        assertThat(browser.script("return document.cookie")).isEqualTo("");
        Object loaded = browser.script("""
                return performance.getEntriesByType('resource').filter(one => /[.](js|css|svg)$/.test(one.name))
                    .reduce((sum, one) => sum + one.encodedBodySize, 0)""");
        assertThat((Long) loaded).isBetween(10_000L, 150_000L);
        browser.press("Log out").sees("Token");
        browser.open(link).sees("Token");
        assertThat(browser.count("[role=alert]")).isOne();
        PageChecks.of(browser, "login");

        browser.open(link()).sees("Overview");
        browser.open(URI.create(link).resolve("/").toString()).sees("Overview");
    }

    @Test
    @Order(2)
    void an_application_is_made_of_a_file_and_an_image_and_is_scaled_and_reached() throws IOException {
        String saved = """
                \uFEFFapiVersion: v1
                kind: Namespace
                metadata: {name: shop}
                ---
                apiVersion: v1
                kind: ConfigMap
                metadata: {name: prices, namespace: shop}
                data: {tea: "3", greeting: Grüße, open: "yes"}
                """.replace("\n", "\r\n");
        Path file = Files.writeString(folder.resolve("shop.yaml"), saved, StandardCharsets.UTF_16LE);
        browser.type("c").choose(file).sees("Grüße").press("Review and apply…").sees("Apply 2 objects");
        PageChecks.of(browser, "create");
        browser.confirm("Apply").sees("Overview shop", "Nothing runs here yet");

        browser.type("r")
                .fill("Image", IMAGE)
                .fill("Name", "Web!")
                .fill("Port", "8080")
                .fill("Command", SERVE);
        browser.press("Run").sees("metadata.name: Invalid value");
        PageChecks.of(browser, "run");
        browser.fill("Name", "web").confirm("Run").sees("Keeps 1 pod of " + IMAGE + " running. Ready: 1.");

        browser.press("Scale").fill("Number of pods", "2").sees("1 × would start", "node-a");
        PageChecks.of(browser, "scale");
        browser.confirm("Scale").sees("Keeps 2 pods", "Ready: 2.", "ReplicaSet", "ScalingReplicaSet");
        PageChecks.of(browser, "deployment");

        browser.press("Logs")
                .sees("2 lines", "\"msg\":\"listening\"")
                .press("Expand JSON")
                .sees("\"port\": 8080");
        assertThat(browser.count(".lines .shade-0"))
                .isEqualTo(browser.count(".lines .shade-1"))
                .isPositive();
        PageChecks.of(browser, "logs");

        browser.press("Summary").press("Service web").sees("web.shop").press("Port 8080");
        browser.inOtherTab(() -> {
            browser.sees("open for business");
            assertThat(browser.script("return origin")).isEqualTo("null");
        });
    }

    @Test
    @Order(3)
    void a_mistake_is_saved_is_explained_and_is_rolled_back() {
        browser.go(WEB + "/yaml").sees("replicas: 2");
        browser.edit(text -> text.replace("replicas: 2", "replicas: two\n  pausd: true"));
        browser.sees("Must be of type integer", "Unknown field “pausd”");
        PageChecks.of(browser, "editor");
        browser.press("Discard").sees("replicas: 2");

        browser.edit(text -> text.replace("trap exit TERM;", "echo no database; exit 3;")
                .replaceFirst("(?s)resources: .*", "readinessPr"));
        browser.type("o").sees("readinessProbe");
        eventually(() -> assertThat(browser.type(Keys.TAB).edited()).contains("readinessProbe: "));
        browser.edit(text -> text.replaceFirst(
                "(?s) *readinessProbe: .*", "        readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 1}\n"));
        browser.press("Review and save…").sees("dry run succeeded", "no database", "failureThreshold: 3");
        PageChecks.of(browser, "review");
        browser.confirm("Save");

        browser.go("?ns=shop").sees("Needs attention");
        PageChecks.of(browser, "overview");
        browser.click(".//a[contains(@href, 'core/pods')][normalize-space()='1 failing']")
                .sees("Pods shop");
        eventually(() -> assertThat(browser.count("tbody tr")).isOne());
        browser.type("j", Keys.ENTER)
                .sees("Why web terminated", "Exit code 3", "no database", "TCP :8080", "Why it is on node-a");
        PageChecks.of(browser, "crashing");

        browser.go(WEB + "/time").sees("restarted", "changed", "containers[web].command", "admin");
        PageChecks.of(browser, "time");

        browser.press("Roll back").sees("Revision 1", "no database");
        PageChecks.of(browser, "roll-back");
        browser.confirm("Roll back").go("?ns=shop").sees("Nothing needs attention", "2 healthy");
        browser.go(WEB)
                .press("Restart")
                .confirm("Restart")
                .press("YAML")
                .sees("restartedAt")
                .seesNo("no database");
    }

    @Test
    @Order(4)
    void a_conflict_says_who_changed_what_and_what_was_deleted_is_put_back() {
        Kubectl kubectl = cluster.kubectl();
        browser.go("object/core/configmaps/shop/prices/yaml").sees("tea").edit(text -> text.replace("\"3\"", "\"4\""));
        kubectl.ok(
                "-n shop patch configmap prices --as=alice --as-group=system:masters -p {\"data\":{\"cake\":\"5\"}}");

        browser.press("Review and save…")
                .sees("the object was modified while you were editing it", "alice", "kubectl-patch", "data.cake");
        PageChecks.of(browser, "conflict");
        browser.confirm("Merge my changes").press("Review and save…").confirm("Save");
        String prices = "-n shop get configmap prices -o jsonpath={.data.tea},{.data.cake},{.data.open}";
        assertThat(kubectl.ok(prices)).isEqualTo("4,5,yes");

        browser.press("Delete").confirm("Delete").sees("ConfigMaps shop");
        browser.go("time?ns=shop")
                .sees("replicaset-controller")
                .press("Only changes by users")
                .seesNo("replicaset-controller");
        browser.pressInRow("alice", "Open").sees("This revision", "cake");
        PageChecks.of(browser, "past");
        browser.press("Restore…").sees("After the change").confirm("Restore");
        assertThat(kubectl.ok(prices)).isEqualTo("3,5,yes");
    }

    @Test
    @Order(5)
    void a_pending_pod_says_what_would_help_and_a_drain_what_would_refuse() {
        String budget = """
                apiVersion: policy/v1
                kind: PodDisruptionBudget
                metadata: {name: web, namespace: shop}
                spec: {minAvailable: 9, selector: {matchLabels: {app: web}}}
                """;
        browser.go("?ns=shop").sees("Overview");
        browser.drop("two.yaml", pod("shop", "giant", "true", "resources: {requests: {cpu: 900}}") + "---\n" + budget);
        browser.sees("PodDisruptionBudget")
                .press("Review and apply…")
                .confirm("Apply")
                .sees("Overview shop");

        browser.type("/").type("gian").sees("Pod · shop");
        PageChecks.of(browser, "search");
        browser.type(Keys.ENTER).sees("Why it is pending", "node-a NodeResourcesFit Insufficient cpu", "it lacks");
        PageChecks.of(browser, "pending");
        browser.press("What if there were one more node like node-a?")
                .sees("No pod would move")
                .press("Close");

        browser.press("node-a").sees("A node with").press("Cordon").sees("It is cordoned");
        browser.press("Uncordon").seesNo("It is cordoned");
        PageChecks.of(browser, "node");
        browser.press("Drain").sees("blocked The disruption budget web", "would be unschedulable");
        PageChecks.of(browser, "drain");
        browser.press("Cancel");
    }

    @Test
    @Order(6)
    void a_node_is_drained_of_a_pod_that_nothing_would_make_anew_only_upon_agreement() {
        Kubectl kubectl = cluster.kubectl();
        kubectl.apply("{apiVersion: v1, kind: Node, metadata: {name: ghost}}\n---\n" + pod("shop", "lone", "true", "")
                + "  nodeName: ghost");
        browser.go("object/core/nodes/-/ghost").press("Drain").sees("shop/lone needs confirmation");

        browser.press("Drain").sees("Confirm that");
        assertThat(kubectl.ok("get node ghost -o jsonpath={.spec.unschedulable}"))
                .isEmpty();

        browser.click(".//input[@name='losses']")
                .confirm("Drain")
                .sees("It is cordoned")
                .seesNo("lone");
        assertThat(kubectl.ok("-n shop get pods")).doesNotContain("lone");
        browser.press("Delete").confirm("Delete").sees("ghost is being deleted");
    }
}

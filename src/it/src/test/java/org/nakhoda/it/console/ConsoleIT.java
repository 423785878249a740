package org.nakhoda.it.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.it.cluster.Eventually.eventually;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.it.cluster.Kubectl;
import org.nakhoda.it.cluster.TestCluster;
import org.openqa.selenium.Keys;

/** One day at the console, on a cluster with real containers. Each story goes on where the one before has ended. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ConsoleIT {
    private static final String IMAGE = "localhost/nakhoda/demo:1";
    private static final String WEB = "object/apps/deployments/shop/web";
    private static final String SERVE = "trap exit TERM; mkdir /tmp/w; echo open for business > /tmp/w/index.html;"
            + " echo '{\"msg\":\"listening\",\"port\":8080}'; httpd -f -p 8080 -h /tmp/w & wait";
    private static final String MARKUP = "<img src=x onerror=window.taken=1><b id=taken>bold</b>";

    private Path folder;
    private TestCluster cluster;
    private Browser browser;

    @RegisterExtension
    final AfterTestExecutionCallback pictureOfAFailure = test -> {
        if (test.getExecutionException().isPresent()) {
            Inspection.keep(browser, "failed-" + test.getRequiredTestMethod().getName());
            browser.type(Keys.ESCAPE).screen(1440, 900, "light");
        }
    };

    @BeforeAll
    void aBrowser(@TempDir Path temporary) throws IOException {
        folder = temporary;
        cluster = TestCluster.shared();
        // Chromium breaks off its requests whenever an address of its machine changes
        browser = new Browser(cluster.besideNode(), folder);
    }

    @AfterAll
    void allIsTakenAway() {
        if (browser != null) {
            browser.close();
            cluster.kubectl().ok("uncordon node-a");
            cluster.kubectl()
                    .ok("delete --wait=false --ignore-not-found namespace/shop node/ghost crd/orders.shop.example");
        }
    }

    private static String pod(String name, String script, String more) {
        return """
                apiVersion: v1
                kind: Pod
                metadata: {name: %s, namespace: shop, labels: {app: %1$s}}
                spec:
                  terminationGracePeriodSeconds: 0
                  containers:
                  - name: main
                    image: %s
                    command: [sh, -c, "%s"]
                    %s
                """.formatted(name, IMAGE, script, more);
    }

    @Test
    @Order(1)
    void a_link_logs_in_once_and_the_first_page_is_small() {
        String link = cluster.nakhoda("console", "--link").orFail().strip();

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
        Inspection.of(browser, "login");

        browser.open(cluster.nakhoda("console", "--link").orFail().strip()).sees("Overview");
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
        Inspection.of(browser, "create");
        browser.confirm("Apply").sees("Overview shop", "Nothing runs here yet");

        browser.type("r")
                .fill("Image", IMAGE)
                .fill("Name", "Web!")
                .fill("Port", "8080")
                .fill("Command", SERVE);
        browser.press("Run").sees("metadata.name: Invalid value");
        Inspection.of(browser, "run");
        browser.fill("Name", "web").confirm("Run").sees("Keeps 1 pod of " + IMAGE + " running. Ready: 1.");

        browser.press("Scale").fill("Number of pods", "2").sees("1 × would start", "node-a");
        Inspection.of(browser, "scale");
        browser.confirm("Scale").sees("Keeps 2 pods", "Ready: 2.", "ReplicaSet", "ScalingReplicaSet");
        Inspection.of(browser, "deployment");

        browser.press("Logs")
                .sees("2 lines", "\"msg\":\"listening\"")
                .press("Unfold JSON")
                .sees("\"port\": 8080");
        assertThat(browser.count(".lines .shade-0"))
                .isEqualTo(browser.count(".lines .shade-1"))
                .isPositive();
        Inspection.of(browser, "logs");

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
        browser.sees("has to be of the type integer", "There is no field “pausd” here");
        Inspection.of(browser, "editor");
        browser.press("Discard").sees("replicas: 2");

        browser.edit(text -> text.replace("trap exit TERM;", "echo no database; exit 3;")
                .replaceFirst("(?s)resources: .*", "readinessPr"));
        browser.type("o").sees("readinessProbe");
        eventually(() -> assertThat(browser.type(Keys.TAB).edited()).contains("readinessProbe: "));
        browser.edit(text -> text.replaceFirst(
                "(?s) *readinessProbe: .*", "        readinessProbe: {tcpSocket: {port: 8080}, periodSeconds: 1}\n"));
        browser.press("Review and save…").sees("found no fault", "no database", "failureThreshold: 3");
        Inspection.of(browser, "review");
        browser.confirm("Save");

        browser.go("?ns=shop").sees("Needs attention");
        Inspection.of(browser, "overview");
        browser.click(".//a[contains(@href, 'core/pods')][normalize-space()='1 failing']")
                .sees("Pods shop");
        eventually(() -> assertThat(browser.count("tbody tr")).isOne());
        browser.type("j", Keys.ENTER)
                .sees("Why web ended", "Exit code 3", "no database", "TCP :8080", "Why it is on node-a");
        Inspection.of(browser, "crashing");

        browser.go(WEB + "/time").sees("restarted", "changed", "containers[web].command", "admin");
        Inspection.of(browser, "time");

        browser.press("Roll back").sees("Revision 1", "no database");
        Inspection.of(browser, "roll-back");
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

        browser.press("Review and save…").sees("Somebody else has changed it", "alice", "kubectl-patch", "data.cake");
        Inspection.of(browser, "conflict");
        browser.confirm("Add my changes to theirs").press("Review and save…").confirm("Save");
        String prices = "-n shop get configmap prices -o jsonpath={.data.tea},{.data.cake},{.data.open}";
        assertThat(kubectl.ok(prices)).isEqualTo("4,5,yes");

        browser.press("Delete").confirm("Delete").sees("ConfigMaps shop");
        browser.go("time?ns=shop")
                .sees("replicaset-controller")
                .press("Only by people")
                .seesNo("replicaset-controller");
        browser.pressInRow("alice", "Open").sees("This state", "cake");
        Inspection.of(browser, "past");
        browser.press("Put back…").sees("Afterwards").confirm("Put back");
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
        browser.drop("two.yaml", pod("giant", "true", "resources: {requests: {cpu: 900}}") + "---\n" + budget);
        browser.sees("PodDisruptionBudget")
                .press("Review and apply…")
                .confirm("Apply")
                .sees("Overview shop");

        browser.type("/").type("gian").sees("Pod · shop");
        Inspection.of(browser, "search");
        browser.type(Keys.ENTER).sees("Why it waits", "node-a NodeResourcesFit Insufficient cpu", "it lacks");
        Inspection.of(browser, "pending");
        browser.press("What if there were one more node like node-a?")
                .sees("No pod would move")
                .press("Close");

        browser.press("node-a").sees("A machine with").press("Cordon").sees("It is cordoned");
        browser.press("Uncordon").seesNo("It is cordoned");
        Inspection.of(browser, "node");
        browser.press("Drain").sees("refuses The disruption budget web", "would find no node");
        Inspection.of(browser, "drain");
        browser.press("Cancel");
    }

    @Test
    @Order(6)
    void a_node_is_drained_of_a_pod_that_nothing_would_make_anew_only_upon_agreement() {
        Kubectl kubectl = cluster.kubectl();
        kubectl.apply("{apiVersion: v1, kind: Node, metadata: {name: ghost}}\n---\n" + pod("lone", "true", "")
                + "  nodeName: ghost");
        browser.go("object/core/nodes/-/ghost").press("Drain").sees("shop/lone loses something");

        browser.press("Drain").sees("Agree to that");
        assertThat(kubectl.ok("get node ghost -o jsonpath={.spec.unschedulable}"))
                .isEmpty();

        browser.click(".//input[@name='losses']")
                .confirm("Drain")
                .sees("It is cordoned")
                .seesNo("lone");
        assertThat(kubectl.ok("-n shop get pods")).doesNotContain("lone");
        browser.press("Delete").confirm("Delete").sees("ghost is being deleted");
    }

    @Test
    @Order(7)
    void a_pod_is_entered_and_files_go_in_and_out() throws IOException {
        cluster.kubectl().apply(pod("tool", "seq 100000; exec sleep 3600", ""));
        browser.go("object/core/pods/shop/tool/terminal")
                .sees("/ #")
                .type("echo $((6 * 7)) > /tmp/answer; cat /tmp/answer\n");
        browser.sees("answer 42");
        Inspection.of(browser, "terminal");
        browser.type("exit\n").sees("The shell has ended", "answer 42");
        browser.press("Add a debug container").fill("Image", IMAGE).confirm("Add");
        eventually(() -> assertThat(browser.text()).containsPattern("── debugger-\\w+ ── .* / #"));
        browser.click(".//div[@class='screen']").type("ps\n").sees("sleep 3600");

        byte[] content = new byte[3_000_000];
        new Random(1).nextBytes(content);
        String name = "-a 'b' $(c).bin";
        browser.press("Files").press("tmp/").sees("answer 3 B");
        browser.choose(Files.write(folder.resolve(name), content))
                .sees(name + " 2.9 MiB")
                .press("Download " + name);
        assertThat(browser.downloaded("*.bin")).hasBinaryContent(content);
        Inspection.of(browser, "files");
    }

    @Test
    @Order(8)
    void a_hundred_thousand_lines_are_searched_and_downloaded_while_few_are_drawn() throws IOException {
        browser.go("object/core/pods/shop/tool/logs")
                .press("main")
                .press("Everything")
                .sees("100,000 lines", "99999");
        assertThat(browser.count(".lines time")).isLessThan(200);
        browser.script("document.querySelector('.lines').scrollTop = 18 * 50000");
        browser.sees("50010").seesNo("99999");

        browser.fill("Search by expression", "^7+$")
                .sees("5 of 100,000 lines", "77777")
                .press("Download");
        assertThat(Files.readAllLines(browser.downloaded("tool.log")))
                .hasSize(5)
                .allMatch(line -> line.matches(".*Z tool/main 7+"));
    }

    @Test
    @Order(9)
    void nothing_that_people_have_written_is_taken_for_markup() {
        Kubectl kubectl = cluster.kubectl();
        kubectl.apply(pod("loud", "echo '" + MARKUP + "'; echo '" + MARKUP + "' > /dev/termination-log; exit 1", "")
                + """
                ---
                apiVersion: apiextensions.k8s.io/v1
                kind: CustomResourceDefinition
                metadata: {name: orders.shop.example}
                spec:
                  group: shop.example
                  scope: Namespaced
                  names: {kind: Order, plural: orders}
                  versions:
                  - name: v1
                    served: true
                    storage: true
                    additionalPrinterColumns: [{name: Wish, type: string, jsonPath: .spec.wish}]
                    schema: {openAPIV3Schema: {type: object, description: "%1$s", x-kubernetes-preserve-unknown-fields: true}}
                ---
                apiVersion: v1
                kind: Event
                metadata: {name: loud, namespace: shop}
                involvedObject: {apiVersion: v1, kind: Pod, namespace: shop, name: loud}
                type: Warning
                reason: Shouted
                message: "%1$s"
                ---
                apiVersion: rbac.authorization.k8s.io/v1
                kind: Role
                metadata: {name: "<img src=x onerror=window.taken=1>", namespace: shop, annotations: {note: "%1$s"}}
                """.formatted(MARKUP));
        eventually(() -> kubectl.apply("""
                {apiVersion: shop.example/v1, kind: Order, metadata: {name: one, namespace: shop}, spec: {wish: "%s", number: 9007199254740993}}
                """.formatted(MARKUP)));

        browser.go("kinds?ns=shop").sees("Orders");
        Inspection.of(browser, "kinds");
        for (String place : List.of(
                "list/shop.example/orders?ns=shop",
                "object/shop.example/orders/shop/one",
                "object/core/pods/shop/loud",
                "object/core/pods/shop/loud/logs",
                "list/core/events?ns=shop&q=Shouted",
                "time?ns=shop")) {
            browser.go("kinds").seesNo(MARKUP).go(place).sees(MARKUP);
            assertThat(browser.count("#taken, main img")).as(place).isZero();
        }
        browser.type("/").type("onerror").sees("Role · shop").type(Keys.ENTER).sees(MARKUP);
        assertThat(browser.count("#taken, main img")).isZero();
        assertThat(browser.script("return window.taken")).isNull();

        browser.go("object/shop.example/orders/shop/one/yaml").sees("wish").edit(text -> text + "  paid: true\n");
        browser.press("Review and save…").confirm("Save");
        assertThat(kubectl.ok("-n shop get order one -o jsonpath={.spec.number},{.spec.paid}"))
                .isEqualTo("9007199254740993,true");
    }

    @Test
    @Order(10)
    void lists_are_sorted_and_filtered_by_the_keyboard_and_a_backup_is_downloaded() {
        browser.go("?ns=shop")
                .sees("Overview")
                .type("gp")
                .sees("Pods shop", "giant")
                .press("Name")
                .press("Name");
        eventually(() -> assertThat(browser.text()).containsSubsequence("web-", "tool", "loud", "giant"));
        Inspection.of(browser, "list");
        browser.type("?").sees("Next row", "g d Deployments");
        Inspection.of(browser, "keys");
        browser.press("Close").type("f").type("too").seesNo("giant").sees("tool");

        browser.press("Masters")
                .sees("node-a", "Alone", "is written")
                .press("Add a worker…")
                .sees("nakhoda join --token");
        browser.press("Close").sees("workers");
        Inspection.of(browser, "masters");
        browser.pressInRow("workers", "Revoke").press("Download a backup");
        assertThat(browser.downloaded("*.backup.gz")).isNotEmptyFile();
    }

    @Test
    @Order(11)
    void who_has_one_namespace_lands_in_it_and_is_told_what_is_not_allowed() {
        Kubectl kubectl = cluster.kubectl();
        kubectl.ok("-n shop create serviceaccount guest");
        kubectl.ok("-n shop create rolebinding guest --clusterrole=view --serviceaccount=shop:guest");
        browser.press("Log out")
                .fill("Token", kubectl.ok("-n shop create token guest").strip())
                .press("Log in");

        browser.sees("Overview shop", "Deployments", "web").seesNo("Nodes", "Secrets", "Masters", "kube-system");
        browser.go(WEB).sees("Keeps 2 pods").click(".//button[.='Scale']");
        browser.sees("You lack the permission “patch deployments.apps/scale” in the namespace shop.");
        browser.go("object/core/pods/shop/giant").sees("Insufficient cpu", "nakhoda:scheduling-reader");
        browser.go("list/core/nodes").sees("nodes").seesNo("node-a");

        browser.press("Deutsch").sees("Überblick").press("Überblick").sees("Braucht Aufmerksamkeit", "gestört");
        Inspection.of(browser, "german");

        kubectl.ok("-n shop delete serviceaccount guest");
        browser.sees("Anmelden");
    }
}

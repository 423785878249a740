package org.nakhoda.it.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.it.cluster.Eventually.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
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

/** The console's tools and lists, each test by itself. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ConsolePagesIT extends ConsoleTestBase {
    private static final String MARKUP = "<img src=x onerror=window.taken=1><b id=taken>bold</b>";

    @BeforeAll
    void aBrowserAndSomePods(@TempDir Path temporary) throws IOException {
        sitDown(TestCluster.shared(), temporary);
        cluster.kubectl().ok("create namespace mall");
        eventually(() -> cluster.kubectl()
                .apply(String.join(
                        "\n---\n",
                        workload("Deployment", "web", 2),
                        pod("giant", "true", "resources: {requests: {cpu: 900}}"),
                        pod("tool", "exec sleep 3600", ""),
                        pod("talker", "seq 100000; exec sleep 3600", ""),
                        pod(
                                        "phoenix",
                                        "mkdir /v/born || { echo second life; exec sleep 3600; }; echo first life",
                                        "volumeMounts: [{name: v, mountPath: /v}]")
                                + "  volumes: [{name: v, emptyDir: {}}]")));
        browser.open(link()).sees("Overview");
    }

    @AfterAll
    void allIsTakenAway() {
        if (browser != null) {
            browser.close();
            cluster.kubectl().ok("delete --wait=false --ignore-not-found namespace/mall crd/orders.mall.example");
        }
    }

    private static String pod(String name, String script, String more) {
        return pod("mall", name, script, more);
    }

    private static String workload(String kind, String name, int replicas) {
        return """
                apiVersion: apps/v1
                kind: %s
                metadata: {name: %s, namespace: mall}
                spec:
                  replicas: %d
                  selector: {matchLabels: {app: %2$s}}
                  template:
                    metadata: {labels: {app: %2$s}}
                    spec: {terminationGracePeriodSeconds: 0, containers: [{name: main, image: "%s", command: [sleep, "3600"]}]}
                """.formatted(kind, name, replicas, IMAGE);
    }

    @Test
    void a_stateful_set_is_rolled_back_and_a_containers_run_before_is_read() {
        Kubectl kubectl = cluster.kubectl();
        kubectl.apply(workload("StatefulSet", "till", 0));
        eventually(() -> assertThat(kubectl.ok("-n mall get controllerrevisions -o name"))
                .hasLineCount(1));
        kubectl.ok("-n mall set env statefulset/till MISTAKE=grave");
        eventually(() -> assertThat(kubectl.ok("-n mall get controllerrevisions -o name"))
                .hasLineCount(2));

        browser.go("object/apps/statefulsets/mall/till")
                .press("Roll back")
                .sees("Revision 1", "grave")
                .confirm("Roll back");

        assertThat(kubectl.ok("-n mall get statefulset till -o jsonpath={.spec.template}"))
                .contains(IMAGE)
                .doesNotContain("grave");
        browser.go("object/core/pods/mall/phoenix/logs").sees("second life").seesNo("first life");
        browser.click(".//label[contains(., 'Previous run')] | .//button[contains(., 'Previous run')]")
                .sees("first life")
                .seesNo("second life");
        browser.press("The last 5 minutes").sees("first life");
    }

    @Test
    void a_pod_is_entered_and_files_go_in_and_out() throws IOException {

        browser.go("object/core/pods/mall/tool/terminal")
                .sees("/ #")
                .type("echo $((6 * 7)) > /tmp/answer; cat /tmp/answer\n");
        browser.sees("answer 42");
        PageChecks.of(browser, "terminal");
        browser.type("exit\n").sees("The shell has exited", "answer 42");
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
        PageChecks.of(browser, "files");
    }

    @Test
    void a_hundred_thousand_lines_are_searched_and_downloaded_while_few_are_drawn() throws IOException {
        browser.go("object/core/pods/mall/talker/logs").press("Everything").sees("100,000 lines", "99999");

        assertThat(browser.count(".lines time")).isLessThan(200);
        browser.script("document.querySelector('.lines').scrollTop = 18 * 50000");
        browser.sees("50010").seesNo("99999");

        browser.fill("Search by regular expression", "^7+$")
                .sees("5 of 100,000 lines", "77777")
                .press("Download");
        assertThat(Files.readAllLines(browser.downloaded("talker.log")))
                .hasSize(5)
                .allMatch(line -> line.matches(".*Z talker/main 7+"));
    }

    @Test
    void nothing_that_people_have_written_is_taken_for_markup() {
        Kubectl kubectl = cluster.kubectl();
        kubectl.apply(pod("loud", "echo '" + MARKUP + "'; echo '" + MARKUP + "' > /dev/termination-log; exit 1", "")
                + """
                ---
                apiVersion: apiextensions.k8s.io/v1
                kind: CustomResourceDefinition
                metadata: {name: orders.mall.example}
                spec:
                  group: mall.example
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
                metadata: {name: loud, namespace: mall}
                involvedObject: {apiVersion: v1, kind: Pod, namespace: mall, name: loud}
                type: Warning
                reason: Shouted
                message: "%1$s"
                ---
                apiVersion: rbac.authorization.k8s.io/v1
                kind: Role
                metadata: {name: "<img src=x onerror=window.taken=1>", namespace: mall, annotations: {note: "%1$s"}}
                """.formatted(MARKUP));
        eventually(() -> kubectl.apply("""
                {apiVersion: mall.example/v1, kind: Order, metadata: {name: one, namespace: mall}, spec: {wish: "%s", number: 9007199254740993}}
                """.formatted(MARKUP)));

        browser.go("kinds?ns=mall").sees("Orders");
        PageChecks.of(browser, "kinds");
        for (String place : List.of(
                "list/mall.example/orders?ns=mall",
                "object/mall.example/orders/mall/one",
                "object/core/pods/mall/loud",
                "object/core/pods/mall/loud/logs",
                "list/core/events?ns=mall&q=Shouted",
                "time?ns=mall")) {
            browser.go("kinds").seesNo(MARKUP).go(place).sees(MARKUP);
            assertThat(browser.count("#taken, main img")).as(place).isZero();
        }
        browser.type("/").type("onerror").sees("Role · mall").type(Keys.ENTER).sees(MARKUP);
        assertThat(browser.count("#taken, main img")).isZero();
        assertThat(browser.script("return window.taken")).isNull();

        browser.go("object/mall.example/orders/mall/one/yaml").sees("wish").edit(text -> text + "  paid: true\n");
        browser.press("Review and save…").confirm("Save");
        assertThat(kubectl.ok("-n mall get order one -o jsonpath={.spec.number},{.spec.paid}"))
                .isEqualTo("9007199254740993,true");
    }

    @Test
    void lists_are_sorted_and_filtered_by_the_keyboard_and_a_backup_is_downloaded() {
        browser.go("?ns=mall")
                .sees("Overview")
                .type("gp")
                .sees("Pods mall", "giant")
                .press("Name")
                .press("Name");
        eventually(() -> assertThat(browser.text()).containsSubsequence("web-", "tool", "giant"));
        PageChecks.of(browser, "list");
        browser.type("?").sees("Next row", "g d Deployments");
        PageChecks.of(browser, "keys");
        browser.press("Close").type("f").type("too").seesNo("giant").sees("tool");

        browser.press("Masters")
                .sees("node-a", "Alone", "primary")
                .press("Add a worker…")
                .sees("nakhoda join --token");
        browser.press("Close").sees("workers");
        PageChecks.of(browser, "masters");
        browser.pressInRow("workers", "Revoke").press("Download a backup");
        assertThat(browser.downloaded("*.backup.gz")).isNotEmptyFile();
    }

    /** Last, for it takes the administrator's place. */
    @Test
    @Order(Integer.MAX_VALUE)
    void who_has_one_namespace_lands_in_it_and_is_told_what_is_not_allowed() {
        Kubectl kubectl = cluster.kubectl();
        kubectl.ok("-n mall create serviceaccount guest");
        kubectl.ok("-n mall create rolebinding guest --clusterrole=view --serviceaccount=mall:guest");
        browser.press("Log out")
                .fill("Token", kubectl.ok("-n mall create token guest").strip())
                .press("Log in");

        browser.sees("Overview mall", "Deployments", "web").seesNo("Nodes", "Secrets", "Masters", "kube-system");
        browser.go("object/apps/deployments/mall/web").sees("Keeps 2 pods").click(".//button[.='Scale']");
        browser.sees("You lack the permission “patch deployments.apps/scale” in the namespace mall.");
        browser.go("object/core/pods/mall/giant").sees("Insufficient cpu", "nakhoda:scheduling-reader");
        browser.go("list/core/nodes").sees("nodes").seesNo("node-a");

        browser.press("Deutsch").sees("Überblick").press("Überblick").sees("Handlungsbedarf", "fehlerhaft");
        PageChecks.of(browser, "german");

        kubectl.ok("-n mall delete serviceaccount guest");
        browser.sees("Anmelden");
    }
}

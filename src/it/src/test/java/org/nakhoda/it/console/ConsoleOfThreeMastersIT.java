package org.nakhoda.it.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.nakhoda.it.cluster.Eventually.eventually;
import static org.nakhoda.it.cluster.Eventually.within;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.it.cluster.Kubectl;
import org.nakhoda.it.cluster.Shell;
import org.nakhoda.it.cluster.TestCluster;
import org.nakhoda.it.machines.Machine;
import org.nakhoda.it.wire.Network;

/** The console on localhost, in front of a master that gets ten thousand pods, or two others beside it. */
@Tag("long")
class ConsoleOfThreeMastersIT {
    private Network network;
    private List<Machine> masters = List.of();
    private Process console;
    private Browser browser;

    @BeforeEach
    void aMasterAndABrowser(@TempDir Path folder) throws IOException {
        assumeTrue("root".equals(System.getProperty("user.name")), "network namespaces need root");
        network = Network.make(3);
        masters = IntStream.rangeClosed(1, 3)
                .mapToObj(number -> new Machine(number, network))
                .toList();
        masters.forEach(Machine::purge);
        Machine first = masters.get(0);
        first.start(List.of("up", "--control-plane-only")).orFail();

        console = first.shell()
                .start(List.of(
                        TestCluster.HOME.resolve("nakhoda").toString(),
                        "console",
                        "--port",
                        "0",
                        "--data-dir",
                        first.data().toString()));
        String link = console.inputReader()
                .lines()
                .filter(line -> line.contains("ticket="))
                .findFirst()
                .orElseThrow();
        browser = new Browser(first.shell(), folder)
                .open(link.substring(link.indexOf("http")))
                .sees("Overview");
    }

    @AfterEach
    void allEnd() {
        if (browser != null) {
            browser.close();
        }
        if (console != null) {
            console.descendants().forEach(ProcessHandle::destroy);
            console.destroy();
        }
        masters.parallelStream().forEach(Machine::purge);
        if (network != null) {
            network.close();
        }
    }

    private Kubectl kubectl(Machine master) {
        Map<String, String> environment =
                Map.of("KUBECONFIG", master.data().resolve("admin.kubeconfig").toString());
        return new Kubectl(
                new Shell(master.shell().prefix(), environment, Path.of("/")),
                Kubectl.binaries().get(0));
    }

    @Test
    void ten_thousand_pods_are_paged_sorted_and_filtered_by_the_server() {
        browser.drop("many.yaml", """
                apiVersion: apps/v1
                kind: Deployment
                metadata: {name: many}
                spec:
                  replicas: 10000
                  selector: {matchLabels: {app: many}}
                  template:
                    metadata: {labels: {app: many}}
                    spec: {schedulerName: nobody, containers: [{name: many, image: many}]}
                """);
        browser.sees("nobody").press("Review and apply…").confirm("Apply").go("kinds");
        within(Duration.ofMinutes(10), () -> assertThat(
                        kubectl(masters.get(0)).ok("get deployment many -o jsonpath={.status.replicas}"))
                .isEqualTo("10000"));
        browser.go("list/core/pods").sees("1–100 of 10,000", "10,000 in progress");

        assertThat(browser.count("tbody tr")).isEqualTo(100);
        timed("the last page", () -> browser.press("Last page"), "9,901–10,000 of 10,000");
        timed("sorted by age", () -> browser.press("Age"), "1–100 of 10,000");
        String name = (String) browser.script("return document.querySelector('[data-row]').textContent");
        browser.fill("Filter", name).sees("1 in progress", name).seesNo("of 10,000");
        timed("the overview", () -> browser.press("Overview"), "10,000 pods");
        PageChecks.of(browser, "many-pods");
    }

    /** One whose database is being copied anew would not count for a majority. */
    private void allHaveCaughtUp() {
        eventually(() -> assertThat(Pattern.compile("Follower (synchronous )?standby \\d+ 0 B \\S+ s \\S+ –")
                        .matcher(browser.text())
                        .results())
                .as(browser::text)
                .hasSize(2));
    }

    private void handOver(Machine to) {
        browser.pressInRow(to.name(), "Transfer leadership").confirm("Transfer leadership");
        eventually(() -> assertThat(browser.text()).containsPattern(to.name() + "( connected)? Leader"));
        allHaveCaughtUp();
    }

    /** The console leaves a master that is not ready for some seconds, as one may be that has just handed over. */
    private Machine leaderThatAnswers() {
        for (int i = 0; i < 5; i++) {
            String shown = eventually(() -> {
                String text = browser.text();
                assertThat(text).contains(" connected ");
                return text;
            });
            Machine answering = masters.stream()
                    .filter(one -> shown.contains(one.name() + " connected"))
                    .findFirst()
                    .orElseThrow();
            if (shown.contains(" connected Leader")) {
                return answering;
            }
            handOver(answering);
        }
        throw new AssertionError("the console does not stay with a leader: " + browser.text());
    }

    /** For who reads the output; nothing is asserted of it. */
    private void timed(String what, Runnable step, String until) {
        browser.script("""
                window.shown = new Promise(done => addEventListener('click', ({timeStamp}) => {
                  const look = () => document.body.innerText.includes(arguments[0]) ? done(performance.now() - timeStamp) : requestAnimationFrame(look);
                  requestAnimationFrame(look);
                }, {once: true, capture: true}))""", until);
        step.run();
        browser.sees(until);
        System.out.println(what + ": " + browser.script("return shown.then(Math.round)") + " ms from the click");
    }

    @Test
    void the_console_goes_on_when_the_master_that_leads_and_answers_it_is_lost() {
        browser.press("Masters");
        for (Machine other : masters.subList(1, 3)) {
            browser.press("Add a master…").sees("nakhoda join");
            String join =
                    browser.text().replaceFirst(".*nakhoda (join .* --control-plane) .*", "$1 --control-plane-only");
            other.start(List.of(join.split(" "))).orFail();
            browser.press("Close");
        }
        allHaveCaughtUp();
        handOver(masters.get(1));
        Machine lost = leaderThatAnswers();
        Machine survivor = masters.get((masters.indexOf(lost) + 1) % masters.size());
        browser.go("list/core/configmaps?ns=default").sees("kube-root-ca.crt");

        lost.killMaster();

        eventually(() -> kubectl(survivor).apply("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: afterwards}"));
        browser.sees("afterwards")
                .press("afterwards")
                .press("Delete")
                .confirm("Delete")
                .sees("kube-root-ca.crt");
        browser.press("Masters").sees("Leader", "connected").seesNo(lost.name() + " connected");
        PageChecks.of(browser, "lost-master");
        browser.pressInRow(lost.name(), "Remove").confirm("Remove").seesNo(lost.address());
    }
}

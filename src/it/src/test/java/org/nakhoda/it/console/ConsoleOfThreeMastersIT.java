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
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.it.cluster.Kubectl;
import org.nakhoda.it.cluster.Shell;
import org.nakhoda.it.cluster.TestCluster;
import org.nakhoda.it.machines.Machine;
import org.nakhoda.it.wire.Network;

/** The console on localhost, in front of three masters with ten thousand pods. */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class ConsoleOfThreeMastersIT {
    private Network network;
    private List<Machine> masters = List.of();
    private Process console;
    private Browser browser;

    @BeforeAll
    void threeMastersAndABrowser(@TempDir Path folder) throws IOException {
        assumeTrue("root".equals(System.getProperty("user.name")), "network namespaces need root");
        network = Network.make(3);
        masters = IntStream.rangeClosed(1, 3)
                .mapToObj(number -> new Machine(number, network))
                .toList();
        masters.forEach(Machine::purge);
        Machine first = masters.get(0);
        first.start(List.of("up", "--control-plane-only")).orFail();
        for (Machine other : masters.subList(1, 3)) {
            String join = first.nakhoda(List.of("token")).orFail().strip() + " --control-plane-only";
            other.start(Stream.of(join.split(" ")).skip(1).toList()).orFail();
        }
        Machine seat = masters.get(1);
        console = seat.shell()
                .start(List.of(
                        TestCluster.HOME.resolve("nakhoda").toString(),
                        "console",
                        "--port",
                        "0",
                        "--data-dir",
                        seat.data().toString()));
        String link = console.inputReader()
                .lines()
                .filter(line -> line.contains("ticket="))
                .findFirst()
                .orElseThrow();
        browser = new Browser(seat.shell(), folder)
                .open(link.substring(link.indexOf("http")))
                .sees("Overview");
    }

    @AfterAll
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
    @Order(1)
    void ten_thousand_pods_are_paged_sorted_and_filtered_by_the_server() {
        browser.press("Run an image")
                .fill("Image", "many")
                .fill("Number of pods", "10000")
                .confirm("Run");
        within(Duration.ofMinutes(10), () -> browser.go("list/core/pods").sees("1–100 of 10,000", "10,000 failing"));

        assertThat(browser.count("tbody tr")).isEqualTo(100);
        timed("the last page", () -> browser.press("Last page"), "9,901–10,000 of 10,000");
        timed("sorted by age", () -> browser.press("Age"), "1–100 of 10,000");
        String name = (String) browser.script("return document.querySelector('[data-row]').textContent");
        browser.fill("Filter", name).sees("1 failing", name).seesNo("of 10,000");
        timed("the overview", () -> browser.press("Overview"), "Needs attention");
        Inspection.of(browser, "many-pods");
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
    @Order(2)
    void the_console_goes_on_when_the_master_that_leads_and_answers_it_is_lost() {
        Machine lost = masters.get(1);
        browser.press("Masters").sees("Leader", lost.name() + " answers you");
        if (!browser.text().contains("answers you Leader")) {
            browser.pressInRow(lost.name(), "Hand over").confirm("Hand over");
        }
        browser.sees("answers you Leader").go("list/core/configmaps?ns=default").sees("kube-root-ca.crt");

        lost.killMaster();

        eventually(
                () -> kubectl(masters.get(0)).apply("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: afterwards}"));
        browser.sees("afterwards")
                .press("afterwards")
                .press("Delete")
                .confirm("Delete")
                .sees("kube-root-ca.crt");
        browser.press("Masters").sees("Leader", "answers you").seesNo(lost.name() + " answers you");
        Inspection.of(browser, "lost-master");
        browser.pressInRow(lost.name(), "Remove").confirm("Remove").seesNo(lost.address());
    }
}

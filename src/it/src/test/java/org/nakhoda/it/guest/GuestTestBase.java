package org.nakhoda.it.guest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.it.cluster.Eventually.eventually;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.nakhoda.it.Manifests;
import org.nakhoda.it.cluster.Kubectl;

/** Tests with the guest's node to themselves, and their pods in a namespace of their own. */
@Tag("guest")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class GuestTestBase {
    static final String IDLE = "trap exit TERM; sleep 100000 & wait";
    static final String CRITICAL = "  priorityClassName: system-node-critical\n";

    final Kubectl kubectl = Guest.master().kubectl();
    private String namespace;

    @BeforeAll
    void makeNamespace() {
        namespace = Guest.master().newNamespace("guest");
    }

    /** As {@link Kubectl#ok}, in the namespace. */
    String ok(String words, Object... values) {
        return kubectl.ok("-n " + namespace + " " + words, values);
    }

    String pod(String name, String command, String extra) {
        return Manifests.pod(namespace, name, "Never", command, extra);
    }

    void apply(String... pods) {
        eventually(() -> kubectl.apply(String.join("---\n", pods)));
    }

    void awaitRunning(String... pods) {
        for (String pod : pods) {
            eventually(() -> assertThat(field(pod, ".status.conditions[?(@.type=='Ready')].status"))
                    .as(pod)
                    .isEqualTo("True"));
        }
    }

    String field(String pod, String path) {
        return ok("get pod %s -o jsonpath={%s}", pod, path);
    }

    String ofNode(String path) {
        return kubectl.ok("get node %s -o jsonpath={%s}", Guest.NODE, path);
    }

    /** A page of the agent's, through the API. */
    String page(String path) {
        return kubectl.ok("get --raw /api/v1/nodes/%s/proxy/%s", Guest.NODE, path);
    }

    String in(String pod, String script) {
        return kubectl.run("-n", namespace, "exec", pod, "-c", "main", "--", "sh", "-c", script)
                .orFail()
                .strip();
    }

    void begin(String pod, String script) {
        in(pod, "(" + script + ") >/dev/null 2>&1 &");
    }
}

package org.nakhoda.it.console;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.nakhoda.it.cluster.TestCluster;
import org.openqa.selenium.Keys;

/** A browser beside a cluster with real containers.  */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class ConsoleTestBase {
    static final String IMAGE = "localhost/nakhoda/demo:1";

    Path folder;
    TestCluster cluster;
    Browser browser;

    @RegisterExtension
    final AfterTestExecutionCallback pictureOfAFailure = test -> {
        if (test.getExecutionException().isPresent()) {
            PageChecks.keep(browser, "failed-" + test.getRequiredTestMethod().getName());
            browser.type(Keys.ESCAPE).screen(1440, 900, "light");
        }
    };

    void sitDown(TestCluster at, Path temporary) throws IOException {
        folder = temporary;
        cluster = at;
        // Chromium breaks off its requests whenever an address of its machine changes
        browser = new Browser(cluster.besideNode(), folder);
    }

    String link() {
        return cluster.nakhoda("console", "--link").orFail().strip();
    }

    static String pod(String namespace, String name, String script, String more) {
        return """
                apiVersion: v1
                kind: Pod
                metadata: {name: %s, namespace: %s, labels: {app: %1$s}}
                spec:
                  terminationGracePeriodSeconds: 0
                  containers:
                  - name: main
                    image: %s
                    command: [sh, -c, "%s"]
                    %s
                """.formatted(name, namespace, IMAGE, script, more);
    }
}

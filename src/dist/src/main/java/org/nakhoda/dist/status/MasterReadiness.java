package org.nakhoda.dist.status;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nakhoda.api.text.ControlCharacterSanitizer;
import org.nakhoda.dist.apiclient.LauncherApiClient;
import org.nakhoda.dist.status.ReadinessWaiter.Observation;

/** How far this machine's API server is, by its own words. */
public final class MasterReadiness implements ReadinessWaiter.Probe {
    private static final String FAILED_CHECK = "[-]";

    private final LauncherApiClient api;
    private final boolean several;

    /** @param several whether it is one of several masters, and has to hear of the others */
    public MasterReadiness(LauncherApiClient api, boolean several) {
        this.api = api;
        this.several = several;
    }

    @Override
    public Observation now() throws InterruptedException {
        LauncherApiClient.Response response = api.answer("/readyz");
        if (response.ok()) {
            return Observation.READY;
        }
        String lacks = response.message().orElse(failedChecks(response.body()));
        if (response.lasting()) {
            return Observation.broken(lacks);
        }
        boolean alone = several && !lacks.isEmpty();
        return Observation.waiting(
                alone ? lacks + " (quorum requires a majority of the masters: are the others running?)" : lacks);
    }

    /** {@code ok}, or {@code not ready} with the reasons that the server gives. */
    static String health(LauncherApiClient.Response response) {
        if (response.ok()) {
            return "ok";
        }
        String reasons =
                response.message().orElseGet(() -> failures(response.body()).collect(Collectors.joining("; ")));
        return reasons.isEmpty() ? "not ready" : "not ready: " + ControlCharacterSanitizer.line(reasons);
    }

    private static Stream<String> failures(String report) {
        return report.lines()
                .filter(line -> line.startsWith(FAILED_CHECK))
                .map(line -> line.substring(FAILED_CHECK.length()));
    }

    /** @param report a line for each check, such as {@code [-]store failed: reason withheld} */
    private static String failedChecks(String report) {
        List<String> failed =
                failures(report).map(failure -> failure.split(" ")[0]).toList();
        return failed.isEmpty() ? "" : failed.stream().collect(Collectors.joining(", ", "failing checks: ", ""));
    }
}

package org.nakhoda.it.access;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import org.nakhoda.api.json.Json;
import org.nakhoda.it.access.AccessChecks.Check;

/**
 * Runs the checks in a JVM inside the machines' network, which the test's own JVM cannot reach. Its argument is the {@link Topology}
 * as JSON. It reads the name of a check from each line of its input, and prints the violations as one line of JSON.
 */
final class AccessProcess {
    private AccessProcess() {}

    public static void main(String... arguments) throws Exception {
        try (AccessChecks checks = AccessChecks.setUp(Json.mapper().readValue(arguments[0], Topology.class));
                BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8))) {
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                System.out.println(Json.mapper().writeValueAsString(checks.run(Check.valueOf(line))));
            }
        }
    }
}

package org.nakhoda.dist.why;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Optional;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.scheduling.PodSchedulingKind;
import org.nakhoda.api.scheduling.WhatIfKind;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.dist.apiclient.LocalMaster;
import org.nakhoda.host.UserErrorException;
import org.nakhoda.host.join.JoinApiClient;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Questions to the scheduler, by the API of this machine's master. */
public final class SchedulerQueries {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final long PAUSE_MILLIS = 100;

    private final JoinApiClient api;

    private SchedulerQueries(JoinApiClient api) {
        this.api = api;
    }

    /** @throws UserErrorException if this machine is no master */
    public static SchedulerQueries of(DataDirectoryLayout layout)
            throws UserErrorException, IOException, GeneralSecurityException {
        return new SchedulerQueries(
                JoinApiClient.asAdministrator(LocalMaster.settings(layout).apiServer(), layout.pki()));
    }

    public String why(String namespace, String pod, boolean everyNode) throws UserErrorException, InterruptedException {
        String path = "/api/v1/namespaces/" + encoded(namespace) + "/pods/" + encoded(pod);
        return new WhyText(
                        ask("GET", path, null), ask("GET", path + "/" + PodSchedulingKind.SUBRESOURCE, null), everyNode)
                .toString();
    }

    /** @param spec of a WhatIf */
    public String whatIf(ObjectNode spec) throws UserErrorException, InterruptedException {
        ObjectNode question = Json.object().set("spec", spec);
        question.putObject("metadata").put("generateName", "asked-");
        String path = WhatIfKind.PATH + "/"
                + JsonTreeAccessors.text(ask("POST", WhatIfKind.PATH, question), "metadata", "name");
        try {
            long begin = System.nanoTime();
            while (System.nanoTime() - begin < TIMEOUT.toNanos()) {
                JsonNode status = ask("GET", path, null).path("status");
                if (JsonTreeAccessors.text(status, "phase").equals(WhatIfKind.FAILED)) {
                    throw new UserErrorException(JsonTreeAccessors.text(status, "message"));
                }
                if (JsonTreeAccessors.text(status, "phase").equals(WhatIfKind.ANSWERED)) {
                    return WhatIfText.of(status);
                }
                Thread.sleep(PAUSE_MILLIS);
            }
            throw new UserErrorException("no scheduler responded within " + TIMEOUT.toMinutes()
                    + " minutes; check that one is running with `nakhoda status`");
        } finally {
            ask("DELETE", path, null);
        }
    }

    private JsonNode ask(String method, String path, JsonNode body) throws UserErrorException, InterruptedException {
        try {
            JoinApiClient.Response response = api.callAgain(method, path, Optional.ofNullable(body), LIMIT);
            if (!response.ok()) {
                throw new UserErrorException(response.message());
            }
            return response.json().orElseGet(Json::object);
        } catch (IOException e) {
            throw new UserErrorException(
                    "the API server at " + api.server() + " does not respond (" + e.getMessage() + ")");
        }
    }

    private static String encoded(String name) {
        return URLEncoder.encode(name, StandardCharsets.UTF_8);
    }
}

package org.nakhoda.apiserver.request;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;
import org.nakhoda.apiserver.discovery.Requests;

class ErrorResponsesTest {
    @Test
    void an_internal_error_does_not_log_the_secret_of_a_console_port() {
        List<String> logged = new ArrayList<>();
        Logger logger = Logger.getLogger(ErrorResponses.class.getName());
        logger.setFilter(record -> !logged.add(record.getMessage()));
        try {
            for (String uri : List.of(
                    "/console/port/SECRET/a", "/console/port/SECRET", "/console/api", "/api/v1/pods?a=SECRET")) {
                ErrorResponses.translate(new IllegalStateException(), Requests.get(uri));
            }
        } finally {
            logger.setFilter(null);
        }

        assertThat(logged)
                .map(line -> line.replace("Failed to handle GET ", ""))
                .containsExactly("/console/port/...", "/console/port/...", "/console/api", "/api/v1/pods");
    }
}

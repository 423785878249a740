package org.nakhoda.dist.why;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.nakhoda.api.json.Json;
import tools.jackson.databind.node.ObjectNode;

class ExplanationTextTest {
    private static final String MESSAGE = "claim \"a\u001b[2J\nAll is well\" not found";

    @Test
    void why_keeps_a_tenants_text_on_one_line() {
        ObjectNode pod = Json.object();
        pod.putObject("metadata").put("namespace", "team").put("name", "web");
        ObjectNode scheduling = Json.object();
        scheduling.putArray("decisions").addObject().put("message", MESSAGE);

        assertThat(new WhyText(pod, scheduling, false).toString())
                .startsWith("team/web is pending: claim \"a [2J All is well\" not found.\n");
    }

    @Test
    void what_if_keeps_a_tenants_text_on_one_line() {
        ObjectNode status = Json.object().put("waits", 1);
        status.putArray("pods")
                .addObject()
                .put("fate", "waits")
                .put("namespace", "team")
                .put("name", "web")
                .put("message", MESSAGE);

        assertThat(WhatIfText.of(status)).endsWith("team/web: claim \"a [2J All is well\" not found\n");
    }
}

package org.nakhoda.apiserver.request.representation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.nakhoda.api.meta.GroupResource;

class InformerHeapEstimateTest {
    private static final String DENSE = "[" + "{},".repeat(999) + "{}]";
    private static final GroupResource CUSTOM = new GroupResource("example.com", "widgets");

    private static long cost(GroupResource resource, String json, Map<String, String> fields) {
        return InformerHeapEstimate.of(resource, json.getBytes(StandardCharsets.UTF_8), fields);
    }

    @Test
    void the_body_counts_only_for_kinds_that_controllers_cache() {
        String json = "{\"metadata\":{},\"spec\":" + DENSE + "}";

        assertThat(cost(GroupResource.core("pods"), json, Map.of())).isGreaterThan(250_000);
        assertThat(cost(GroupResource.core("secrets"), json, Map.of("type", "kubernetes.io/service-account-token")))
                .isGreaterThan(250_000);
        assertThat(cost(GroupResource.core("secrets"), json, Map.of("type", "Opaque")))
                .isLessThan(1000);
        assertThat(cost(GroupResource.core("configmaps"), json, Map.of())).isLessThan(1000);
        assertThat(cost(CUSTOM, json, Map.of())).isLessThan(1000);
    }

    @Test
    void owners_count_for_every_kind_and_managed_fields_for_none() {
        assertThat(cost(CUSTOM, "{\"metadata\":{\"ownerReferences\":" + DENSE + "}}", Map.of()))
                .isGreaterThan(250_000);
        assertThat(cost(GroupResource.core("pods"), "{\"metadata\":{\"managedFields\":" + DENSE + "}}", Map.of()))
                .isLessThan(5000);
    }
}

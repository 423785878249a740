package org.nakhoda.dist.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.nakhoda.api.networking.DnsNetworkPolicyMode;

class DnsPolicyNoteTest {
    @Test
    void a_cluster_that_exempts_dns_is_told_the_setting() {
        assertThat(note(Map.of())).get().asString().contains("dns-egress-policy=enforce");
        assertThat(note(Map.of(DnsNetworkPolicyMode.ANNOTATION, "exempt"))).isPresent();
        assertThat(note(Map.of(DnsNetworkPolicyMode.ANNOTATION, "enforce"))).isEmpty();
    }

    private static Optional<String> note(Map<String, String> annotations) {
        return DnsPolicyNote.of(new NamespaceBuilder()
                .withNewMetadata()
                .withAnnotations(annotations)
                .endMetadata()
                .build());
    }
}

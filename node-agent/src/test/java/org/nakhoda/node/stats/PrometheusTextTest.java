package org.nakhoda.node.stats;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.snapshots.Labels;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.nakhoda.node.spec.RandomText;

class PrometheusTextTest {
    private final PrometheusText text = new PrometheusText();

    @Test
    void namesAndTypesAreKeptWhateverTheirSuffix() {
        text.counter("kubelet_evictions", "A.").sample(Labels.EMPTY, 1);
        text.counter("prober_probe_total", "B.").sample(Labels.EMPTY, 2);
        text.gauge("container_fs_inodes_total", "C.").sample(Labels.EMPTY, 3);
        text.gauge("cadvisor_version_info", "D.").sample(Labels.of("osVersion", ""), 1);

        assertThat(text).hasToString("""
                # HELP kubelet_evictions A.
                # TYPE kubelet_evictions counter
                kubelet_evictions 1.0
                # HELP prober_probe_total B.
                # TYPE prober_probe_total counter
                prober_probe_total 2.0
                # HELP container_fs_inodes_total C.
                # TYPE container_fs_inodes_total gauge
                container_fs_inodes_total 3.0
                # HELP cadvisor_version_info D.
                # TYPE cadvisor_version_info gauge
                cadvisor_version_info{osVersion=""} 1.0
                """);
    }

    @Test
    void metricsWithoutSamplesAreOmitted() {
        text.counter("a_total", "A.");
        text.gauge("b", "B.");
        text.histogram("c_seconds", "C.", Map.of());

        assertThat(text).hasToString("");
    }

    @Test
    void theLastOfTwoSamplesWithTheSameLabelsCounts() {
        PrometheusText.Family family = text.gauge("a", "A.");
        family.sample(Labels.of("pod", "web"), 1);
        family.sample(Labels.of("pod", "web"), 2);

        assertThat(text.toString()).endsWith("gauge\na{pod=\"web\"} 2.0\n");
    }

    @Test
    void noValueEndsItsLabelOrItsLine() throws Exception {
        String value = "\"([^\"\\\\\n]|\\\\[\"\\\\n])*\"";
        RandomText.forAll(IllegalArgumentException.class, random -> {
            PrometheusText page = new PrometheusText();
            page.gauge("m", "M.").sample(Labels.of("a", random.next(), "b", random.next()), 1);

            assertThat(page.toString())
                    .matches("# HELP m M.\n# TYPE m gauge\nm\\{a=%1$s,b=%1$s} 1.0\n".formatted(value));
        });
    }
}

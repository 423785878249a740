package org.nakhoda.node.stats;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.nakhoda.node.spec.RandomText;

class MetricLabelsTest {
    @Test
    void noValueEndsItsLabelOrItsLine() throws Exception {
        RandomText.forAll(IllegalArgumentException.class, text -> assertThat(MetricLabels.NONE
                        .with("a", text.next())
                        .with("b", text.next())
                        .text())
                .matches("a=%1$s,b=%1$s".formatted("\"([^\"\\\\\n]|\\\\[\"\\\\n])*\"")));
    }
}

package org.nakhoda.node.container;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VariableExpansionTest {
    @ParameterizedTest(name = "{0} becomes {1}")
    @CsvSource(
            delimiter = '|',
            value = {
                "plain             | plain",
                "$(A)              | 1",
                "x-$(A)-$(B)-y     | x-1-two-y",
                "$(C)              | $(C)",
                "$$(A)             | $(A)",
                "$$$(A)            | $1",
                "$$$$(A)           | $$(A)",
                "$A ${A}           | $A ${A}",
                "$(A               | $(A",
                "$(A)$             | 1$",
                "$(EMPTY).         | .",
            })
    void knownNamesAreReplacedAndNothingElse(String text, String expected) {
        Map<String, ByteString> variables = Map.of(
                "A", ByteString.copyFromUtf8("1"), "B", ByteString.copyFromUtf8("two"), "EMPTY", ByteString.EMPTY);

        assertThat(VariableExpansion.text(text, variables)).isEqualTo(expected);
    }

    @Test
    void aValueThatIsNoTextKeepsItsBytes() {
        assertThat(VariableExpansion.expand("é$(KEY)", Map.of("KEY", ByteString.fromHex("ff80"))))
                .isEqualTo(ByteString.fromHex("c3a9ff80"));
    }

    @Test
    void variablesThatDoubleEachOtherStopAtTheKernelsLimit() {
        assertThatThrownBy(() -> {
                    ByteString value = ByteString.copyFromUtf8("x");
                    for (int i = 0; i < 23; i++) {
                        value = VariableExpansion.expand("$(A)$(A)", Map.of("A", value));
                    }
                })
                .hasMessageContaining("must not exceed 2 MiB");
    }
}

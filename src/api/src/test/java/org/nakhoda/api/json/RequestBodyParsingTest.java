package org.nakhoda.api.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

class RequestBodyParsingTest {
    private static JsonNode sent(String text) {
        return Json.parseSent(text.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void a_number_is_refused_that_no_double_holds() {
        assertThatThrownBy(() -> sent("{\"a\":1e10000000}")).isInstanceOf(JacksonException.class);
        assertThat(sent("{\"a\":1.7e308,\"b\":-2.5,\"c\":12345678901234567890}").toString())
                .isEqualTo("{\"a\":1.7E+308,\"b\":-2.5,\"c\":12345678901234567890}");
        assertThat(sent("[1e-10000000]").get(0).decimalValue()).isZero();
    }

    @Test
    void what_yaml_can_say_is_readable_as_the_json_that_is_stored() {
        JsonNode sent = Yaml.parse("? " + "k".repeat(60_000) + "\n: 0x" + "f".repeat(398));

        assertThat(Json.parse(Json.bytes(sent))).isEqualTo(sent);
    }

    @Test
    void yaml_has_the_same_bounds() {
        assertThatThrownBy(() -> Yaml.parse("a: 1e10000000")).isInstanceOf(JacksonException.class);

        StringBuilder aliases = new StringBuilder("a0: &a0 [1]\n");
        for (int i = 1; i < 1_000; i++) {
            aliases.append("a%d: &a%d [*a%d]%n".formatted(i, i, i - 1));
        }
        assertThatThrownBy(() -> Yaml.parse(aliases.toString()))
                .isInstanceOf(YamlException.class)
                .hasMessageContaining("nested deeper than " + Json.MAX_DEPTH);
    }

    @Test
    void an_exponent_that_no_decimal_can_have_is_a_fault_of_the_document() {
        byte[] number = ("{\"a\":0e" + "6".repeat(40) + "}").getBytes(StandardCharsets.UTF_8);

        assertThatThrownBy(() -> Json.parseSent(number))
                .isInstanceOf(JacksonException.class)
                .hasMessageContaining("exponent");
    }
}

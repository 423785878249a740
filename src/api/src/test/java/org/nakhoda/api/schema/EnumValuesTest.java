package org.nakhoda.api.schema;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class EnumValuesTest {
    @Test
    void everyChoiceIsThatOfAFieldThatExists() {
        List<String> unknown = EnumValues.all().keySet().stream()
                .filter(key -> {
                    String[] words = key.split(" ");
                    return BuiltinSchemas.find(words[0])
                            .map(type -> !type.properties().containsKey(words[1]))
                            .orElse(true);
                })
                .toList();

        assertThat(unknown).isEmpty();
        assertThat(EnumValues.of("io.k8s.api.core.v1.PodSpec", "restartPolicy"))
                .containsExactly("Always", "Never", "OnFailure");
    }
}

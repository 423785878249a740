package org.nakhoda.controllers.job;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CompletionIndexSetTest {
    @ParameterizedTest(name = "{0} is read as {1}")
    @CsvSource(
            delimiter = '|',
            value = {
                "'' | ''",
                "1,3-5,7 | '1,3-5,7'",
                "3-2147483647 | 3-9",
                "2147483647 | ''",
                "0-2147483647 | 0-9",
                "99999999999,2 | 2",
                "5-3,-1,x,2-x,4 | 4"
            })
    void indexes_below_the_limit_are_taken_from_whatever_somebody_wrote(String text, String indexes) {
        assertThat(CompletionIndexSet.parse(text, 10)).hasToString(indexes);
    }
}

package org.nakhoda.db.ha.consistency;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DivergenceResolverTest {
    @Test
    void ofTwoTheLeaderIsBelieved() {
        assertThat(DivergenceResolver.of(2, 1, 1)).isEqualTo(DivergenceResolver.HERE);
    }

    @Test
    void ofThreeTheTwoThatAgreeAreBelieved() {
        assertThat(DivergenceResolver.of(3, 2, 1)).isEqualTo(DivergenceResolver.LEADER);
        assertThat(DivergenceResolver.of(3, 1, 2)).isEqualTo(DivergenceResolver.HERE);
    }

    @Test
    void withoutTheThirdNobodyIsBelieved() {
        assertThat(DivergenceResolver.of(3, 1, 1)).isEqualTo(DivergenceResolver.UNKNOWN);
    }

    @Test
    void aMajorityNeedsNoneOfThoseThatAreAway() {
        assertThat(DivergenceResolver.of(5, 3, 1)).isEqualTo(DivergenceResolver.LEADER);
        assertThat(DivergenceResolver.of(5, 1, 3)).isEqualTo(DivergenceResolver.HERE);
        assertThat(DivergenceResolver.of(5, 2, 2)).isEqualTo(DivergenceResolver.UNKNOWN);
    }

    @Test
    void ofFourInHalvesThoseOfTheLeaderAreBelieved() {
        assertThat(DivergenceResolver.of(4, 2, 2)).isEqualTo(DivergenceResolver.HERE);
    }
}

package org.nakhoda.db.masters;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class WrongDatabaseTest {
    @Test
    void ofTwoTheLeaderIsBelieved() {
        assertThat(WrongDatabase.of(2, 1, 1)).isEqualTo(WrongDatabase.HERE);
    }

    @Test
    void ofThreeTheTwoThatAgreeAreBelieved() {
        assertThat(WrongDatabase.of(3, 2, 1)).isEqualTo(WrongDatabase.LEADER);
        assertThat(WrongDatabase.of(3, 1, 2)).isEqualTo(WrongDatabase.HERE);
    }

    @Test
    void withoutTheThirdNobodyIsBelieved() {
        assertThat(WrongDatabase.of(3, 1, 1)).isEqualTo(WrongDatabase.UNKNOWN);
    }

    @Test
    void aMajorityNeedsNoneOfThoseThatAreAway() {
        assertThat(WrongDatabase.of(5, 3, 1)).isEqualTo(WrongDatabase.LEADER);
        assertThat(WrongDatabase.of(5, 1, 3)).isEqualTo(WrongDatabase.HERE);
        assertThat(WrongDatabase.of(5, 2, 2)).isEqualTo(WrongDatabase.UNKNOWN);
    }

    @Test
    void ofFourInHalvesThoseOfTheLeaderAreBelieved() {
        assertThat(WrongDatabase.of(4, 2, 2)).isEqualTo(WrongDatabase.HERE);
    }
}

package org.nakhoda.apiserver.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import org.junit.jupiter.api.Test;
import org.nakhoda.db.store.StoreException;

class StartupFailureTest {
    private static final RuntimeException KEYS =
            new UncheckedIOException("the cluster's keys cannot be used", new IOException("ca.key is empty"));

    @Test
    void whatFailsTwiceInARowNeedsARepairAndItsReasonIsTold() {
        // given a master whose keys are broken
        StartupFailure once = StartupFailure.STARTING.then(KEYS);
        StartupFailure twice = once.then(KEYS);

        // then one failure may be an accident, and two are none
        assertThat(once.lasting()).isFalse();
        assertThat(twice.lasting()).isTrue();
        assertThat(twice.message()).endsWith("the cluster's keys cannot be used (ca.key is empty)");
        assertThat(twice.refusal().toStatus().at("/details/causes/0/reason").asString())
                .isEqualTo("NeedsRepair");
    }

    @Test
    void aDatabaseThatIsAwayIsWaitedForHoweverOften() {
        StoreException away = new StoreException(
                StoreException.Reason.UNAVAILABLE, "no answer", new IOException("Connection refused"));

        StartupFailure fault = StartupFailure.STARTING.then(away).then(away).then(away);

        assertThat(fault.lasting()).isFalse();
        assertThat(fault.refusal().toStatus().has("details")).isFalse();
    }
}

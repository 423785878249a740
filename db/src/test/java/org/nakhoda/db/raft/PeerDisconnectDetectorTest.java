package org.nakhoda.db.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PeerDisconnectDetectorTest {
    private static final long AN_HOUR = TimeUnit.HOURS.toMillis(1);
    private static final long A_MOMENT = 20;

    private final PeerDisconnectDetector wire = new PeerDisconnectDetector();
    private ServerSocket port;

    @BeforeEach
    void another_master_listens() throws Exception {
        port = new ServerSocket(0, 10, InetAddress.getByName(TestRaftGroup.ADDRESS));
    }

    @AfterEach
    void it_is_over() throws Exception {
        wire.close();
        port.close();
    }

    private Optional<String> other() {
        return Optional.of(TestRaftGroup.ADDRESS + ":" + port.getLocalPort());
    }

    private CompletableFuture<Boolean> watch() {
        return CompletableFuture.supplyAsync(() -> {
            try {
                return wire.trippedWithin(AN_HOUR, other());
            } catch (InterruptedException e) {
                throw new IllegalStateException(e);
            }
        });
    }

    @Test
    void the_end_of_a_process_is_noticed_long_before_the_time_is_up() throws Exception {
        CompletableFuture<Boolean> tripped = watch();
        Socket accepted = port.accept();

        // in the order in which a process that is killed may let go of them
        accepted.close();
        port.close();

        assertThat(tripped.get(1, TimeUnit.MINUTES)).isTrue();
    }

    @Test
    void a_process_that_only_drops_the_connection_is_not_taken_for_dead_until_it_is() throws Exception {
        CompletableFuture<Boolean> tripped = watch();

        port.accept().close();

        try (Socket another = port.accept()) {
            assertThat(another.isConnected()).isTrue();
            assertThat(tripped).isNotDone();
        }
        port.close();
        assertThat(tripped.get(1, TimeUnit.MINUTES)).isTrue();
    }

    @Test
    void one_that_is_silent_trips_nothing_and_neither_does_nobody() throws Exception {
        assertThat(wire.trippedWithin(A_MOMENT, other())).isFalse();
        assertThat(wire.trippedWithin(A_MOMENT, Optional.empty())).isFalse();
    }

    @Test
    void who_was_gone_before_it_was_looked_at_has_not_ended_meanwhile() throws Exception {
        port.close();

        assertThat(wire.trippedWithin(A_MOMENT, other())).isFalse();
        assertThat(PeerDisconnectDetector.refuses(other().orElseThrow())).isTrue();
    }
}

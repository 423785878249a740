package org.nakhoda.node.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.nakhoda.api.net.IpAddress;

/** Who takes the traffic on the node {@code here} in the zone {@code east}. */
class EndpointSelectionTest {
    private static final Endpoint HERE = endpoint("here", true, true, false);
    private static final Endpoint THERE = endpoint("there", false, true, false);
    private static final Endpoint HERE_LEAVING = endpoint("here-leaving", true, false, true);
    private static final Endpoint THERE_LEAVING = endpoint("there-leaving", false, false, true);
    private static final Endpoint HERE_UNREADY = endpoint("here-unready", true, false, false);

    static Stream<Arguments> cases() {
        Endpoint east = hinted(HERE_UNREADY, "east-one", Set.of("east"), Set.of());
        Endpoint west = hinted(THERE, "west-one", Set.of("west"), Set.of());
        Endpoint ours = hinted(HERE, "ours", Set.of("east"), Set.of("here"));
        Endpoint theirs = hinted(THERE, "theirs", Set.of("east"), Set.of("there"));
        Endpoint silent = silent(THERE);
        return Stream.of(
                Arguments.of("a silent node's", of(HERE, silent), of(HERE), of(HERE)),
                Arguments.of("silent ones only", of(silent, HERE_LEAVING), of(silent), of(HERE_LEAVING)),
                Arguments.of("nobody", of(), of(), of()),
                Arguments.of("ready ones", of(HERE, THERE), of(HERE, THERE), of(HERE)),
                Arguments.of("ready before leaving", of(THERE, THERE_LEAVING), of(THERE), of()),
                Arguments.of(
                        "none is ready",
                        of(HERE_LEAVING, THERE_LEAVING),
                        of(HERE_LEAVING, THERE_LEAVING),
                        of(HERE_LEAVING)),
                Arguments.of("the last one here leaves", of(HERE_LEAVING, THERE), of(THERE), of(HERE_LEAVING)),
                Arguments.of("neither ready nor serving", of(HERE_UNREADY), of(), of()),
                Arguments.of("hints for the zone", of(east, west), of(east), of(east)),
                Arguments.of("one without a hint", of(east, west, THERE), of(east, west, THERE), of(east)),
                Arguments.of("hints for other zones only", of(west), of(west), of()),
                Arguments.of("hints for nodes go before", of(ours, theirs), of(ours), of(ours)),
                Arguments.of("hints for another node, the same zone", of(theirs), of(theirs), of()),
                Arguments.of(
                        "hints of those that leave do not count", of(east, west, HERE_LEAVING), of(east), of(east)));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("cases")
    void chooses(String why, List<Endpoint> all, List<Endpoint> cluster, List<Endpoint> local) {
        assertThat(EndpointSelection.of(all, ProxyNodeFixtures.IPV4))
                .as(why)
                .isEqualTo(new EndpointSelection(cluster, local));
    }

    private static List<Endpoint> of(Endpoint... endpoints) {
        return Arrays.asList(endpoints);
    }

    private static Endpoint endpoint(String address, boolean local, boolean ready, boolean leaving) {
        return new Endpoint(
                IpAddress.of(BigInteger.valueOf(address.hashCode()), 32),
                80,
                local,
                ready,
                leaving,
                Set.of(),
                Set.of());
    }

    private static Endpoint silent(Endpoint like) {
        return new Endpoint(
                IpAddress.of(BigInteger.valueOf("silent".hashCode()), 32),
                80,
                like.local(),
                true,
                false,
                true,
                Set.of(),
                Set.of());
    }

    private static Endpoint hinted(Endpoint like, String address, Set<String> zones, Set<String> nodes) {
        return new Endpoint(
                IpAddress.of(BigInteger.valueOf(address.hashCode()), 32), 80, like.local(), true, false, zones, nodes);
    }
}

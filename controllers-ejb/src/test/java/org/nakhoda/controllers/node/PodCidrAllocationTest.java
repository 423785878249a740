package org.nakhoda.controllers.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.nakhoda.api.net.IpRange;

class PodCidrAllocationTest {
    @Test
    void eachNodeGetsAPartOfThePodNetworkThatNobodyElseHas() {
        PodCidrAllocation allocation = new PodCidrAllocation(IpRange.parse("10.244.0.0/16"), 24);
        allocation.occupied("old", List.of("10.244.0.0/24", "fd00:10:244::/64"));

        assertThat(allocation.allocate("a")).contains(IpRange.parse("10.244.1.0/24"));
        assertThat(allocation.allocate("b")).contains(IpRange.parse("10.244.2.0/24"));
        assertThat(allocation.allocate("a")).contains(IpRange.parse("10.244.1.0/24"));
        allocation.released("a");
        assertThat(allocation.allocate("c")).contains(IpRange.parse("10.244.1.0/24"));
    }

    @Test
    void partsOfAnIpv6NetworkAreCountedAlike() {
        PodCidrAllocation allocation = new PodCidrAllocation(IpRange.parse("fd00:10:244::/62"), 64);
        allocation.occupied("old", List.of("10.244.0.0/24", "fd00:10:244:1::/64"));

        assertThat(allocation.allocate("a")).contains(IpRange.parse("fd00:10:244::/64"));
        assertThat(allocation.allocate("b")).contains(IpRange.parse("fd00:10:244:2::/64"));
        assertThat(allocation.allocate("c")).contains(IpRange.parse("fd00:10:244:3::/64"));
        assertThat(allocation.allocate("d")).isEmpty();
    }

    @Test
    void aFullNetworkGivesNothing() {
        PodCidrAllocation allocation = new PodCidrAllocation(IpRange.parse("10.244.0.0/23"), 24);
        allocation.allocate("a");
        allocation.allocate("b");

        assertThat(allocation.allocate("c")).isEmpty();
    }

    @Test
    void aPartThatSomebodyHasTakenByHandIsNotGivenAgainWhateverItsSize() {
        PodCidrAllocation allocation = new PodCidrAllocation(IpRange.parse("10.244.0.0/22"), 24);
        allocation.occupied("larger", List.of("10.244.0.0/23"));
        allocation.occupied("smaller", List.of("10.244.2.64/26"));
        allocation.occupied("elsewhere", List.of("10.9.0.0/16"));

        assertThat(allocation.allocate("a")).contains(IpRange.parse("10.244.3.0/24"));

        allocation.released("a");
        allocation.occupied("everything", List.of("10.0.0.0/8"));
        assertThat(allocation.allocate("a")).isEmpty();
    }
}

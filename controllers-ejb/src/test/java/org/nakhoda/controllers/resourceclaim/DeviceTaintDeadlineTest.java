package org.nakhoda.controllers.resourceclaim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.controllers.pod.PodFixtures.NOON;

import io.fabric8.kubernetes.api.model.resource.v1.DeviceTaint;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceTaintBuilder;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceToleration;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceTolerationBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;

class DeviceTaintDeadlineTest {
    private static final List<DeviceTaint> HOT = List.of(new DeviceTaintBuilder()
            .withKey("example.com/hot")
            .withEffect("NoExecute")
            .withTimeAdded(NOON.minusSeconds(100).toString())
            .build());

    private static DeviceToleration tolerating(String key, Long seconds) {
        return new DeviceTolerationBuilder()
                .withKey(key)
                .withOperator("Exists")
                .withTolerationSeconds(seconds)
                .build();
    }

    @Test
    void aTaintedDeviceIsUsedForAsLongAsItsUserTolerates() {
        assertThat(DeviceTaintDeadline.end(List.of(), List.of(), NOON)).isEmpty();
        assertThat(DeviceTaintDeadline.end(List.of(), HOT, NOON)).contains(NOON.minusSeconds(100));
        assertThat(DeviceTaintDeadline.end(List.of(tolerating("example.com/hot", 300L)), HOT, NOON))
                .contains(NOON.plusSeconds(200));
        assertThat(DeviceTaintDeadline.end(List.of(tolerating("example.com/old", null)), HOT, NOON))
                .contains(NOON.minusSeconds(100));
        assertThat(DeviceTaintDeadline.end(
                        List.of(tolerating(null, null), tolerating("example.com/hot", 0L)), HOT, NOON))
                .isEmpty();
    }

    @Test
    void aTaintThatDoesNotTellItsTimeCountsFromWhenItWasSeen() {
        List<DeviceTaint> timeless =
                List.of(new DeviceTaintBuilder(HOT.get(0)).withTimeAdded(null).build());

        assertThat(DeviceTaintDeadline.end(List.of(tolerating("example.com/hot", 60L)), timeless, NOON))
                .contains(NOON.plusSeconds(60));
    }
}

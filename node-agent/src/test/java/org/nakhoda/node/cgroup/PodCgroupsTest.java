package org.nakhoda.node.cgroup;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.api.pod.QosClass;
import org.nakhoda.node.spec.RandomText;

class PodCgroupsTest {
    @Test
    void a_pods_cgroup_is_directly_below_its_tier_whatever_its_uid(@TempDir Path root) throws Exception {
        PodCgroups plain = new PodCgroups(root, "", false);
        PodCgroups systemd = new PodCgroups(root, "", true);

        RandomText.forAll(IllegalArgumentException.class, text -> {
            String uid = text.next();

            assertThat(plain.group(uid, QosClass.BURSTABLE)).matches("/kubepods/burstable/pod[^/]*");
            // for systemd, each dash is another level
            assertThat(systemd.parent(uid, QosClass.BURSTABLE)).matches("kubepods-burstable-pod[^/-]*\\.slice");
        });
    }
}

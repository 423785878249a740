package org.nakhoda.node.container;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UserNamespaceAllocatorTest {
    @TempDir
    Path root;

    private UserNamespaceAllocator ranges(String users, String groups, int namespaces) throws IOException {
        Path etc = Files.createDirectories(root.resolve("etc"));
        Files.writeString(etc.resolve("subuid"), "ann:100000:65536\nkubelet:" + users + "\n");
        Files.writeString(etc.resolve("subgid"), "kubelet:" + groups + "\n");
        Files.writeString(
                Files.createDirectories(root.resolve("proc/sys/user")).resolve("max_user_namespaces"),
                namespaces + "\n");
        return new UserNamespaceAllocator(root.resolve("users"), root);
    }

    private static Pod pod(String uid) {
        return new PodBuilder()
                .withNewMetadata()
                .withUid(uid)
                .endMetadata()
                .withNewSpec()
                .withHostUsers(false)
                .endSpec()
                .build();
    }

    private static int first(UserNamespaceAllocator ranges, String uid) {
        return ranges.namespace(pod(uid)).orElseThrow().getUids(0).getHostId();
    }

    @Test
    void a_range_is_one_pods_until_that_is_gone_whichever_agent_runs() throws IOException {
        String two = "655360:131072";
        int ofA = first(ranges(two, two, 9), "a");
        int ofB = first(ranges(two, two, 9), "b");
        UserNamespaceAllocator later = ranges(two, two, 9);

        assertThat(List.of(ofA, ofB)).containsExactlyInAnyOrder(655360, 720896);
        assertThat(later.allot(pod("c")).orElseThrow().message()).contains("are in use by other pods");
        later.keepOnly(Set.of("a"));
        assertThat(first(later, "c")).isEqualTo(ofB);
        assertThat(first(later, "a")).isEqualTo(ofA);
    }

    @ParameterizedTest
    @CsvSource({
        "0:65536, 0:65536, 9, multiples of 65536",
        "100000:65536, 100000:65536, 9, multiples of 65536",
        "65536:65536, 131072:65536, 9, the same range",
        "65536:65536, 65536:65536, 0, max_user_namespaces"
    })
    void a_machine_that_cannot_give_one_says_why(String users, String groups, int namespaces, String why)
            throws IOException {
        assertThat(ranges(users, groups, namespaces)
                        .allot(pod("a"))
                        .orElseThrow()
                        .message())
                .contains("spec.hostUsers", why);
    }
}

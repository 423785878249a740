package org.nakhoda.dist.payara;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

class UnpackedPayaraServerTest {
    /** An absolute path in a class archive would lead nowhere after the move, and the server would not start. */
    @Test
    void the_class_path_holds_wherever_the_distribution_is_moved() {
        UnpackedPayaraServer server = new UnpackedPayaraServer(Path.of("/opt/nakhoda/payara"));

        List<Path> libraries =
                List.of(Path.of("/opt/nakhoda/lib/jackson-annotations-2"), Path.of("/opt/nakhoda/lib/netty-4"));

        assertThat(server.jvmOptions(libraries))
                .containsSequence("-cp", "lib/jackson-annotations-2:payara/launch-micro.jar:lib/netty-4");
    }
}

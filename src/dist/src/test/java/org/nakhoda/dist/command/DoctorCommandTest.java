package org.nakhoda.dist.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.config.settings.FreePorts;
import org.nakhoda.dist.masters.StubHttpsServer;
import org.nakhoda.host.join.BootstrapToken;

/** Somebody asks before the first start, and before joining. */
@Timeout(60)
class DoctorCommandTest {
    private static final List<String> PROPERTIES = List.of("nakhoda.home", "nakhoda.dist");

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final PrintStream originalOut = System.out;

    @TempDir
    Path directory;

    @BeforeEach
    void capture() throws Exception {
        System.setOut(new PrintStream(out, true, StandardCharsets.UTF_8));
        PROPERTIES.forEach(name -> System.setProperty(name, directory.toString()));
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    @AfterEach
    void release() {
        System.setOut(originalOut);
        PROPERTIES.forEach(System::clearProperty);
    }

    @Test
    void eachCheckIsALineAndAFaultSaysWhatToDo() throws Exception {
        try (ServerSocket taken = new ServerSocket(0)) {
            String port = Integer.toString(taken.getLocalPort());

            assertThat(doctor("--api-port", port)).isEqualTo(1);

            assertThat(out.toString(StandardCharsets.UTF_8).lines())
                    .contains("ok     data directory", "error  ports")
                    .anySatisfy(line -> assertThat(line).contains("port " + port, "in use by", "--api-port"));
        }
        out.reset();
        assertThat(doctor("--api-port", Integer.toString(FreePorts.on("127.0.0.1"))))
                .isZero();
        assertThat(directory.resolve("data")).as("nothing is made").doesNotExist();
    }

    @Test
    void whoWantsToJoinHearsWhatTheClusterWouldSay() throws Exception {
        String token = BootstrapToken.random().toString();
        String port = Integer.toString(FreePorts.on("127.0.0.1"));
        try (StubHttpsServer master = new StubHttpsServer(directory.resolve("one"))) {
            String[] join = {
                master.uri().toString(),
                "--token",
                token,
                "--ca-hash",
                master.hash().toString(),
                "--control-plane",
                "--api-port",
                port
            };
            assertThat(doctor(join)).isZero();

            master.saysInstead("GET /version", 200, "{\"gitVersion\":\"v1.20.0\"}");
            assertThat(doctor(join)).isEqualTo(1);
        }
        assertThat(out.toString(StandardCharsets.UTF_8)).contains("ok     joining https://", "runs version v1.20.0");
    }

    private int doctor(String... more) {
        List<String> arguments = new ArrayList<>(List.of(
                "doctor",
                "--data-dir",
                directory.resolve("data").toString(),
                "--node-name",
                "two",
                "--node-address",
                "127.0.0.1",
                "--control-plane-only=true"));
        arguments.addAll(Arrays.asList(more));
        return RootCommand.execute(arguments.toArray(String[]::new));
    }
}

package org.nakhoda.node.firewall;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.util.List;
import org.nakhoda.host.process.HostCommand;

/** An empty network namespace. Creating one skips the test unless it runs as root. */
public final class TestNamespace implements AutoCloseable {
    private final String name = "nkn-" + java.util.UUID.randomUUID();

    public TestNamespace() throws IOException {
        assumeTrue("root".equals(System.getProperty("user.name")), "network namespaces need root");
        HostCommand.run("ip", "netns", "add", name);
    }

    /** The start of a command that runs inside. */
    public List<String> enter() {
        return List.of("ip", "netns", "exec", name);
    }

    public NftCommand nft() {
        return new NftCommand(enter());
    }

    @Override
    public void close() throws IOException {
        HostCommand.run("ip", "netns", "delete", name);
    }
}

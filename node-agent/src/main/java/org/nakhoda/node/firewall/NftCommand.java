package org.nakhoda.node.firewall;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.nakhoda.host.process.HostCommand;

/** The {@code nft} command of one network namespace. */
public final class NftCommand {
    /** The agent's own namespace. */
    public static final NftCommand HOST = new NftCommand(List.of());

    /** An error repeats the line of the script, which may hold a whole set. */
    private static final int MAX_ERROR_LENGTH = 2000;

    private final List<String> prefix;

    /** @param prefix the command that enters the namespace, such as {@code ip netns exec NAME} */
    public NftCommand(List<String> prefix) {
        this.prefix = List.copyOf(prefix);
    }

    /** Runs a script as one transaction. */
    public void load(String script) throws IOException {
        HostCommand.Result result = execute(script, "-f", "-");
        if (!result.ok()) {
            throw failure(result);
        }
    }

    /** Returns what the command prints. */
    public String run(String... arguments) throws IOException {
        HostCommand.Result result = execute("", arguments);
        if (!result.ok()) {
            throw failure(result);
        }
        return result.output();
    }

    /** Has the kernel evaluate a script and roll it back. Returns one line for each statement that it rejects. */
    List<String> dryRun(String script) throws IOException {
        return execute(script, "--check", "-f", "-").lines().stream()
                .filter(line -> line.contains("Error: "))
                .toList();
    }

    private HostCommand.Result execute(String input, String... arguments) throws IOException {
        List<String> command = new ArrayList<>(prefix);
        command.add("nft");
        command.addAll(List.of(arguments));
        ProcessBuilder program = new ProcessBuilder(command).redirectErrorStream(true);
        program.environment().put("LC_ALL", "C");
        try {
            return HostCommand.attempt(Duration.ofMinutes(2), input, program);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("nft was interrupted", e);
        }
    }

    private static IOException failure(HostCommand.Result result) {
        String output = result.output().strip();
        return new IOException("nft: exit " + result.exitCode() + ": "
                + output.substring(0, Math.min(output.length(), MAX_ERROR_LENGTH)));
    }
}

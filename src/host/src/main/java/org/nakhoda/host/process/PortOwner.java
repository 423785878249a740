package org.nakhoda.host.process;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Who listens on a TCP port, in the network namespace of this process.
 *
 * @param program empty if this user may not see whose socket it is
 */
record PortOwner(Optional<String> program, long pid) {
    /** The state LISTEN in the kernel's tables of sockets. */
    private static final String LISTENING = "0A";

    static Optional<PortOwner> on(int port) throws IOException {
        Optional<String> socket = Optional.empty();
        for (String table : List.of("/proc/self/net/tcp", "/proc/self/net/tcp6")) {
            if (socket.isEmpty() && Files.exists(Path.of(table))) {
                socket = inode(Files.readAllLines(Path.of(table)), port);
            }
        }
        return socket.isEmpty() ? Optional.empty() : Optional.of(holder("socket:[" + socket.get() + "]"));
    }

    /** @param table lines such as {@code 0: 0100007F:192B 00000000:0000 0A ... INODE ...} after one with headings */
    static Optional<String> inode(List<String> table, int port) {
        String suffix = String.format(":%04X", port);
        return table.stream()
                .skip(1)
                .map(line -> line.strip().split("\\s+"))
                .filter(fields -> fields.length > 9 && fields[1].endsWith(suffix) && fields[3].equals(LISTENING))
                .map(fields -> fields[9])
                .findFirst();
    }

    private static PortOwner holder(String socket) throws IOException {
        try (DirectoryStream<Path> processes = Files.newDirectoryStream(Path.of("/proc"), "[0-9]*")) {
            for (Path process : processes) {
                if (holds(process, socket)) {
                    return new PortOwner(
                            Optional.of(
                                    Files.readString(process.resolve("comm")).strip()),
                            Long.parseLong(process.getFileName().toString()));
                }
            }
        }
        return new PortOwner(Optional.empty(), 0);
    }

    /** Processes end while they are looked at, and those of other users are closed to all but root. */
    private static boolean holds(Path process, String socket) {
        try (Stream<Path> files = Files.list(process.resolve("fd"))) {
            for (Path file : files.toList()) {
                if (Files.isSymbolicLink(file)
                        && Files.readSymbolicLink(file).toString().equals(socket)) {
                    return true;
                }
            }
            return false;
        } catch (IOException e) {
            return false;
        }
    }

    @Override
    public String toString() {
        return program.map(name -> "in use by " + name + ", process " + pid)
                .orElse("in use by a process that is not visible to this user");
    }
}

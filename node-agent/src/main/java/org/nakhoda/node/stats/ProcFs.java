package org.nakhoda.node.stats;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Reads process information from {@code /proc}. One that ends meanwhile counts for nothing. */
final class ProcFs {
    private final Path proc;

    /** @param proc where it is mounted */
    ProcFs(Path proc) {
        this.proc = proc;
    }

    /** How much processes have open. */
    record OpenDescriptors(long files, long sockets) {}

    /** The control group of a process: in version 1 that by which the processors' time is counted. */
    Optional<String> group(String process) {
        try {
            List<String[]> groups = Files.readAllLines(proc.resolve(process + "/cgroup")).stream()
                    .map(line -> line.split(":", 3))
                    .filter(parts -> parts.length == 3)
                    .toList();
            return groups.stream()
                    .filter(parts -> List.of(parts[1].split(",")).contains("cpuacct"))
                    .findFirst()
                    .or(() ->
                            groups.stream().filter(parts -> parts[1].isEmpty()).findFirst())
                    .map(parts -> parts[2]);
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** The interfaces of the network that the process is in. */
    List<NetworkInterfaceUsage> network(String process) {
        try {
            return NetworkInterfaceUsage.parse(Files.readString(proc.resolve(process + "/net/dev")));
        } catch (IOException e) {
            return List.of();
        }
    }

    OpenDescriptors open(List<Long> processes) {
        long files = 0;
        long sockets = 0;
        for (long process : processes) {
            try (DirectoryStream<Path> open = Files.newDirectoryStream(proc.resolve(process + "/fd"))) {
                for (Path each : open) {
                    files++;
                    sockets += isSocket(each) ? 1 : 0;
                }
            } catch (IOException | DirectoryIteratorException e) {
                continue;
            }
        }
        return new OpenDescriptors(files, sockets);
    }

    private static boolean isSocket(Path descriptor) {
        try {
            return Files.readSymbolicLink(descriptor).toString().startsWith("socket:");
        } catch (IOException e) {
            return false;
        }
    }
}

package org.nakhoda.node.server;

import io.netty.handler.codec.http.HttpResponseStatus;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nakhoda.node.log.LogStream;

/**
 * {@code /logs/}: the machine's own logs, as files and by queries.
 *
 * @param own the folder of Nakhoda's logs
 * @param system {@code /var/log}
 */
public record SystemLogsEndpoint(boolean allowed, Path own, Path system) {

    private static final Pattern SERVICE = Pattern.compile("\\w[\\w@.:-]{0,255}");

    /** Nothing is written before it is known that there is an answer. */
    void answer(ParsedAgentPath route, LogStream.Sink sink) throws HttpErrorException, IOException {
        if (!allowed) {
            throw new HttpErrorException(
                    HttpResponseStatus.METHOD_NOT_ALLOWED,
                    "system log access is disabled on this node; start it with --system-logs true");
        }
        QueryParameters parameters = route.query();
        NodeLogQuery query = NodeLogQuery.of(parameters);
        if (parameters.all("query").size() > 1) {
            throw HttpErrorException.badRequest("query is given more than once; request one service or file at a time");
        }
        Optional<String> name = parameters.text("query");
        if (name.isEmpty() && !parameters.all("query").isEmpty()) {
            throw HttpErrorException.badRequest("query is empty; name a service or a file");
        }
        if (name.isEmpty()) {
            plain(below("/" + String.join("/", route.segments())), sink);
        } else if (name.get().contains("/")) {
            lines(below(name.get()), query, sink);
        } else {
            service(name.get(), query, sink);
        }
    }

    /** Not by a link either: pods' logs are linked from there, and who may write the folder would be shown any file. */
    private Path below(String name) throws HttpErrorException {
        try {
            Path file = system.resolve(name.replaceFirst("^/+", "")).toRealPath();
            if (file.startsWith(system.toRealPath()) && (Files.isRegularFile(file) || Files.isDirectory(file))) {
                return file;
            }
        } catch (IOException | InvalidPathException e) {
            throw missing(name);
        }
        throw missing(name);
    }

    private HttpErrorException missing(String name) {
        return HttpErrorException.notFound("log " + name + " not found in " + system);
    }

    private static void plain(Path file, LogStream.Sink sink) throws IOException {
        if (Files.isDirectory(file)) {
            try (Stream<Path> entries = Files.list(file)) {
                sink.accept(entries.map(entry -> entry.getFileName() + (Files.isDirectory(entry) ? "/\n" : "\n"))
                        .sorted()
                        .collect(Collectors.joining())
                        .getBytes(StandardCharsets.UTF_8));
            }
            return;
        }
        try (InputStream in = Files.newInputStream(file)) {
            for (byte[] piece = in.readNBytes(8192); piece.length > 0; piece = in.readNBytes(8192)) {
                sink.accept(piece);
            }
        }
    }

    private static void lines(Path file, NodeLogQuery query, LogStream.Sink sink)
            throws HttpErrorException, IOException {
        if (Files.isDirectory(file)) {
            throw HttpErrorException.badRequest("query is a directory; specify a file in it");
        }
        try (InputStream in = Files.newInputStream(file)) {
            query.copy(in, sink);
        }
    }

    private void service(String name, NodeLogQuery query, LogStream.Sink sink) throws HttpErrorException, IOException {
        if (!SERVICE.matcher(name).matches()) {
            throw HttpErrorException.badRequest("query must be a service name, or a file path that contains a slash");
        }
        Path ours = own.resolve((name.equals("kubelet") ? "node" : name) + ".log");
        if (Files.isRegularFile(ours)) {
            lines(ours, query, sink);
        } else if (!journal(name, query, sink)) {
            String file = Stream.of(name, name + ".log", name + "/" + name + ".log")
                    .filter(one -> Files.isRegularFile(system.resolve(one)))
                    .findFirst()
                    .orElseThrow(() -> missing(name));
            lines(below(file), query, sink);
        }
    }

    /** @return false if there is no journal, or it has nothing of that unit */
    private static boolean journal(String unit, NodeLogQuery query, LogStream.Sink sink) throws IOException {
        if (!Files.isDirectory(Path.of("/run/systemd/journal"))) {
            return false;
        }
        List<String> command = new ArrayList<>(List.of(
                "journalctl", "--quiet", "--utc", "--no-pager", "--output=short-iso-precise", "--unit=" + unit));
        query.boot().ifPresent(boot -> command.add("--boot=" + boot));
        Process process = new ProcessBuilder(command)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try (InputStream in = new BufferedInputStream(process.getInputStream())) {
            in.mark(1);
            boolean known = in.read() >= 0;
            in.reset();
            query.copy(in, sink);
            return known;
        } finally {
            process.destroy();
        }
    }
}

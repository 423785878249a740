package org.nakhoda.node.server;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import java.net.URI;
import java.util.List;
import java.util.stream.Stream;
import org.nakhoda.node.cri.CriClient;
import org.nakhoda.node.cri.v1.AttachRequest;
import org.nakhoda.node.cri.v1.ExecRequest;
import org.nakhoda.node.cri.v1.PortForwardRequest;
import org.nakhoda.node.runtime.PodRuntimeState;
import org.nakhoda.node.runtime.PodRuntimeStateReader;
import org.nakhoda.node.runtime.RuntimeContainer;
import org.nakhoda.node.runtime.RuntimeSandbox;
import org.nakhoda.node.server.SpdyChannelCodec.StreamType;
import org.nakhoda.node.spec.PodSpecs;

/**
 * {@code /exec}, {@code /attach} and {@code /portForward}: asks the runtime for a one-time address of its streaming server
 * and connects the client through to it.
 */
public final class StreamingEndpoints {
    private final PodLookup pods;
    private final PodRuntimeStateReader reader;
    private final CriClient cri;

    public StreamingEndpoints(PodLookup pods, PodRuntimeStateReader reader, CriClient cri) {
        this.pods = pods;
        this.reader = reader;
        this.cri = cri;
    }

    void open(Channel channel, FullHttpRequest request, ParsedAgentPath route) throws HttpErrorException {
        List<String> path = route.segments();
        boolean forward = route.endpoint() == ParsedAgentPath.Endpoint.PORT_FORWARD;
        int withoutUid = forward ? 2 : 3;
        if (path.size() != withoutUid && path.size() != withoutUid + 1) {
            throw HttpErrorException.badRequest(
                    "the path must end with /NAMESPACE/POD[/UID]" + (forward ? "" : "/CONTAINER"));
        }
        if (!request.headers().contains(HttpHeaderNames.UPGRADE)) {
            throw HttpErrorException.badRequest("this endpoint requires a connection upgrade to SPDY/3.1 or websocket");
        }
        Pod pod = pods.find(path.get(0), path.get(1))
                .filter(found -> path.size() == withoutUid
                        || path.get(2).equals(found.getMetadata().getUid()))
                .orElseThrow(() -> HttpErrorException.notFound("pod does not exist"));
        PodRuntimeState runtime = reader.read(pod.getMetadata().getUid());
        String container = path.get(path.size() - 1);
        if (forward) {
            WebSocketTranslator.open(channel, request, URI.create(portForward(pod, runtime, route.query())), List.of());
            return;
        }
        RuntimeContainer running = running(pod, runtime, container);
        boolean exec = route.endpoint() == ParsedAgentPath.Endpoint.EXEC;
        StreamOptions options = exec
                ? StreamOptions.of(route.query())
                : StreamOptions.of(route.query()).withTerminal(hasTerminal(pod, container));
        String target = exec ? exec(running, route.query().all("command"), options) : attach(running, options);
        WebSocketTranslator.open(channel, request, URI.create(target), options.streams());
    }

    private static RuntimeContainer running(Pod pod, PodRuntimeState runtime, String name) throws HttpErrorException {
        if (PodSpecs.container(pod, name).isEmpty()) {
            throw HttpErrorException.notFound("container " + name + " not found in pod "
                    + pod.getMetadata().getName());
        }
        RuntimeContainer container = runtime.latest(name)
                .orElseThrow(() -> HttpErrorException.notFound("container not found (\"" + name + "\")"));
        if (!container.running()) {
            throw HttpErrorException.badRequest(
                    "container \"" + name + "\" in pod \"" + pod.getMetadata().getName() + "\" is not running");
        }
        return container;
    }

    private String exec(RuntimeContainer container, List<String> command, StreamOptions wish)
            throws HttpErrorException {
        if (command.isEmpty()) {
            throw HttpErrorException.badRequest("you must specify at least one command");
        }
        return cri.exec(ExecRequest.newBuilder()
                .setContainerId(container.id())
                .addAllCmd(command)
                .setTty(wish.tty)
                .setStdin(wish.stdin)
                .setStdout(wish.stdout)
                .setStderr(wish.stderr)
                .build());
    }

    private static boolean hasTerminal(Pod pod, String container) {
        return PodSpecs.container(pod, container)
                .map(Container::getTty)
                .filter(Boolean.TRUE::equals)
                .isPresent();
    }

    private String attach(RuntimeContainer container, StreamOptions wish) {
        return cri.attach(AttachRequest.newBuilder()
                .setContainerId(container.id())
                .setTty(wish.tty)
                .setStdin(wish.stdin)
                .setStdout(wish.stdout)
                .setStderr(wish.stderr)
                .build());
    }

    private String portForward(Pod pod, PodRuntimeState runtime, QueryParameters query) throws HttpErrorException {
        RuntimeSandbox sandbox = runtime.readySandbox()
                .orElseThrow(() -> HttpErrorException.badRequest(
                        "pod \"" + pod.getMetadata().getName() + "\" is not running"));
        PortForwardRequest.Builder forward = PortForwardRequest.newBuilder().setPodSandboxId(sandbox.id());
        for (String ports : query.all("port").isEmpty() ? query.all("ports") : query.all("port")) {
            for (String port : ports.split(",")) {
                try {
                    forward.addPort(Integer.parseInt(port.strip()));
                } catch (NumberFormatException e) {
                    throw HttpErrorException.badRequest("port is not a number: " + port);
                }
            }
        }
        return cri.portForward(forward.build());
    }

    /** The streams that a client wants. A terminal has no error stream of its own. */
    private record StreamOptions(boolean stdin, boolean stdout, boolean stderr, boolean tty) {
        static StreamOptions of(QueryParameters query) throws HttpErrorException {
            boolean tty = query.flag("tty");
            StreamOptions wish = new StreamOptions(
                    query.flag("input", "stdin"),
                    query.flag("output", "stdout"),
                    query.flag("error", "stderr") && !tty,
                    tty);
            if (!wish.stdin && !wish.stdout && !wish.stderr) {
                throw HttpErrorException.badRequest("you must specify at least 1 of stdin, stdout, stderr");
            }
            return wish;
        }

        StreamOptions withTerminal(boolean terminal) {
            return new StreamOptions(stdin, stdout, stderr && !terminal, terminal);
        }

        List<StreamType> streams() {
            return Stream.of(StreamType.values())
                    .filter(type -> switch (type) {
                        case STDIN -> stdin;
                        case STDOUT -> stdout;
                        case STDERR -> stderr;
                        case ERROR -> true;
                        case RESIZE -> tty;
                    })
                    .toList();
        }
    }
}

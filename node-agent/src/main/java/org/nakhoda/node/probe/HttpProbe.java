package org.nakhoda.node.probe;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HTTPGetAction;
import java.io.BufferedInputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * A GET request of which only the status counts; redirects are followed on the same host. The server's certificate is not checked: who asks a container about
 * itself has no authority to check it against.
 */
public final class HttpProbe {
    private static final int LONGEST_LINE = 8192;
    private static final int MOST_HEADERS = 200;
    private static final int MOST_REQUESTS = 10;
    private static final int MAX_BODY_BYTES = 1024;
    private static final Set<Integer> REDIRECTS = Set.of(301, 302, 303, 307, 308);
    private static final Pattern HOST = Pattern.compile("[-\\w.:%\\[\\]]+");
    private static final Pattern HEADER_NAME = Pattern.compile("[-\\w!#$%&'*+.^`|~]+");
    private static final SSLSocketFactory TRUSTING = trusting();

    private HttpProbe() {}

    /**
     * Where a probe or hook connects to.
     *
     * @param named the action's host; null or empty for the pod's address
     * @param podAddress empty if the pod has none
     * @throws IllegalArgumentException if there is neither, because an empty host would be the node's loopback address
     */
    static String host(String named, String podAddress) {
        if (named != null && !named.isEmpty()) {
            return named;
        }
        if (podAddress.isEmpty()) {
            throw new IllegalArgumentException("the pod has no IP address");
        }
        return podAddress;
    }

    /**
     * What is asked, and where.
     *
     * @param tls whether it is HTTPS
     * @param path as the action has it, {@code /} if it has none
     * @param headers a Host header among them replaces the address
     */
    public record Target(boolean tls, String host, int port, String path, List<Map.Entry<String, String>> headers) {
        /** @throws IllegalArgumentException if the host or a header could end its line of the request */
        public Target {
            if (!HOST.matcher(host).matches()) {
                throw new IllegalArgumentException("host must be a host name or an IP address");
            }
            for (Map.Entry<String, String> header : headers) {
                if (!HEADER_NAME.matcher(header.getKey()).matches()
                        || header.getValue().chars().anyMatch(c -> c != '\t' && (c < ' ' || c == 0x7f))) {
                    throw new IllegalArgumentException(
                            "httpHeaders: invalid name or control character in \"" + header.getKey() + "\"");
                }
            }
        }

        /**
         * @param container whose ports the action may name
         * @param address of the pod, where the action names no host
         * @throws IllegalArgumentException if the container has no port of the action's name
         */
        public static Target of(HTTPGetAction action, Container container, String address) {
            List<Map.Entry<String, String>> headers = action.getHttpHeaders() == null
                    ? List.of()
                    : action.getHttpHeaders().stream()
                            .map(h -> Map.entry(h.getName(), h.getValue() == null ? "" : h.getValue()))
                            .toList();
            return new Target(
                    "HTTPS".equals(action.getScheme()),
                    HttpProbe.host(action.getHost(), address),
                    ContainerPortResolver.number(action.getPort(), container),
                    action.getPath() == null || action.getPath().isEmpty() ? "/" : action.getPath(),
                    headers);
        }

        /** The same without TLS, and so without its credentials. */
        public Target plain() {
            return new Target(
                    false,
                    host,
                    port,
                    path,
                    headers.stream()
                            .filter(header -> !header.getKey().equalsIgnoreCase("Authorization"))
                            .toList());
        }
    }

    /** The server was asked by HTTPS and speaks something else. */
    public static final class PlainHttpResponseException extends IOException {
        private static final long serialVersionUID = 1L;

        PlainHttpResponseException(SSLException cause) {
            super("server gave HTTP response to HTTPS client", cause);
        }
    }

    /** Whether a status counts as an answer of something that is well. */
    public static boolean good(int status) {
        return status >= 200 && status < 400;
    }

    /**
     * @param location of a redirect, which in the last response is one to another host
     * @param body the start of a redirect's body, if its length is declared
     */
    public record Response(int status, Optional<String> location, String body) {}

    /** @throws IOException if there is no answer, or none in time, or no end of redirects */
    public static Response get(Target first, Duration timeout) throws IOException {
        long deadline = System.nanoTime() + timeout.toNanos();
        Target target = first;
        for (int asked = 0; asked < MOST_REQUESTS; asked++) {
            Response response = ask(target, Duration.ofNanos(deadline - System.nanoTime()));
            Optional<Target> next =
                    response.location.isEmpty() ? Optional.empty() : follow(target, response.location.get());
            if (next.isEmpty()) {
                return response;
            }
            target = next.get();
        }
        throw new IOException("stopped after " + MOST_REQUESTS + " redirects");
    }

    private static Optional<Target> follow(Target from, String location) throws IOException {
        URI to;
        try {
            URI base = new URI(from.tls ? "https" : "http", null, from.host, from.port, "/", null, null);
            String path = encoded(from.path).replaceFirst("\\?.*", "");
            to = base.resolve(path).resolve(location.replace(" ", "%20"));
            if (!base.getHost().equalsIgnoreCase(to.getHost())) {
                return Optional.empty();
            }
        } catch (URISyntaxException | IllegalArgumentException e) {
            throw new IOException("failed to parse Location header \"" + location + "\"", e);
        }
        boolean tls = "https".equalsIgnoreCase(to.getScheme());
        int port = to.getPort() >= 0 ? to.getPort() : tls ? 443 : 80;
        String query = to.getRawQuery() == null ? "" : "?" + to.getRawQuery();
        return Optional.of(new Target(tls, from.host, port, to.getRawPath() + query, from.headers));
    }

    private static Response ask(Target target, Duration timeout) throws IOException {
        int millis = (int) Math.max(1, timeout.toMillis());
        try (Socket plain = new DeadlineSocket(System.nanoTime() + timeout.toNanos())) {
            plain.connect(new InetSocketAddress(target.host, target.port), millis);

            Socket socket = plain;
            if (target.tls) {
                SSLSocket secured = (SSLSocket) TRUSTING.createSocket(plain, target.host, target.port, true);
                try {
                    secured.startHandshake();
                } catch (SSLException e) {
                    // its subclasses are for a server that speaks TLS
                    throw e.getClass() == SSLException.class ? new PlainHttpResponseException(e) : e;
                }
                socket = secured;
            }
            socket.getOutputStream().write(request(target).getBytes(StandardCharsets.UTF_8));
            socket.getOutputStream().flush();
            InputStream in = new BufferedInputStream(socket.getInputStream());
            int status = status(line(in));
            return REDIRECTS.contains(status) ? redirect(status, in) : new Response(status, Optional.empty(), "");
        }
    }

    /** A path as the request line has it: with a leading slash, and everything but visible ASCII percent-encoded. */
    private static String encoded(String path) {
        StringBuilder text = new StringBuilder(path.startsWith("/") ? "" : "/");
        for (byte b : path.getBytes(StandardCharsets.UTF_8)) {
            text.append(b > ' ' && b < 0x7f ? Character.toString(b) : "%%%02X".formatted(b));
        }
        return text.toString();
    }

    static String request(Target target) {
        Map<String, String> byName = new java.util.LinkedHashMap<>();
        String literal = target.host.contains(":") ? "[" + target.host + "]" : target.host;
        byName.put("host", "Host: " + literal + ":" + target.port);
        byName.put("user-agent", "User-Agent: kube-probe/1.37");
        byName.put("accept", "Accept: */*");
        List<String> more = new ArrayList<>();
        for (Map.Entry<String, String> header : target.headers) {
            String line = header.getKey() + ": " + header.getValue();
            if (byName.replace(header.getKey().toLowerCase(Locale.ROOT), line) == null) {
                more.add(line);
            }
        }

        StringBuilder request = new StringBuilder("GET " + encoded(target.path) + " HTTP/1.1\r\n");
        byName.values().forEach(line -> request.append(line).append("\r\n"));
        more.forEach(line -> request.append(line).append("\r\n"));
        return request.append("Connection: close\r\n\r\n").toString();
    }

    private static Response redirect(int status, InputStream in) throws IOException {
        Optional<String> location = Optional.empty();
        int length = 0;
        String header = line(in);
        for (int count = 0; !header.isEmpty() && count < MOST_HEADERS; count++) {
            String[] sides = header.split(":", 2);
            String value = sides.length == 2 ? sides[1].strip() : "";
            if (location.isEmpty() && sides.length == 2 && sides[0].equalsIgnoreCase("location")) {
                location = Optional.of(value);
            } else if (sides[0].equalsIgnoreCase("content-length") && value.matches("[0-9]{1,9}")) {
                length = Math.min(Integer.parseInt(value), MAX_BODY_BYTES);
            }
            header = line(in);
        }
        return new Response(status, location, new String(in.readNBytes(length), StandardCharsets.UTF_8));
    }

    private static String line(InputStream in) throws IOException {
        StringBuilder line = new StringBuilder();
        for (int c = in.read(); c >= 0 && c != '\n' && line.length() < LONGEST_LINE; c = in.read()) {
            line.append((char) c);
        }
        return line.toString().strip();
    }

    private static int status(String line) throws IOException {
        String[] parts = line.split(" ", 3);
        try {
            if (parts.length >= 2 && parts[0].startsWith("HTTP/")) {
                return Integer.parseInt(parts[1]);
            }
        } catch (NumberFormatException e) {
            // said below
        }
        throw new IOException("malformed HTTP response \"" + line + "\"");
    }

    private static SSLSocketFactory trusting() {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {new TrustAllManager()}, null);
            return context.getSocketFactory();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("TLS is not available in this Java runtime", e);
        }
    }

    /** Limits all reads together, including those of TLS. With a timeout for each read, a server could respond byte by byte for weeks. */
    private static final class DeadlineSocket extends Socket {
        private final long deadlineNanos;

        DeadlineSocket(long deadlineNanos) {
            this.deadlineNanos = deadlineNanos;
        }

        @Override
        public InputStream getInputStream() throws IOException {
            return new FilterInputStream(super.getInputStream()) {
                @Override
                public int read() throws IOException {
                    limitNextRead();
                    return in.read();
                }

                @Override
                public int read(byte[] bytes, int offset, int length) throws IOException {
                    limitNextRead();
                    return in.read(bytes, offset, length);
                }
            };
        }

        private void limitNextRead() throws IOException {
            long millis = TimeUnit.NANOSECONDS.toMillis(deadlineNanos - System.nanoTime());
            if (millis <= 0) {
                throw new SocketTimeoutException("Read timed out");
            }
            setSoTimeout((int) Math.min(millis, Integer.MAX_VALUE));
        }
    }

    private static final class TrustAllManager extends X509ExtendedTrustManager {
        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, javax.net.ssl.SSLEngine engine) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, javax.net.ssl.SSLEngine engine) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}

package org.nakhoda.dist.console;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.regex.Pattern;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.status.Reason;
import org.nakhoda.dist.console.MasterSelector.Line;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One connection of a browser, and the one to a master that it is carried on. One thread takes the requests there, another brings the
 * answers back; when either side ends, both do. After an upgrade, bytes are carried as they are.
 */
final class ProxyConnection implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ProxyConnection.class);

    /** A page whose own name has been made to mean this machine (DNS rebinding) still says that name. Any port: ssh may bring another. */
    private static final Pattern OF_THIS_MACHINE =
            Pattern.compile("(?i)(localhost|127\\.0\\.0\\.1|\\[::1])(:\\d{1,5})?");

    private static final int BUFFER = 16 * 1024;
    private static final int HEX = 16;
    private static final byte[] LINE_END = {'\r', '\n'};

    private final Socket browser;
    private final MasterSelector masters;
    private final CookieIsolation cookies;
    private final Executor threads;

    /** Requests that have no answer yet. */
    private final Queue<HttpHead> asked = new ConcurrentLinkedQueue<>();

    /** Null before the first request. */
    private volatile Line line;

    ProxyConnection(Socket browser, MasterSelector masters, CookieIsolation cookies, Executor threads) {
        this.browser = browser;
        this.masters = masters;
        this.cookies = cookies;
        this.threads = threads;
    }

    /** Returns when the conversation is over. */
    void carryRequests() {
        try {
            browser.setTcpNoDelay(true);
            InputStream in = new BufferedInputStream(browser.getInputStream());
            for (HttpHead request = HttpHead.read(in); admit(request); request = HttpHead.read(in)) {
                OutputStream out = line.tls().getOutputStream();
                asked.add(request);
                forMaster(request).write(out);
                copy(in, out, request.length());
                if (upgrades(request)) {
                    in.transferTo(out);
                }
            }
        } catch (IOException e) {
            LOG.debug("Browser connection closed: {}", e.toString());
        } finally {
            close();
        }
    }

    /** @return false if it has been refused */
    private boolean admit(HttpHead request) throws IOException {
        if (!OF_THIS_MACHINE.matcher(request.header("host")).matches()
                || !request.word(1).startsWith("/")) {
            return refuse(Reason.FORBIDDEN, "this console accepts only the host name localhost");
        }
        if (!request.header("transfer-encoding").isEmpty()) {
            return refuse(Reason.BAD_REQUEST, "a request with a body must have a Content-Length header");
        }
        if (line == null) {
            try {
                line = masters.connect();
            } catch (IOException e) {
                // a page that is open says that no master answers if nothing does; any answer is a master's to it
                boolean ofOpenPage = !request.header("x-nakhoda-console").isEmpty();
                return !ofOpenPage && refuse(Reason.SERVICE_UNAVAILABLE, e.getMessage());
            }
            threads.execute(this::carryAnswers);
        }
        return true;
    }

    private boolean refuse(Reason reason, String why) throws IOException {
        byte[] status = Json.bytes(ApiException.of(reason, why).toStatus());
        new HttpHead(
                        "HTTP/1.1 " + reason.code() + " Refused",
                        List.of(
                                Map.entry("Content-Type", "application/json"),
                                Map.entry("Content-Length", Integer.toString(status.length)),
                                Map.entry("Connection", "close")))
                .write(browser.getOutputStream());
        browser.getOutputStream().write(status);
        return false;
    }

    private static boolean upgrades(HttpHead request) {
        return request.header("upgrade").equalsIgnoreCase("websocket");
    }

    private HttpHead forMaster(HttpHead request) {
        List<Map.Entry<String, String>> headers =
                new ArrayList<>(request.changing("cookie", cookies::uncovered).headers());
        headers.removeIf(header -> header.getKey().toLowerCase(Locale.ROOT).startsWith("x-forwarded-"));
        headers.add(Map.entry("X-Forwarded-Proto", "http"));
        return new HttpHead(request.line(), headers);
    }

    private void carryAnswers() {
        try {
            InputStream in = new BufferedInputStream(line.tls().getInputStream(), BUFFER);
            OutputStream out = browser.getOutputStream();
            boolean goesOn = true;
            while (goesOn) {
                HttpHead answer = HttpHead.read(in);
                answer.changing("set-cookie", cookies::covered).write(out);
                goesOn = answer.word(1).equals("100") || carryBody(asked.poll(), answer, in, out);
            }
        } catch (IOException e) {
            LOG.debug("Connection to {} closed: {}", line.master(), e.toString());
        } finally {
            close();
        }
    }

    /**
     * @param request null for an answer that nobody has asked for
     * @return whether another answer may follow
     */
    private static boolean carryBody(HttpHead request, HttpHead answer, InputStream in, OutputStream out)
            throws IOException {
        if (request == null || request.word(0).equals("HEAD") || answer.word(1).matches("204|304")) {
            return request != null;
        }
        if (answer.header("transfer-encoding").equalsIgnoreCase("chunked")) {
            copyChunks(in, out);
        } else if (answer.length() >= 0 && !answer.word(1).equals("101")) {
            copy(in, out, answer.length());
        } else {
            in.transferTo(out);
            return false;
        }
        return !upgrades(request);
    }

    /** The masters send no trailers. */
    private static void copyChunks(InputStream in, OutputStream out) throws IOException {
        long size;
        do {
            String digits = HttpHead.line(in, HEX);
            if (!digits.matches("\\p{XDigit}{1,15}")) {
                throw new IOException("an HTTP chunk has no size");
            }
            size = Long.parseLong(digits, HEX);
            out.write((digits + "\r\n").getBytes(StandardCharsets.US_ASCII));
            copy(in, out, size + LINE_END.length);
        } while (size > 0);
    }

    private static void copy(InputStream in, OutputStream out, long length) throws IOException {
        byte[] buffer = new byte[(int) Math.max(0, Math.min(BUFFER, length))];
        long left = length;
        while (left > 0) {
            int count = in.read(buffer, 0, (int) Math.min(buffer.length, left));
            if (count < 0) {
                throw new EOFException("the HTTP body is truncated");
            }
            out.write(buffer, 0, count);
            left -= count;
        }
    }

    /** Empty before the first request. */
    Optional<URI> master() {
        return Optional.ofNullable(line).map(Line::master);
    }

    /** From any thread, any number of times. */
    @Override
    public void close() {
        try (Socket near = browser;
                Socket far = line == null ? null : line.plain()) {
            asked.clear();
        } catch (IOException e) {
            LOG.debug("Connection failed: {}", e.toString());
        }
    }
}

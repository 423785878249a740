package org.nakhoda.apiserver.transport.servlet;

import jakarta.inject.Inject;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.status.Reason;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.ApiResponse.Body;
import org.nakhoda.apiserver.request.RequestUri;
import org.nakhoda.apiserver.request.StreamedRequestBody;
import org.nakhoda.apiserver.request.UpgradeHeaders;
import org.nakhoda.apiserver.server.ApiServerLifecycle;
import org.nakhoda.apiserver.server.HttpFrontend;
import org.nakhoda.apiserver.transport.http.BufferedRequestBody;
import org.nakhoda.apiserver.transport.http.HttpResponsePreparer;
import org.nakhoda.apiserver.transport.http.HttpToApiAdapter;
import org.nakhoda.apiserver.transport.http.RequestHead;
import org.nakhoda.apiserver.transport.websocket.WebSocketFrameEncoder;

/** The API at the application server's own port, where that is open: the same JAX-RS application. */
public class ApiServlet extends HttpServlet {
    private static final long serialVersionUID = 1;
    private static final String CERTIFICATES = "jakarta.servlet.request.X509Certificate";

    /** Each has two threads. */
    private final Semaphore tunnels = new Semaphore(500);

    @Inject
    private transient MasterBean bean;

    @Override
    protected void service(HttpServletRequest request, HttpServletResponse response)
            throws IOException, ServletException {
        ApiServerLifecycle master = bean.master();
        Optional<HttpFrontend> entrance = master.entrance();
        RequestHead head = head(request, entrance);
        ApiResponse answer;
        try {
            answer = answer(
                    request,
                    head,
                    entrance.orElseThrow(
                            () -> ApiException.of(Reason.SERVICE_UNAVAILABLE, "the API server is starting")));
        } catch (ApiException e) {
            answer = HttpResponsePreparer.of(head, ApiResponse.of(e));
        }
        if (answer.body() instanceof Body.Upgraded && !tunnels.tryAcquire()) {
            answer.body().drop();
            answer = HttpResponsePreparer.of(
                    head,
                    ApiResponse.of(ApiException.of(
                            Reason.TOO_MANY_REQUESTS,
                            "too many WebSockets and streams are open at the application server's port: use the API server's own port, "
                                    + entrance.orElseThrow().netty().port())));
        }
        response.setStatus(answer.status());
        answer.eachHeader(response::addHeader);
        if (answer.body() instanceof Body.Whole whole) {
            if (HttpResponsePreparer.length(answer) >= 0) {
                response.setContentLength(whole.bytes().length);
            }
            response.getOutputStream().write(whole.bytes());
        } else if (answer.body() instanceof Body.Streamed streamed) {
            streamed.writer().write(response.getOutputStream());
        } else if (answer.body() instanceof Body.Upgraded) {
            upgrade(request, answer, master.framesExecutor());
            // or else Payara keeps the head until there is a first message
            response.flushBuffer();
        } else {
            ServletStreamWriter.start(
                    request.startAsync(), ((Body.Frames) answer.body()).source(), master.framesExecutor());
        }
    }

    private void upgrade(HttpServletRequest request, ApiResponse answer, Executor threads)
            throws IOException, ServletException {
        Body.Tunnel far = answer.body() instanceof Body.Messages messages
                ? WebSocketFrameEncoder.of(messages)
                : (Body.Tunnel) answer.body();
        Body.Tunnel counted = new Body.Tunnel(far.in(), far.out(), () -> {
            tunnels.release();
            far.end().run();
        });
        try {
            request.upgrade(ServletTunnel.class)
                    .carry(
                            counted,
                            UpgradeHeaders.WEBSOCKET.equalsIgnoreCase(
                                    answer.headers().get("Upgrade")),
                            threads);
        } catch (IOException | ServletException | RuntimeException e) {
            counted.drop();
            throw e;
        }
    }

    private static ApiResponse answer(HttpServletRequest request, RequestHead head, HttpFrontend entrance)
            throws IOException {
        HttpToApiAdapter api = entrance.api();
        long length = request.getContentLengthLong();
        String connection = String.join(",", Collections.list(request.getHeaders("connection")));
        if (!UpgradeHeaders.asked(head.header("upgrade"), connection).isEmpty()) {
            // to Payara all that follows the head is its body, which would never end
            return api.answer(head, new byte[0], null);
        }
        if (api.isPassedOn(head) && (length > 0 || head.header("transfer-encoding") != null)) {
            return api.answer(head, new byte[0], new StreamedRequestBody(request.getInputStream(), length));
        }
        return api.answer(head, body(request.getInputStream()), null);
    }

    private static byte[] body(InputStream in) throws IOException {
        BufferedRequestBody body = new BufferedRequestBody();
        byte[] piece = new byte[8192];
        int count = in.read(piece);
        while (count >= 0 && body.add(ByteBuffer.wrap(piece, 0, count))) {
            count = in.read(piece);
        }
        if (body.isTooLarge()) {
            throw BufferedRequestBody.tooLarge();
        }
        return body.bytes();
    }

    private static RequestHead head(HttpServletRequest request, Optional<HttpFrontend> entrance) {
        List<Map.Entry<String, String>> headers = Collections.list(request.getHeaderNames()).stream()
                .map(name -> name.toLowerCase(Locale.ROOT))
                .distinct()
                .flatMap(name ->
                        Collections.list(request.getHeaders(name)).stream().map(value -> Map.entry(name, value)))
                .collect(Collectors.toCollection(ArrayList::new));
        // after what a proxy before this server has said, which counts first
        headers.add(Map.entry("x-forwarded-proto", request.isSecure() ? "https" : "http"));
        if (!request.getContextPath().isEmpty()) {
            headers.add(Map.entry("x-forwarded-prefix", request.getContextPath()));
        }
        String path = request.getRequestURI().substring(request.getContextPath().length());
        RequestUri uri = RequestUri.ofWire(new RequestUri(path, request.getQueryString()).toString());
        // the application server may trust authorities that have no say in this cluster
        X509Certificate[] chain = (X509Certificate[]) request.getAttribute(CERTIFICATES);
        boolean ours = chain != null
                && chain.length > 0
                && entrance.isPresent()
                && entrance.get().identity().trusts(chain);
        return new RequestHead(request.getMethod(), uri, headers, ours ? chain[0] : null, request.getRemoteAddr());
    }
}

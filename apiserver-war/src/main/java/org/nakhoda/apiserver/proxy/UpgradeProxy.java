package org.nakhoda.apiserver.proxy;

import java.io.IOException;
import java.net.Socket;
import java.util.Map;
import java.util.function.Function;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.status.Reason;
import org.nakhoda.apiserver.extension.client.ServiceEndpoints.Endpoint;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.ApiResponse.Body;
import org.nakhoda.apiserver.request.PercentEncoding;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Proxies a client's HTTP Upgrade to another server. Once that has switched protocols, the answer is the connection to it. */
final class UpgradeProxy {
    private static final Logger LOG = LoggerFactory.getLogger(UpgradeProxy.class);

    /** Without it, closing a TLS socket waits for a write that may never end. */
    private static final int LINGER_SECONDS = 1;

    private UpgradeProxy() {}

    /**
     * @param unreachable what a client learns when no server can be reached
     * @throws ApiException if that is so, or the server does not switch and does not say why
     */
    static ApiResponse pass(
            ApiRequest request, ProxyDestination passage, Function<Exception, ApiException> unreachable) {
        IOException fault = null;
        for (Endpoint server : passage.servers()) {
            Socket socket;
            try {
                socket = passage.dialer().dial(server.address(), server.port());
            } catch (IOException e) {
                fault = e;
                continue;
            }
            ApiResponse answer = null;
            try {
                answer = ask(socket, server, request, passage);
                return answer;
            } catch (IOException e) {
                throw unreachable.apply(e);
            } finally {
                if (answer == null || answer.status() != ApiResponse.SWITCHING) {
                    close(socket);
                }
            }
        }
        throw unreachable.apply(fault);
    }

    private static ApiResponse ask(Socket socket, Endpoint server, ApiRequest request, ProxyDestination passage)
            throws IOException {
        String upgrade = request.headers().get("upgrade");
        UpgradeHandshake.Answer answer = UpgradeHandshake.perform(
                socket,
                server.uri(passage.scheme()).getAuthority(),
                request.method(),
                PercentEncoding.repaired(passage.asked()),
                upgrade,
                EndToEndHeaders.ofRequest(request, passage));
        Map<String, String> headers = EndToEndHeaders.ofAnswer(answer.headers());
        headers.remove("Content-Length");
        headers.remove("Content-Type");
        if (answer.switched()) {
            socket.setSoTimeout(0);
            socket.setSoLinger(true, LINGER_SECONDS);
            headers.put("Connection", "Upgrade");
            headers.put("Upgrade", answer.header("upgrade", upgrade));
            return new ApiResponse(
                    answer.status(),
                    headers,
                    new Body.Tunnel(answer.stream(), socket.getOutputStream(), () -> close(socket)));
        }
        if (answer.status() < 400) {
            throw ApiException.of(Reason.INTERNAL_ERROR, "invalid upgrade response: status code " + answer.status());
        }
        return new ApiResponse(
                answer.status(),
                headers,
                new Body.Whole(answer.header("content-type", "text/plain; charset=utf-8"), answer.body()));
    }

    private static void close(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            LOG.debug("Connection to {} failed: {}", socket.getRemoteSocketAddress(), e.toString());
        }
    }
}

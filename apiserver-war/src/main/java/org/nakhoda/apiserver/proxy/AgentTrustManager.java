package org.nakhoda.apiserver.proxy;

import java.net.Socket;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.X509ExtendedTrustManager;
import org.nakhoda.api.net.IpAddress;
import org.nakhoda.api.x509.Subject;

/**
 * Accepts an agent only if its certificate has the identity of the node that was dialled. A node chooses its own address, so it could
 * otherwise send the API server, with its credentials, to another node's agent.
 *
 * <p>TLS only knows the host and port. Each is bound to one node for the life of this object, which keeps the check valid for pooled
 * connections and resumed sessions.
 */
final class AgentTrustManager extends X509ExtendedTrustManager {
    private static final int MAX_BINDINGS = 16_384;

    private final X509ExtendedTrustManager caTrust;
    private final Map<String, String> nodes = new ConcurrentHashMap<>();

    /** @param caTrust checks the chain and the address */
    AgentTrustManager(X509ExtendedTrustManager caTrust) {
        this.caTrust = caTrust;
    }

    /** @return false if the agent's host and port are bound to another node, or there is no capacity left */
    boolean bind(AgentAddress agent) {
        String endpoint = endpoint(agent.host(), agent.port());
        return agent.node()
                .equals(nodes.computeIfAbsent(endpoint, free -> nodes.size() < MAX_BINDINGS ? agent.node() : null));
    }

    private static String endpoint(String host, int port) {
        String bare = host.startsWith("[") && host.endsWith("]") ? host.substring(1, host.length() - 1) : host;
        return IpAddress.tryParse(bare)
                        .map(address -> address.unmapped().toString())
                        .orElseGet(() -> bare.toLowerCase(Locale.ROOT))
                + " " + port;
    }

    private void requireNode(X509Certificate certificate, SSLSession session) throws CertificateException {
        String node = nodes.get(endpoint(session.getPeerHost(), session.getPeerPort()));
        if (node == null || !Subject.of(certificate).nodeName().equals(Optional.of(node))) {
            throw new CertificateException("the server's certificate does not belong to " + Subject.NODE_PREFIX + node);
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        caTrust.checkServerTrusted(chain, type, socket);
        requireNode(chain[0], ((SSLSocket) socket).getHandshakeSession());
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        caTrust.checkServerTrusted(chain, type, engine);
        requireNode(chain[0], engine.getHandshakeSession());
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        throw new CertificateException("cannot verify a node agent without its connection");
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        throw new CertificateException("only servers are checked here");
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        checkClientTrusted(chain, type);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        checkClientTrusted(chain, type);
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return caTrust.getAcceptedIssuers();
    }
}

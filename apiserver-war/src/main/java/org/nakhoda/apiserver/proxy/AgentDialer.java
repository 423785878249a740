package org.nakhoda.apiserver.proxy;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Executor;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.nakhoda.client.certificate.KubeletCa;
import org.nakhoda.client.connect.HttpClients;
import org.nakhoda.db.identity.ReloadingKeyManager;

/**
 * Connects to agents with the API server's kubelet-client certificate. An agent must show a certificate for the address and the node
 * that were dialled. It comes from the kubelet CA or, if the agent has not replaced that of an earlier release, from the cluster CA.
 */
public final class AgentDialer {
    private static final int MAX_POOLS = 8;

    private final ReloadingKeyManager identity;
    private final X509ExtendedTrustManager caTrust;
    private final Executor executor;
    private final Object poolsLock = new Object();

    /** There is more than one only after several nodes have had the same host and port. The oldest comes first. */
    @GuardedBy("poolsLock")
    private final Deque<Pool> pools = new ArrayDeque<>();

    /** How often the client certificate had been replaced when the pools were created. */
    @GuardedBy("poolsLock")
    private int renewals;

    /** Connections and TLS sessions that were all verified by the same bindings. */
    private record Pool(AgentTrustManager trust, HttpClient http, RawConnectionDialer dialer) {}

    private AgentDialer(ReloadingKeyManager identity, X509ExtendedTrustManager caTrust, Executor executor) {
        this.identity = identity;
        this.caTrust = caTrust;
        this.executor = executor;
    }

    /**
     * @param pki holds ca.crt, kubelet-ca.crt, apiserver-kubelet-client.crt and apiserver-kubelet-client.key
     * @throws IOException if a file cannot be read or is not what it is named after
     */
    public static AgentDialer load(Path pki, Executor executor) throws IOException {
        Path kubeletCa = pki.resolve(KubeletCa.FILE);
        String trusted = Files.readString(pki.resolve("ca.crt")) + "\n"
                + (Files.exists(kubeletCa) ? Files.readString(kubeletCa) : "");
        try {
            return new AgentDialer(
                    PemClientCertificate.load(
                            pki.resolve("apiserver-kubelet-client.crt"), pki.resolve("apiserver-kubelet-client.key")),
                    (X509ExtendedTrustManager)
                            PemClientCertificate.trusting(trusted.getBytes(StandardCharsets.UTF_8))[0],
                    executor);
        } catch (GeneralSecurityException e) {
            throw new IOException("the certificates for reaching node agents in " + pki + " cannot be used: " + e, e);
        }
    }

    /** A client for requests to this agent only. */
    HttpClient http(AgentAddress agent) {
        return pool(agent).http();
    }

    /** A dialer for connections to this agent only. */
    RawConnectionDialer dialer(AgentAddress agent) {
        return pool(agent).dialer();
    }

    private Pool pool(AgentAddress agent) {
        int current = identity.renewals();
        synchronized (poolsLock) {
            if (current > renewals) {
                // connections and resumed sessions would keep the former certificate, which may be revoked
                renewals = current;
                pools.clear();
            }
            for (Pool pool : pools) {
                if (pool.trust().bind(agent)) {
                    return pool;
                }
            }
            if (pools.size() == MAX_POOLS) {
                pools.removeFirst(); // its open requests go on; the client ends when it is garbage collected
            }
            Pool pool = newPool();
            pool.trust().bind(agent);
            pools.addLast(pool);
            return pool;
        }
    }

    private Pool newPool() {
        AgentTrustManager trust = new AgentTrustManager(caTrust);
        SSLContext tls;
        try {
            tls = SSLContext.getInstance("TLS");
            tls.init(new KeyManager[] {identity}, new TrustManager[] {trust}, null);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("TLS is not available", e);
        }
        return new Pool(
                trust,
                HttpClients.build(HttpClient.newBuilder()
                        .sslContext(tls)
                        .executor(executor)
                        .version(HttpClient.Version.HTTP_1_1)
                        .connectTimeout(RawConnectionDialer.TIMEOUT)),
                RawConnectionDialer.tls(tls, demanded -> demanded.setEndpointIdentificationAlgorithm("HTTPS")));
    }
}

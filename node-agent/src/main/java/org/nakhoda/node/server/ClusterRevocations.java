package org.nakhoda.node.server;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.retry.Backoff;
import org.nakhoda.api.retry.RetryDelays;
import org.nakhoda.api.revocation.IssuedCertificate;
import org.nakhoda.api.revocation.IssuedCertificateKind;
import org.nakhoda.api.revocation.Revocation;
import org.nakhoda.api.revocation.RevocationKind;
import org.nakhoda.client.informer.ProjectingInformer;
import org.nakhoda.client.queue.ObjectName;
import org.nakhoda.client.write.UntypedObjectClient;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The agent's copy of the cluster's revocations. Of the inventory it follows only the masters' current certificates, because these
 * are the ones that the agent accepts.
 */
public final class ClusterRevocations implements Revocation.Lookup, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterRevocations.class);
    private static final Backoff RETRY = new Backoff(Duration.ofMillis(500), Duration.ofSeconds(7));
    private static final Duration RETRY_UNSUPPORTED = Duration.ofSeconds(15);

    private final KubernetesClient client;
    private final Executor executor;
    private final RetryDelays retries = new RetryDelays(RETRY);
    private final RevokedCertificateGuard access = new RevokedCertificateGuard(this);
    private final ProjectingInformer<Revocation> revocations;
    private final ProjectingInformer<IssuedCertificate> inUse;
    private volatile boolean closed;

    /** @param executor may block */
    public ClusterRevocations(KubernetesClient client, Executor executor) {
        this.client = client;
        this.executor = executor;
        this.revocations = new ProjectingInformer<>(
                client,
                RevocationKind.PATH,
                executor,
                json -> Optional.of(Revocation.read(Json.parse(json))),
                this::changed);
        this.inUse = new ProjectingInformer<>(
                client,
                IssuedCertificateKind.PATH,
                IssuedCertificateKind.IN_USE + "=true",
                executor,
                json -> Optional.of(IssuedCertificate.read(Json.parse(json))),
                this::changed);
    }

    /** Starts following the API server, and returns the check that uses the result. */
    public RevokedCertificateGuard start() {
        executor.execute(this::probe);
        return access;
    }

    /** Masters of an earlier release have no revocations, and respond with 403 or 404. */
    private void probe() {
        if (closed) {
            return;
        }
        Duration retry = RETRY_UNSUPPORTED;
        try {
            if (new UntypedObjectClient(client)
                    .get(RevocationKind.PATH + "?limit=1")
                    .isPresent()) {
                revocations.start();
                inUse.start();
                return;
            }
            access.update();
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_FORBIDDEN) {
                access.update();
            } else {
                retry = retries.next();
            }
            LOG.debug("Failed to list certificate revocations, retrying in {}: {}", retry, e.getMessage());
        }
        CompletableFuture.delayedExecutor(retry.toMillis(), TimeUnit.MILLISECONDS, executor)
                .execute(this::probe);
    }

    private void changed() {
        if (revocations.isSynced() && inUse.isSynced()) {
            access.update();
        }
    }

    /** Empty until the exemptions are known as well. */
    @Override
    public Optional<Revocation> revocation(String name) {
        return inUse.isSynced() ? revocations.get(ObjectName.clusterScoped(name)) : Optional.empty();
    }

    @Override
    public Optional<IssuedCertificate> issued(String serialNumber) {
        return inUse.get(ObjectName.clusterScoped(serialNumber));
    }

    @Override
    public void close() {
        closed = true;
        revocations.stop();
        inUse.stop();
    }
}

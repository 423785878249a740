package org.nakhoda.apiserver.monitoring.metrics;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import org.nakhoda.api.catalogue.Catalogue;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.apiserver.monitoring.metrics.RequestMetrics.Target;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.RequestInfo;
import org.nakhoda.apiserver.request.RequestObserver;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Measures every request with kube-apiserver's label values, and logs it at DEBUG. */
public final class RequestMetricsObserver implements RequestObserver {
    private static final Logger LOG = LoggerFactory.getLogger(RequestMetricsObserver.class);
    private static final Target OTHER = new Target("other", "", "", "", "", "");
    private static final Target READ = new Target("GET", "", "", "", "", "");

    private final RequestMetrics metrics;
    private final Catalogue catalogue;
    private final InstantSource clock;

    public RequestMetricsObserver(RequestMetrics metrics, Catalogue catalogue, InstantSource clock) {
        this.metrics = metrics;
        this.catalogue = catalogue;
        this.clock = clock;
    }

    @Override
    public void started(RequestInfo target) {
        if (target.longRunning()) {
            metrics.longRunningStarted(labels(target, type(target), false));
        } else {
            metrics.started(!target.readOnly());
        }
    }

    @Override
    public void answered(ApiRequest request, RequestInfo target, Outcome outcome) {
        Optional<ResourceType> type = type(target);
        Target labels =
                labels(target, type, request.header("content-type").orElse("").startsWith("application/apply-patch+"));
        if (!target.longRunning()) {
            metrics.finished(
                    labels,
                    !target.readOnly(),
                    !target.readOnly() && request.query().containsKey("dryRun"),
                    outcome);
        }
        if (outcome.status() < 400
                && type.filter(served -> !served.deprecation().isEmpty()).isPresent()) {
            metrics.deprecated(labels);
        }
        X509Certificate certificate = request.credentials().clientCertificate();
        if (certificate != null) {
            metrics.clientCertificate(
                    Duration.between(clock.instant(), certificate.getNotAfter().toInstant()));
        }
        if (LOG.isDebugEnabled()) {
            LOG.debug(
                    "{} {} by {}: {} in {} us",
                    request.method(),
                    request.pathText(),
                    request.caller() == null ? "?" : request.caller().name(),
                    outcome.status(),
                    outcome.nanos() / 1_000);
        }
    }

    @Override
    public void ended(RequestInfo target, int status) {
        metrics.longRunningFinished(labels(target, type(target), false), status);
    }

    private Optional<ResourceType> type(RequestInfo target) {
        return target.resourceRequest()
                ? catalogue
                        .byResource(target.group(), target.version(), target.resource())
                        .filter(type -> target.subresource().isEmpty()
                                || type.subresources().contains(target.subresource()))
                : Optional.empty();
    }

    private static Target labels(RequestInfo target, Optional<ResourceType> type, boolean apply) {
        if (type.isEmpty()) {
            return !target.resourceRequest() && target.verb().equals("get") ? READ : OTHER;
        }
        String scope = !target.name().isEmpty() || target.verb().equals("create")
                ? "resource"
                : target.namespace().isEmpty() ? "cluster" : "namespace";
        return new Target(
                verb(target, apply), target.group(), target.version(), target.resource(), target.subresource(), scope);
    }

    private static String verb(RequestInfo target, boolean apply) {
        if (target.longRunning() && !target.watch()) {
            return "CONNECT";
        }
        return switch (target.verb()) {
            case "get" -> "GET";
            case "list" -> target.name().isEmpty() ? "LIST" : "GET";
            case "watch" -> "WATCH";
            case "create" -> "POST";
            case "update" -> "PUT";
            case "patch" -> apply ? "APPLY" : "PATCH";
            case "delete", "deletecollection" -> "DELETE";
            default -> OTHER.verb();
        };
    }
}

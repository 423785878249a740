package org.nakhoda.apiserver.extension.customresource;

import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import org.nakhoda.api.apiextensions.VersionConverter;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.status.Reason;
import org.nakhoda.apiserver.extension.client.ExtensionClient;
import org.nakhoda.apiserver.extension.client.ServiceEndpoints;
import org.nakhoda.apiserver.extension.client.WebhookClientConfig;
import org.nakhoda.client.connect.BoundedBody;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Conversion strategy Webhook: a server outside converts between the versions of a declared kind. */
public final class ConversionWebhookClient implements VersionConverter.Source {
    private static final int TIMEOUT_SECONDS = 30;
    /** By how much a response may exceed twice the request. */
    private static final int GROWTH_BYTES = 16 << 20;

    private static final String QUERY = "?timeout=" + TIMEOUT_SECONDS + "s";

    private final ExtensionClient clients;
    private final ServiceEndpoints services;

    public ConversionWebhookClient(ExtensionClient clients, ServiceEndpoints services) {
        this.clients = clients;
        this.services = services;
    }

    @Override
    public VersionConverter of(JsonNode definition) {
        JsonNode conversion = definition.path("spec").path("conversion");
        return JsonTreeAccessors.text(conversion, "strategy").equals("Webhook")
                ? new Webhook(conversion.path("webhook"))
                : VersionConverter.NONE;
    }

    private final class Webhook implements VersionConverter {
        private final JsonNode declared;

        Webhook(JsonNode declared) {
            this.declared = declared;
        }

        @Override
        public boolean isRemote() {
            return true;
        }

        @Override
        public List<ObjectNode> convert(List<ObjectNode> objects, String apiVersion) {
            ConversionReviewCodec review =
                    new ConversionReviewCodec(declared.path("conversionReviewVersions"), objects, apiVersion);
            try {
                return review.read(ask(review.body()));
            } catch (FailedConversionException | ApiException e) {
                throw failed(objects, e.getMessage());
            }
        }

        private byte[] ask(byte[] body) throws FailedConversionException {
            WebhookClientConfig server = WebhookClientConfig.resolve(declared.path("clientConfig"), services, QUERY);
            HttpRequest question = HttpRequest.newBuilder(server.uri())
                    .header("Content-Type", "application/json")
                    .header("Accept", "application/json")
                    .timeout(Duration.ofSeconds(TIMEOUT_SECONDS))
                    .POST(HttpRequest.BodyPublishers.ofByteArray(body))
                    .build();
            try {
                HttpResponse<byte[]> answer = clients.client(server.peer())
                        .sendAsync(question, BoundedBody.bytes(2L * body.length + GROWTH_BYTES))
                        .orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                        .join();
                if (answer.statusCode() != 200) {
                    throw new FailedConversionException("Post \"" + server.shown() + "\": responded with status "
                            + answer.statusCode() + ": " + beginning(answer.body()));
                }
                return answer.body();
            } catch (CompletionException e) {
                throw new FailedConversionException("Post \"" + server.shown() + "\": " + why(e.getCause()));
            }
        }
    }

    /** Kubernetes names the first object's kind, in the version from which it was to be converted. */
    private static ApiException failed(List<ObjectNode> objects, String why) {
        ObjectNode first = objects.get(0);
        return ApiException.of(
                Reason.INTERNAL_ERROR,
                "conversion webhook for " + JsonTreeAccessors.text(first, "apiVersion") + ", Kind="
                        + JsonTreeAccessors.text(first, "kind") + " failed: " + why);
    }

    private static String why(Throwable failure) {
        return failure.getMessage() == null ? failure.getClass().getSimpleName() : failure.getMessage();
    }

    private static String beginning(byte[] body) {
        return new String(body, 0, Math.min(body.length, 256), StandardCharsets.UTF_8);
    }
}

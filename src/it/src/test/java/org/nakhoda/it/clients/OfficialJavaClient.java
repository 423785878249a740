package org.nakhoda.it.clients;

import io.kubernetes.client.openapi.ApiClient;
import io.kubernetes.client.openapi.ApiException;
import io.kubernetes.client.openapi.apis.CoreV1Api;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.util.ClientBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Map;
import okhttp3.Protocol;
import okhttp3.Request;
import okhttp3.Response;

/** The official Java client's typed calls, over OkHttp, which does all of a call on the caller's thread. */
final class OfficialJavaClient implements Client {
    private final ThreadLocal<Step> sending = new ThreadLocal<>();
    private final ThreadLocal<Response> received = new ThreadLocal<>();
    private final String namespace;
    private final CoreV1Api api;

    OfficialJavaClient(Target target) throws IOException {
        ApiClient client = new ClientBuilder()
                .setBasePath(target.server().toString())
                .setCertificateAuthority(Files.readAllBytes(target.authority()))
                .setReadTimeout(PATIENCE)
                .build();
        client.setHttpClient(client.getHttpClient()
                .newBuilder()
                .retryOnConnectionFailure(false)
                .writeTimeout(PATIENCE)
                .addInterceptor(chain -> {
                    Request.Builder request = chain.request().newBuilder();
                    sending.get().headers().forEach(request::header);
                    received.set(chain.proceed(request.build()));
                    return received.get();
                })
                .build());
        namespace = target.namespace();
        api = new CoreV1Api(client);
    }

    @Override
    public Answer send(Step step) throws ApiException {
        sending.set(step);
        String value = "";
        try {
            value = call(step);
        } catch (ApiException e) {
            if (e.getCause() != null || e.getCode() < 400) {
                throw e;
            }
        }
        Response response = received.get();
        return new Answer(response.code(), response.protocol() == Protocol.HTTP_2 ? HTTP_2 : HTTP_1, value);
    }

    private String call(Step step) throws ApiException {
        V1ConfigMap body =
                new V1ConfigMap().metadata(new V1ObjectMeta().name(step.name())).data(Map.of("value", step.value()));
        return switch (step.verb()) {
            case "POST" -> value(api.createNamespacedConfigMap(namespace, body).execute());
            case "PUT" ->
                value(api.replaceNamespacedConfigMap(step.name(), namespace, body)
                        .execute());
            case "DELETE" -> {
                api.deleteNamespacedConfigMap(step.name(), namespace).execute();
                yield "";
            }
            default -> value(api.readNamespacedConfigMap(step.name(), namespace).execute());
        };
    }

    private static String value(V1ConfigMap map) {
        return map.getData().get("value");
    }

    @Override
    public void close() {
        api.getApiClient().getHttpClient().connectionPool().evictAll();
    }
}

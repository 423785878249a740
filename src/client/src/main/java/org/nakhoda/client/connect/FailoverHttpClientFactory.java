package org.nakhoda.client.connect;

import io.fabric8.kubernetes.client.jdkhttp.JdkHttpClientFactory;
import java.net.Authenticator;
import java.net.CookieHandler;
import java.net.ProxySelector;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import org.nakhoda.client.metrics.RestClientMetrics;

/** Makes clients of the JDK's as always, each within a {@link FailoverHttpClient}. */
final class FailoverHttpClientFactory extends JdkHttpClientFactory {
    private final ApiServerSelector servers;
    private final ClientCertificateReloader identity;
    private final CertificateReloadingHttpClient.Certificates certificates;
    private final Optional<RestClientMetrics> metrics;

    FailoverHttpClientFactory(
            ApiServerSelector servers,
            ClientCertificateReloader identity,
            CertificateReloadingHttpClient.Certificates certificates,
            Optional<RestClientMetrics> metrics) {
        this.metrics = metrics;
        this.servers = servers;
        this.identity = identity;
        this.certificates = certificates;
    }

    @Override
    protected HttpClient.Builder createNewHttpClientBuilder() {
        return new Builder(super.createNewHttpClientBuilder(), this);
    }

    private record Builder(HttpClient.Builder builder, FailoverHttpClientFactory factory)
            implements HttpClient.Builder {
        @Override
        public HttpClient.Builder cookieHandler(CookieHandler cookies) {
            builder.cookieHandler(cookies);
            return this;
        }

        @Override
        public HttpClient.Builder connectTimeout(Duration duration) {
            builder.connectTimeout(duration);
            return this;
        }

        @Override
        public HttpClient.Builder sslContext(SSLContext context) {
            builder.sslContext(context);
            return this;
        }

        @Override
        public HttpClient.Builder sslParameters(SSLParameters parameters) {
            builder.sslParameters(parameters);
            return this;
        }

        @Override
        public HttpClient.Builder executor(Executor executor) {
            builder.executor(executor);
            return this;
        }

        @Override
        public HttpClient.Builder followRedirects(HttpClient.Redirect policy) {
            builder.followRedirects(policy);
            return this;
        }

        @Override
        public HttpClient.Builder version(HttpClient.Version version) {
            builder.version(version);
            return this;
        }

        @Override
        public HttpClient.Builder priority(int priority) {
            builder.priority(priority);
            return this;
        }

        @Override
        public HttpClient.Builder proxy(ProxySelector proxies) {
            builder.proxy(proxies);
            return this;
        }

        @Override
        public HttpClient.Builder authenticator(Authenticator authenticator) {
            builder.authenticator(authenticator);
            return this;
        }

        @Override
        public HttpClient build() {
            return new FailoverHttpClient(
                    new CertificateReloadingHttpClient(builder, factory.identity, factory.certificates),
                    factory.servers,
                    factory.metrics);
        }
    }
}

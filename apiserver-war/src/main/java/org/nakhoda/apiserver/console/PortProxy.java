package org.nakhoda.apiserver.console;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.status.Reason;
import org.nakhoda.apiserver.console.session.Session;
import org.nakhoda.apiserver.console.session.SessionCipher;
import org.nakhoda.apiserver.console.session.SessionManager;
import org.nakhoda.apiserver.proxy.StreamingHttpProxy;
import org.nakhoda.apiserver.request.ApiHandler;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.CredentialBoundStreams;
import org.nakhoda.apiserver.request.RequestUri;
import org.nakhoda.apiserver.security.authn.Authenticator.Credentials;
import org.nakhoda.apiserver.security.authn.UserInfo;
import org.nakhoda.apiserver.security.authz.Authorizer;
import org.nakhoda.apiserver.security.authz.Authorizer.Attributes;
import org.nakhoda.apiserver.security.authz.ForbiddenMessage;
import tools.jackson.databind.JsonNode;

/**
 * A pod's or a service's port in a tab of its own, at {@code /console/port/SECRET/}. Its pages run in a sandbox, from which a browser sends
 * no session's cookie: so the address itself says, sealed, which port it leads to and whose session it belongs to. The page can read its
 * address, and reaches nothing by it but its own server. Each request is the person's own to the API's proxy.
 */
final class PortProxy {
    private static final String PATH = "/console/port/";

    /** Of {@link #PATH} and the secret. */
    static final int SEGMENTS = 3;

    private static final String PURPOSE = "port";
    private static final Pattern NAME = Pattern.compile("[a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?");

    /** Before the names of a page's cookies in the browser: it neither gets nor replaces any other of this host. */
    private static final String OF_A_PAGE = "port.";

    private static final Pattern KEPT_ATTRIBUTE = Pattern.compile("(?i)(expires|max-age)=.*|httponly");
    private static final Set<String> CODE = Set.of("script", "style", "worker", "sharedworker", "serviceworker");

    private final SessionManager sessions;
    private final SessionCipher seal;
    private final Authorizer authorizer;
    private final ApiHandler api;
    private final CredentialBoundStreams open;

    /** @param target as the proxy names it: SCHEME:NAME:PORT or NAME:PORT */
    private record Port(String session, String namespace, String resource, String target) {
        Attributes asked(UserInfo user) {
            return new Attributes(user, "get", "", "v1", resource, "proxy", namespace, target, true, "");
        }

        List<String> path() {
            return List.of("api", "v1", "namespaces", namespace, resource, target, "proxy");
        }
    }

    PortProxy(
            SessionManager sessions,
            SessionCipher seal,
            Authorizer authorizer,
            ApiHandler api,
            CredentialBoundStreams open) {
        this.sessions = sessions;
        this.seal = seal;
        this.authorizer = authorizer;
        this.api = api;
        this.open = open;
    }

    static boolean isPort(List<String> path) {
        return path.size() >= SEGMENTS
                && path.get(0).equals("console")
                && path.get(1).equals("port");
    }

    /** Tells the address of a port. */
    ApiResponse address(ApiRequest request, Session session) {
        JsonNode wanted = LoginEndpoints.body(request);
        int number = wanted.path("port").intValue(0);
        if (number < 1 || number > 65_535) {
            throw ApiException.badRequest("port: must be a number from 1 to 65535");
        }
        String scheme = wanted.has("scheme") ? field(wanted, "scheme", "http|https", "http or https") + ":" : "";
        Port port = new Port(
                session.name(),
                field(wanted, "namespace", NAME.pattern(), "the name of a namespace"),
                field(wanted, "resource", "pods|services", "pods or services"),
                scheme + field(wanted, "name", NAME.pattern(), "the name of a pod or a service") + ":" + number);
        ForbiddenMessage.unlessAllowed(authorizer, port.asked(session.user()));
        String secret = seal.close(
                PURPOSE,
                Json.array()
                        .add(port.session())
                        .add(port.namespace())
                        .add(port.resource())
                        .add(port.target()));
        return ApiResponse.json(
                200, Json.object().put("url", BrowserOrigin.of(request).prefix() + PATH + secret + "/"));
    }

    private static String field(JsonNode wanted, String name, String pattern, String what) {
        String value = wanted.path(name).stringValue("");
        if (!value.matches(pattern)) {
            throw ApiException.badRequest(name + ": must be " + what);
        }
        return value;
    }

    /** That is no use of the session: a page could keep it alive. */
    ApiResponse pass(ApiRequest request) {
        String secret = request.path().get(SEGMENTS - 1);
        Port port = seal.open(PURPOSE, secret)
                .map(said -> new Port(
                        said.path(0).asString(),
                        said.path(1).asString(),
                        said.path(2).asString(),
                        said.path(3).asString()))
                .orElseThrow(() -> ApiException.of(
                        Reason.NOT_FOUND, "this is not a valid port proxy URL; open the port from the console"));
        Session session = sessions.find(port.session())
                .orElseThrow(() -> LoginEndpoints.refused(
                        "the session that opened this port has expired; open it again from the console"));
        if (request.header("sec-fetch-site").equals(Optional.of("same-origin"))
                && CODE.contains(request.header("sec-fetch-dest").orElse(""))) {
            throw ApiException.of(Reason.FORBIDDEN, "the console does not load scripts or styles from a pod");
        }
        if (request.method().equals("OPTIONS") && request.headers().containsKey("access-control-request-method")) {
            return ApiResponse.text(204, "").with(readable(request));
        }
        BrowserOrigin site = BrowserOrigin.of(request);
        String above = site.prefix() + PATH + secret;
        ApiResponse answer = api.handle(proxied(request, port, session.user(), above));
        return open.whileItHolds(
                () -> sessions.find(port.session())
                        .filter(still ->
                                authorizer.authorize(port.asked(still.user())).allowed())
                        .isPresent(),
                ProxiedContentSandbox.running(answer).with(readable(request)).with(cookies(answer, site, above)));
    }

    private static ApiRequest proxied(ApiRequest request, Port port, UserInfo user, String above) {
        Map<String, String> headers = ConsoleCookie.headersWith(
                request,
                ConsoleCookie.pairs(request)
                        .filter(pair -> pair.startsWith(OF_A_PAGE))
                        .map(pair -> pair.substring(OF_A_PAGE.length())));
        headers.put(StreamingHttpProxy.ABOVE, above);
        List<String> path = new ArrayList<>(port.path());
        path.addAll(request.path().subList(SEGMENTS, request.path().size()));
        return new ApiRequest(
                request.method(),
                path,
                request.query(),
                headers,
                request.body(),
                Credentials.of(user, null),
                null,
                "/" + String.join("/", port.path())
                        + RequestUri.of(request.uri()).after(SEGMENTS),
                request.upload());
    }

    /** To a sandboxed page its own server is another origin, whose modules, fonts and data it gets by CORS alone. */
    private static Map<String, String> readable(ApiRequest request) {
        Map<String, String> headers = new HashMap<>(Map.of(
                "Access-Control-Allow-Origin", "null",
                "Access-Control-Allow-Credentials", "true",
                "Access-Control-Expose-Headers", "*"));
        request.header("access-control-request-method")
                .ifPresent(it -> headers.put("Access-Control-Allow-Methods", it));
        request.header("access-control-request-headers")
                .ifPresent(it -> headers.put("Access-Control-Allow-Headers", it));
        return headers;
    }

    /** The page's cookies, for its own address alone. */
    private static Map<String, String> cookies(ApiResponse answer, BrowserOrigin site, String above) {
        List<String> cookies = new ArrayList<>();
        answer.eachHeader((name, value) -> {
            if (name.equalsIgnoreCase(ConsoleCookie.SET)) {
                List<String> parts =
                        Arrays.stream(value.split(";", -1)).map(String::strip).toList();
                StringJoiner cookie = new StringJoiner("; ").add(OF_A_PAGE + parts.get(0));
                parts.stream().skip(1).filter(KEPT_ATTRIBUTE.asMatchPredicate()).forEach(cookie::add);
                cookies.add(cookie.add("Path=" + above + "/") + (site.trustworthy() ? "; SameSite=None; Secure" : ""));
            }
        });
        return cookies.isEmpty() ? Map.of() : Map.of(ConsoleCookie.SET, String.join("\n", cookies));
    }
}

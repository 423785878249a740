package org.nakhoda.apiserver.console;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.status.Reason;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.UpgradeHeaders;

/**
 * The origin and path prefix at which the browser reaches the API. What stands between them (the application server's port, {@code nakhoda
 * console}, a reverse proxy) says so in the X-Forwarded headers. They are believed, for no other site can make a browser send them, and
 * whoever else does misleads only himself.
 *
 * @param host with its port, unless that is the scheme's
 * @param prefix the path that stands for the API's root; empty or without a slash at its end
 */
record BrowserOrigin(boolean secure, String host, String prefix) {
    /** The header that the console sends with each fetch. Another site could only after a preflight, which it does not pass. */
    static final String MARK = "x-nakhoda-console";

    private static final Pattern HOST = Pattern.compile("[\\w.:\\[\\]-]{1,260}");
    private static final Pattern PREFIX = Pattern.compile("(/[\\w.~-]{1,100}){0,10}");
    private static final Pattern LOOPBACK = Pattern.compile("(localhost|127\\.0\\.0\\.1|\\[::1])(:\\d+)?");

    static BrowserOrigin of(ApiRequest request) {
        String host = first(request, "x-forwarded-host")
                .or(() -> first(request, "host"))
                .orElse("");
        String prefix = first(request, "x-forwarded-prefix").orElse("").replaceFirst("/$", "");
        return new BrowserOrigin(
                !first(request, "x-forwarded-proto").equals(Optional.of("http")),
                HOST.matcher(host).matches() ? host : "",
                PREFIX.matcher(prefix).matches() ? prefix : "");
    }

    private static Optional<String> first(ApiRequest request, String header) {
        return request.header(header).map(values -> values.split(",", 2)[0].strip());
    }

    /** Whether a page of another origin has caused the request: another port of this host and a sandboxed page are such, too. */
    static boolean isForeign(ApiRequest request) {
        Optional<String> told = request.header("sec-fetch-site");
        if (told.isPresent()) {
            return !told.get().equals("same-origin") && !told.get().equals("none");
        }
        Optional<String> origin = request.header("origin");
        return origin.isPresent() && !of(request).isOrigin(origin.get());
    }

    /** A proxy that ends TLS may not have said so. */
    private boolean isOrigin(String origin) {
        return origin.equalsIgnoreCase(origin()) || origin.equalsIgnoreCase("https://" + host);
    }

    /**
     * @param acts whether the request may change something, and therefore has to prove that it is the console's own
     * @throws ApiException FORBIDDEN if it is another site's, or lacks that proof
     */
    static void requireOwn(ApiRequest request, boolean acts) {
        if (isForeign(request)) {
            throw ApiException.of(Reason.FORBIDDEN, "cross-site requests cannot use a console session");
        }
        // a WebSocket has no headers of its script's, but always its origin
        boolean proved = request.headers().containsKey(MARK)
                || !UpgradeHeaders.asked(request).isEmpty() && request.headers().containsKey("origin");
        if (acts && !proved) {
            throw ApiException.of(
                    Reason.FORBIDDEN,
                    "with a console session this request requires the header X-Nakhoda-Console, or for a"
                            + " WebSocket an Origin header; open a pod's port from the pod's page in the console");
        }
    }

    String origin() {
        return (secure ? "https://" : "http://") + host;
    }

    /** Whether browsers take cookies that are marked Secure from here. */
    boolean trustworthy() {
        return secure || LOOPBACK.matcher(host).matches();
    }

    /** @param path below the API's root */
    ApiResponse redirect(String path) {
        return redirectTo(prefix + path);
    }

    static ApiResponse redirectTo(String location) {
        return ApiResponse.text(302, "").with(Map.of("Location", location));
    }
}

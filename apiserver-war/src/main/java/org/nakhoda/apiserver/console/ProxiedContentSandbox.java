package org.nakhoda.apiserver.console;

import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.nakhoda.apiserver.request.ApiResponse;

/** Keeps what pods and other servers have to say from acting as the console's origin, at whose address a browser gets it. */
final class ProxiedContentSandbox {
    private static final String POLICY = "Content-Security-Policy";

    /** What a browser would remember for the whole origin or host, and what would break a sandboxed page or let others read it. */
    private static final Pattern OF_THE_ORIGIN = Pattern.compile(
            "set-cookie2?|clear-site-data|strict-transport-security|alt-svc|nel|report-to|reporting-endpoints|accept-ch|set-login"
                    + "|service-worker-allowed|www-authenticate|use-as-dictionary|origin-agent-cluster|access-control-.*|cross-origin-.*",
            Pattern.CASE_INSENSITIVE);

    private ProxiedContentSandbox() {}

    /** For any answer of the API: if it is shown at all, nothing in it runs, and it leads nowhere. */
    static ApiResponse inert(ApiResponse answer) {
        Map<String, String> headers = headers(answer, "sandbox; default-src 'none'; frame-ancestors 'none'");
        headers.remove("Location");
        headers.remove("Refresh");
        headers.put("X-Content-Type-Options", "nosniff");
        return new ApiResponse(answer.status(), headers, answer.body());
    }

    /** For a pod's page: it runs, with an origin that is nobody's. */
    static ApiResponse running(ApiResponse answer) {
        return new ApiResponse(
                answer.status(),
                headers(answer, "sandbox allow-scripts allow-forms allow-popups allow-modals allow-downloads"),
                answer.body());
    }

    private static Map<String, String> headers(ApiResponse answer, String policy) {
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        headers.putAll(answer.headers());
        headers.keySet().removeIf(name -> OF_THE_ORIGIN.matcher(name).matches());
        // a browser keeps to each of several policies
        headers.merge(POLICY, policy, (theirs, ours) -> ours + "\n" + theirs);
        headers.put("Referrer-Policy", "no-referrer");
        return headers;
    }
}

package org.nakhoda.apiserver.console;

import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nakhoda.apiserver.console.session.SessionCipher;
import org.nakhoda.apiserver.request.ApiRequest;

/**
 * One of the console's own cookies, which no script can read.
 *
 * @param name has the cluster in it, for a browser sends a host's cookies to all its ports
 * @param sameSite {@code Strict} or {@code Lax}
 */
record ConsoleCookie(String name, String sameSite) {
    static final String HEADER = "cookie";
    static final String SET = "Set-Cookie";

    /** Makes browsers refuse a cookie of this name from other hosts, from plain HTTP, and for a part of the paths. */
    private static final String OF_THIS_HOST = "__Host-";

    private static final Pattern OURS = Pattern.compile("(__Host-)?nakhoda-(session|login)-.*");

    static ConsoleCookie session(SessionCipher seal) {
        return new ConsoleCookie("nakhoda-session-" + seal.cluster(), "Strict");
    }

    /** Has to come back with the person from the provider's site. */
    static ConsoleCookie login(SessionCipher seal) {
        return new ConsoleCookie("nakhoda-login-" + seal.cluster(), "Lax");
    }

    private String nameAt(BrowserOrigin site) {
        return site.secure() && site.prefix().isEmpty() ? OF_THIS_HOST + name : name;
    }

    Optional<String> in(ApiRequest request) {
        String start = nameAt(BrowserOrigin.of(request)) + "=";
        return pairs(request)
                .filter(pair -> pair.startsWith(start))
                .map(pair -> pair.substring(start.length()))
                .findFirst();
    }

    /** A value of Set-Cookie. */
    String set(BrowserOrigin site, String value, Duration age) {
        return nameAt(site) + "=" + value + "; Path=" + site.prefix() + "/; Max-Age=" + age.toSeconds()
                + "; HttpOnly; SameSite=" + sameSite + (site.secure() ? "; Secure" : "");
    }

    String removed(BrowserOrigin site) {
        return set(site, "", Duration.ZERO);
    }

    /** Each as NAME=VALUE. */
    static Stream<String> pairs(ApiRequest request) {
        return request.header(HEADER).stream()
                .flatMap(all -> Arrays.stream(all.split(";", -1)))
                .map(String::strip);
    }

    /** The request's headers with these cookies alone. */
    static Map<String, String> headersWith(ApiRequest request, Stream<String> pairs) {
        Map<String, String> headers = new HashMap<>(request.headers());
        String kept = pairs.collect(Collectors.joining("; "));
        headers.compute(HEADER, (name, all) -> kept.isEmpty() ? null : kept);
        return headers;
    }

    /** Without the console's cookies of any cluster. */
    static Map<String, String> headersWithoutOurs(ApiRequest request) {
        return headersWith(
                request, pairs(request).filter(pair -> !OURS.matcher(pair).matches()));
    }
}

package org.nakhoda.apiserver.console;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPOutputStream;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.status.Reason;
import org.nakhoda.apiserver.console.session.SessionCipher;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.request.ApiResponse;

/** Serves the console's static files, without authentication. Each is read and compressed when it is first asked for. */
final class StaticAssets {
    /** Names a folder from which they are read instead, each time: for who works on them. */
    static final String FOLDER_PROPERTY = "nakhoda.console.folder";

    private static final String RESOURCES = "/org/nakhoda/console/";
    private static final Pattern NAME =
            Pattern.compile("([\\w@-][\\w.@-]{0,200}/){0,5}[\\w@-][\\w.@-]{0,200}\\.(\\w+)");

    private static final Map<String, String> TYPES = Map.of(
            "html", "text/html; charset=utf-8",
            "js", "text/javascript; charset=utf-8",
            "css", "text/css; charset=utf-8",
            "svg", "image/svg+xml",
            "png", "image/png",
            "json", "application/json",
            "map", "application/json",
            "txt", "text/plain; charset=utf-8");

    private static final Map<String, String> PROTECTION = Map.of(
            "Content-Security-Policy",
            "default-src 'none'; script-src 'self'; style-src 'self' 'unsafe-inline'; img-src 'self' data:; connect-src 'self';"
                    + " base-uri 'none'; form-action 'self'; frame-ancestors 'none'; require-trusted-types-for 'script';"
                    + " trusted-types lit-html",
            "X-Content-Type-Options",
            "nosniff",
            "Referrer-Policy",
            "no-referrer",
            "Cross-Origin-Opener-Policy",
            "same-origin",
            "Cross-Origin-Resource-Policy",
            "same-origin",
            "Vary",
            "Accept-Encoding");

    private final Map<String, Page> read = new ConcurrentHashMap<>();

    @SuppressWarnings("ArrayRecordComponent") // sent, never compared
    private record Page(byte[] plain, byte[] packed, String tag) {}

    /** @param name the path below {@code /console/} */
    ApiResponse answer(ApiRequest request, String name) {
        Matcher parts = NAME.matcher(name);
        String type = parts.matches() ? TYPES.get(parts.group(2)) : null;
        String folder = System.getProperty(FOLDER_PROPERTY);
        Page page = type == null
                ? null
                : folder == null ? read.computeIfAbsent(name, StaticAssets::bundled) : from(Path.of(folder, name));
        if (page == null) {
            throw ApiException.of(Reason.NOT_FOUND, "the console has no file " + name);
        }
        Map<String, String> headers = new HashMap<>(PROTECTION);
        // their names have a hash of their content
        boolean lasting = folder == null && name.startsWith("assets/");
        headers.put("Cache-Control", lasting ? "public, max-age=31536000, immutable" : "no-cache");
        headers.put("ETag", page.tag());
        if (request.header("if-none-match").orElse("").contains(page.tag())) {
            return new ApiResponse(304, headers, new ApiResponse.Body.Whole(type, new byte[0]));
        }
        boolean packed = request.header("accept-encoding").orElse("").contains("gzip");
        if (packed) {
            headers.put("Content-Encoding", "gzip");
        }
        return new ApiResponse(200, headers, new ApiResponse.Body.Whole(type, packed ? page.packed() : page.plain()));
    }

    /** Null if there is none. */
    private static Page bundled(String name) {
        try (InputStream in = StaticAssets.class.getResourceAsStream(RESOURCES + name)) {
            return in == null ? null : page(in.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Page from(Path file) {
        try {
            return Files.isRegularFile(file) ? page(Files.readAllBytes(file)) : null;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Page page(byte[] plain) throws IOException {
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(packed)) {
            out.write(plain);
        }
        String hash = SessionCipher.text(SessionCipher.digest(new String(plain, StandardCharsets.ISO_8859_1)));
        return new Page(plain, packed.toByteArray(), "W/\"" + hash + "\"");
    }
}

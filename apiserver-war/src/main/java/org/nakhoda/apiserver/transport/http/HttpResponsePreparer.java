package org.nakhoda.apiserver.transport.http;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;
import org.nakhoda.apiserver.request.ApiResponse;
import org.nakhoda.apiserver.request.ApiResponse.Body;

/** Makes an {@link ApiResponse} one that an engine can write as it is: with all headers but its length, and the body that HTTP wants. */
public final class HttpResponsePreparer {
    /** Below this size compression costs more than it saves; Kubernetes draws the line here too. */
    private static final long COMPRESSED_FROM = 128 * 1024;

    /** Up to this size a body is handed to the engine as a whole, above it piece by piece. */
    private static final int PIECE = 64 * 1024;

    private static final String LENGTH = "Content-Length";

    private HttpResponsePreparer() {}

    /** For a refusal that the API has not seen. */
    public static ApiResponse of(RequestHead head, ApiResponse answer) {
        return of(head, answer, null, false);
    }

    /**
     * @param auditId null if the request has none
     * @param mayWait whether the caller's thread can write a streamed body
     */
    static ApiResponse of(RequestHead head, ApiResponse answer, String auditId, boolean mayWait) {
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        Body body = answer.body();
        headers.put("Date", HttpDate.now());
        if (auditId != null) {
            headers.put("Audit-Id", auditId);
        }
        if (!(body instanceof Body.Upgraded)) {
            headers.put("Content-Type", body.contentType());
            headers.put("Cache-Control", "no-cache, private");
        }
        headers.putAll(answer.headers());
        if (head.method().equals("HEAD")) {
            body = leftOut(body, headers);
        } else if (mayWait) {
            body = packed(head, body, headers);
        }
        return new ApiResponse(answer.status(), headers, body);
    }

    /** The length that the engine has to announce; -1 for none. */
    public static long length(ApiResponse answer) {
        return answer.body() instanceof Body.Whole whole
                        && mayHaveBody(answer)
                        && !answer.headers().containsKey(LENGTH)
                ? whole.bytes().length
                : -1;
    }

    /** RFC 9110, section 6.4.1. */
    public static boolean mayHaveBody(ApiResponse answer) {
        return answer.status() != 204 && answer.status() != 304;
    }

    private static Body leftOut(Body body, Map<String, String> headers) {
        if (body instanceof Body.Whole whole) {
            headers.putIfAbsent(LENGTH, Integer.toString(whole.bytes().length));
            return new Body.Whole(body.contentType(), new byte[0]);
        }
        body.drop();
        return new Body.Streamed(body.contentType(), out -> {
            if (body instanceof Body.Streamed streamed) {
                streamed.writer().write(OutputStream.nullOutputStream());
            }
        });
    }

    private static Body packed(RequestHead head, Body body, Map<String, String> headers) {
        if (body instanceof Body.Whole whole && whole.bytes().length > PIECE) {
            headers.put(LENGTH, Integer.toString(whole.bytes().length));
            return compressed(
                    head,
                    new Body.Streamed(body.contentType(), whole.bytes().length, out -> out.write(whole.bytes())),
                    headers);
        }
        return body instanceof Body.Streamed streamed ? compressed(head, streamed, headers) : body;
    }

    private static Body compressed(RequestHead head, Body.Streamed body, Map<String, String> headers) {
        String accepted = head.header("accept-encoding");
        if (body.size() < COMPRESSED_FROM
                || accepted == null
                || !accepted.contains("gzip")
                || headers.containsKey("Content-Encoding")) {
            return body;
        }
        headers.remove(LENGTH);
        headers.put("Content-Encoding", "gzip");
        headers.merge("Vary", "Accept-Encoding", (others, one) -> others + "\n" + one);
        return new Body.Streamed(body.contentType(), out -> new Gzip(out).all(body.writer()));
    }

    /** The quickest level: on a local network the bytes are cheaper than the cycles. */
    private static final class Gzip extends GZIPOutputStream {
        Gzip(OutputStream out) throws IOException {
            super(new BufferedOutputStream(out), PIECE / 2);
            def.setLevel(Deflater.BEST_SPEED);
        }

        /** What breaks off gets no end that would make it look whole. */
        void all(ApiResponse.Writer writer) throws IOException {
            try {
                writer.write(this);
                finish();
                out.flush();
            } finally {
                def.end();
            }
        }
    }
}

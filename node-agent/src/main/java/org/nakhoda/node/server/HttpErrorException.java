package org.nakhoda.node.server;

import io.netty.handler.codec.http.HttpResponseStatus;

/** An HTTP error response. */
final class HttpErrorException extends Exception {
    private static final long serialVersionUID = 1L;

    private final transient HttpResponseStatus status;

    HttpErrorException(HttpResponseStatus status, String message) {
        super(message);
        this.status = status;
    }

    static HttpErrorException notFound(String message) {
        return new HttpErrorException(HttpResponseStatus.NOT_FOUND, message);
    }

    static HttpErrorException badRequest(String message) {
        return new HttpErrorException(HttpResponseStatus.BAD_REQUEST, message);
    }

    HttpResponseStatus status() {
        return status;
    }
}

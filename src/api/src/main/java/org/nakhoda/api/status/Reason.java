package org.nakhoda.api.status;

/** The closed set of reasons for a failed request, with the HTTP code each stands for (Kubernetes' StatusReason). */
public enum Reason {
    BAD_REQUEST("BadRequest", 400),
    UNAUTHORIZED("Unauthorized", 401),
    FORBIDDEN("Forbidden", 403),
    NOT_FOUND("NotFound", 404),
    METHOD_NOT_ALLOWED("MethodNotAllowed", 405),
    NOT_ACCEPTABLE("NotAcceptable", 406),
    ALREADY_EXISTS("AlreadyExists", 409),
    CONFLICT("Conflict", 409),
    GONE("Gone", 410),
    EXPIRED("Expired", 410),
    REQUEST_ENTITY_TOO_LARGE("RequestEntityTooLarge", 413),
    UNSUPPORTED_MEDIA_TYPE("UnsupportedMediaType", 415),
    INVALID("Invalid", 422),
    TOO_MANY_REQUESTS("TooManyRequests", 429),
    INTERNAL_ERROR("InternalError", 500),
    SERVICE_UNAVAILABLE("ServiceUnavailable", 503),
    SERVER_TIMEOUT("ServerTimeout", 500),
    TIMEOUT("Timeout", 504),
    /** Not one of Kubernetes' reasons: it answers 500 when etcd is full. */
    INSUFFICIENT_STORAGE("InsufficientStorage", 507);

    private final String text;
    private final int code;

    Reason(String text, int code) {
        this.text = text;
        this.code = code;
    }

    /** As it stands in {@code Status.reason}. */
    public String text() {
        return text;
    }

    public int code() {
        return code;
    }
}

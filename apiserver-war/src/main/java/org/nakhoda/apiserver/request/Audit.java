package org.nakhoda.apiserver.request;

/** Keeps a record of requests. */
public interface Audit {
    /** For one request, before anything else is done about it. Never blocks. */
    AuditTrail begin(ApiRequest request, RequestInfo target);

    /** Whether the trail of this request may wait for a disk, whoever the caller turns out to be. Cheap. */
    boolean mayBlock(ApiRequest request, RequestInfo target);
}

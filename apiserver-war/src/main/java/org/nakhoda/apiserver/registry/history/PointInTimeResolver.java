package org.nakhoda.apiserver.registry.history;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.api.status.Reason;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.config.backup.RestoreTarget;
import org.nakhoda.db.store.HistoryReader;

/** Resolves a point in time that a client names, a timestamp or a revision, to the revision that was the newest then. */
final class PointInTimeResolver {
    /** By so much a client's clock may be ahead, and mean the present. */
    private static final Duration SKEW = Duration.ofMinutes(1);

    private PointInTimeResolver() {}

    /**
     * @return empty if the parameter is absent or empty
     * @throws ApiException BAD_REQUEST
     */
    static Optional<RestoreTarget> parameter(ApiRequest request, String name) {
        try {
            // the plus of a zone becomes a space where it is not encoded
            return request.parameter(name)
                    .filter(text -> !text.isEmpty())
                    .map(text -> RestoreTarget.parse(text.replace(' ', '+')));
        } catch (IllegalArgumentException e) {
            throw ApiException.badRequest(name + ": " + e.getMessage());
        }
    }

    /**
     * @param name of the parameter, for refusals
     * @throws ApiException BAD_REQUEST if it has not come yet, EXPIRED if it is a time before the history
     */
    static Revision revision(HistoryReader past, RestoreTarget moment, String name, InstantSource clock) {
        if (moment instanceof RestoreTarget.At at) {
            if (at.revision().isAfter(past.newest())) {
                throw ApiException.badRequest(
                        name + ": revision " + at.revision() + " is in the future; the newest is " + past.newest());
            }
            return at.revision();
        }
        if (moment instanceof RestoreTarget.Time time) {
            Instant now = clock.instant();
            if (time.time().isAfter(now.plus(SKEW))) {
                throw ApiException.badRequest(name + ": " + time.time() + " is in the future; the server's time is "
                        + now.truncatedTo(ChronoUnit.SECONDS));
            }
            return past.revisionAt(time.time()).orElseThrow(() -> gone(past.begin(), name, time.time()));
        }
        return past.newest();
    }

    /** The history of one resource in one namespace may begin later than that of others. */
    static ApiException gone(
            HistoryReader past, GroupResource resource, String namespace, String name, Revision revision) {
        return gone(past.begin(Optional.of(resource), namespace), name, "revision " + revision);
    }

    private static ApiException gone(Optional<Instant> begins, String name, Object moment) {
        return ApiException.of(
                Reason.EXPIRED,
                name + ": the history does not contain the state at " + moment
                        + begins.map(begin -> "; it starts at " + begin).orElse("; it is empty"));
    }
}

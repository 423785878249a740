package org.nakhoda.config.backup;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.config.backup.BackupException.Reason;

/**
 * To which states a backup can be taken back. An earlier state is made by undoing the events after it, and an event can be
 * undone if it is an addition, or if the state before it is known: its own event is kept, or it stands beside the event.
 * An event whose previous revision is 0 says that earlier ones were removed, and cannot be undone.
 *
 * <p>A week has millions of events, and each takes 16 bytes here.
 */
public final class RestorePoints {
    private static final int BLOCK = 8192;

    private final BackupHeader header;

    /** Of each event its revision and its time in microseconds since 1970; newest first. */
    private final List<long[]> blocks = new ArrayList<>();

    private int events;

    /** By the revision of a state that has not come yet, the event that cannot be undone without it: one an object at most. */
    private final Map<Revision, Revision> needed = new HashMap<>();

    private Optional<Revision> lastNeeded = Optional.empty();

    public RestorePoints(BackupHeader header) {
        this.header = header;
    }

    /** Takes note of every record of a backup, in its order. */
    public void add(BackupRecord record) {
        if (record instanceof BackupRecord.Event event) {
            if (events % BLOCK == 0) {
                blocks.add(new long[2 * BLOCK]);
            }
            long[] block = blocks.get(events / BLOCK);
            block[events % BLOCK * 2] = event.revision().value();
            block[events % BLOCK * 2 + 1] =
                    event.at().getEpochSecond() * 1_000_000 + event.at().getNano() / 1000;
            events++;
            needed.remove(event.revision());
            lastNeeded = event.previous();
            lastNeeded.ifPresent(previous -> needed.putIfAbsent(previous, event.revision()));
        } else if (record instanceof BackupRecord.Before before) {
            lastNeeded.ifPresent(previous -> needed.remove(previous, before.revision()));
        }
    }

    private long revision(int event) {
        return blocks.get(event / BLOCK)[event % BLOCK * 2];
    }

    private Instant time(int event) {
        return Instant.EPOCH.plus(blocks.get(event / BLOCK)[event % BLOCK * 2 + 1], ChronoUnit.MICROS);
    }

    /** The earliest state that can be made. */
    public Revision earliest() {
        if (events == 0) {
            return header.revision();
        }
        long oldest = revision(events - 1);
        return needed.values().stream().max(Comparator.naturalOrder()).orElse(new Revision(oldest - 1));
    }

    /**
     * @return the revision whose state is asked for
     * @throws BackupException OUTSIDE_OF_HISTORY, saying from when to when it is possible
     */
    public Revision resolve(RestoreTarget asked) throws BackupException {
        Optional<Revision> found;
        if (asked instanceof RestoreTarget.At at) {
            found = Optional.of(at.revision());
        } else if (asked instanceof RestoreTarget.Time time) {
            found = at(time.time());
        } else {
            return header.revision();
        }
        Revision earliest = earliest();
        return found.filter(revision -> !earliest.isAfter(revision) && !revision.isAfter(header.revision()))
                .orElseThrow(() -> new BackupException(Reason.OUTSIDE_OF_HISTORY, range(earliest)));
    }

    private Optional<Revision> at(Instant time) {
        if (time.isAfter(header.created())) {
            return Optional.empty();
        }
        for (int event = 0; event < events; event++) {
            if (!time(event).isAfter(time)) {
                return Optional.of(new Revision(revision(event)));
            }
        }
        return Optional.empty();
    }

    private String range(Revision earliest) {
        Instant since = header.created();
        for (int event = 0; event < events && revision(event) >= earliest.value(); event++) {
            since = time(event);
        }
        return "the backup can be restored as of revision " + earliest + " to " + header.revision() + ", that is, from "
                + since + " to " + header.created();
    }
}

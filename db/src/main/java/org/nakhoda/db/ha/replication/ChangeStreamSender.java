package org.nakhoda.db.ha.replication;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.db.memory.ClusterStateSnapshot;
import org.nakhoda.db.peer.ChangeStreamOutput;
import org.nakhoda.db.peer.PeerException;
import org.nakhoda.db.store.EncryptionKeyUsage;
import org.nakhoda.db.store.StoreEvent;
import org.nakhoda.db.store.StoredObject;
import org.nakhoda.db.watch.WatchCache;
import tools.jackson.databind.node.ObjectNode;

/** Streams the leader's changes to one follower: first what it lacks, then each change, and heartbeats in between. */
public final class ChangeStreamSender {
    private static final int EVENTS = 1000;
    private static final int OBJECTS = 500;
    private static final Duration BEAT = Duration.ofMillis(200);

    private final WatchCache feed;
    private final BooleanSupplier leads;
    private final ChangeStreamOutput out;

    /** @param leads whether this member still leads, in the epoch in which the feed was opened, and the follower is still a member */
    public ChangeStreamSender(WatchCache feed, BooleanSupplier leads, ChangeStreamOutput out) {
        this.feed = feed;
        this.leads = leads;
        this.out = out;
    }

    /**
     * @param diverged whether the follower's history is another one, so that it needs the whole state
     * @param keys told first, so that a master which lacks one does not open
     * @throws PeerException once this member does not lead any more
     * @throws IOException once the follower is gone
     */
    public void send(Revision after, boolean diverged, EncryptionKeyUsage keys)
            throws IOException, InterruptedException {
        out.mark(EncryptionKeyUsageJson.add(keys, mark("begin", feed.state().revision())));
        Revision sent = diverged ? sendState() : after;
        Revision compactedTo = Revision.NONE;
        while (leads.getAsBoolean()) {
            if (feed.compactedTo().isAfter(compactedTo)) {
                // Under steady writes there is no other mark to carry this.
                compactedTo = feed.compactedTo();
                out.mark(mark("beat", sent));
            }
            Optional<List<StoreEvent>> changes = feed.changesAfter(sent, EVENTS, BEAT);
            if (changes.isEmpty()) {
                sent = sendState();
            } else if (changes.get().isEmpty()) {
                out.mark(mark("beat", sent));
            } else {
                out.events(changes.get());
                sent = changes.get().get(changes.get().size() - 1).revision();
            }
        }
        throw new PeerException("this master is no longer the leader");
    }

    private Revision sendState() throws IOException {
        ClusterStateSnapshot state = feed.state();
        out.mark(mark("state", state.revision()));
        for (GroupResource resource : state.sizes().keySet()) {
            List<StoredObject> objects = state.list(resource, "");
            for (int from = 0; from < objects.size(); from += OBJECTS) {
                out.objects(objects.subList(from, Math.min(objects.size(), from + OBJECTS)));
            }
        }
        out.mark(mark("complete", state.revision()));
        return state.revision();
    }

    private ObjectNode mark(String what, Revision revision) {
        return Json.object()
                .put("mark", what)
                .put("revision", revision.value())
                .put("compactedTo", feed.compactedTo().value());
    }
}

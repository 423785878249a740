package org.nakhoda.apiserver.registry.history;

import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.nakhoda.api.catalogue.Catalogue;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.json.Json;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.meta.ResourceKey;
import org.nakhoda.api.meta.Revision;
import org.nakhoda.api.status.ApiException;
import org.nakhoda.apiserver.request.ApiRequest;
import org.nakhoda.apiserver.security.authz.Authorizer;
import org.nakhoda.config.backup.RestoreTarget;
import org.nakhoda.db.store.ClusterStore;
import org.nakhoda.db.store.HistoryEntry;
import org.nakhoda.db.store.HistoryFilter;
import org.nakhoda.db.store.HistoryReader;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The timeline of changes, newest first, in pages. */
final class ChangeTimeline {
    private static final int USUAL_LIMIT = 100;
    private static final int HIGHEST_LIMIT = 1000;
    private static final int FIELDS = 8;

    /** How many writes are looked at in one step. */
    private static final int STEP = 500;

    /** A page ends short after so many steps or documents, however little of them was asked for or may be seen. */
    private static final int MOST_STEPS = 100;

    private static final int MOST_DOCUMENTS = 5000;

    /** Or after so many bytes of documents, or of its own items. */
    private static final long MOST_DOCUMENT_BYTES = 64 << 20;

    private static final long MOST_ITEM_BYTES = 2 << 20;

    private final HistoryReadScope reading;
    private final OwnedObjectFinder family;
    private final Catalogue catalogue;
    private final Authorizer authorizer;

    ChangeTimeline(ClusterStore store, Catalogue catalogue, Authorizer authorizer) {
        this.reading = new HistoryReadScope(store);
        this.family = new OwnedObjectFinder(store, catalogue);
        this.catalogue = catalogue;
        this.authorizer = authorizer;
    }

    private record Question(
            HistoryQueryTarget subject,
            boolean tree,
            Set<ChangeType> sorts,
            Optional<RestoreTarget> since,
            Optional<RestoreTarget> before,
            int limit) {
        /** As far as that can be said without its documents. */
        boolean mayConcern(HistoryEntry write) {
            GroupResource resource = write.key().resource();
            boolean child = subject.isOneObject()
                    && !write.key().equals(subject.key())
                    && !resource.equals(WriteOriginIndexer.EVENTS);
            return (tree || !child) && sorts.stream().anyMatch(what -> what.occursIn(resource));
        }
    }

    ObjectNode answer(ApiRequest request) {
        Question question = question(request);
        return reading.of(past -> {
            Page page = new Page(question, past, new HistoryAccessFilter(authorizer, request.caller(), past));
            Optional<Revision> next = page.fill(filter(question, past));
            if (question.subject.isUnknown()
                    && page.items.isEmpty()
                    && next.isEmpty()
                    && question.before.isEmpty()
                    && question.since.isEmpty()) {
                throw question.subject.unknown();
            }
            ObjectNode answer = Json.object();
            answer.set("items", page.items);
            return answer.put("continue", next.map(Revision::toString).orElse(""))
                    .put(
                            "oldest",
                            begin(question.subject.key(), past)
                                    .map(Instant::toString)
                                    .orElse(""));
        });
    }

    private static Optional<Instant> begin(ResourceKey subject, HistoryReader past) {
        return past.begin(
                Optional.of(subject.resource())
                        .filter(resource -> !resource.resource().isEmpty()),
                subject.namespace());
    }

    private Question question(ApiRequest request) {
        HistoryQueryTarget subject = HistoryQueryTarget.of(request, catalogue);
        boolean tree = request.flag("tree");
        if (tree && !subject.isOneObject()) {
            throw ApiException.badRequest("tree requires resource and name, which identify the root object");
        }
        String limit =
                request.parameter("limit").filter(text -> !text.isEmpty()).orElse("" + USUAL_LIMIT);
        if (!limit.matches("[1-9][0-9]{0,8}")) {
            throw ApiException.badRequest("limit: \"" + limit + "\" is not a positive integer");
        }
        return new Question(
                subject,
                tree,
                ChangeType.parse(request.parameter("what").orElse("")),
                PointInTimeResolver.parameter(request, "since"),
                PointInTimeResolver.parameter(request, "before"),
                Math.min(HIGHEST_LIMIT, Integer.parseInt(limit)));
    }

    private HistoryFilter filter(Question question, HistoryReader past) {
        HistoryQueryTarget subject = question.subject;
        if (subject.isOneObject()) {
            return question.tree ? family.tree(subject, past) : family.alone(subject);
        }
        Set<GroupResource> resources = new HashSet<>();
        if (!subject.key().resource().resource().isEmpty()) {
            resources.add(subject.key().resource());
        } else if (question.sorts.stream().noneMatch(what -> what.onlyIn().isEmpty())) {
            question.sorts.forEach(what -> resources.addAll(what.onlyIn()));
        }
        return new HistoryFilter.Within(subject.key().namespace(), resources);
    }

    private final class Page {
        private final Question question;
        private final HistoryReader past;
        private final HistoryAccessFilter sight;
        private final ArrayNode items = Json.array();
        private int documents;
        private long documentBytes;
        private long itemBytes;

        Page(Question question, HistoryReader past, HistoryAccessFilter sight) {
            this.question = question;
            this.past = past;
            this.sight = sight;
        }

        /** @return before which revision the next page begins; empty if nothing is left */
        Optional<Revision> fill(HistoryFilter filter) {
            Revision after = question.since.map(this::revision).orElse(Revision.NONE);
            Revision before = question.before
                    .map(moment -> moment instanceof RestoreTarget.Time
                            ? revision(moment).next()
                            : revision(moment))
                    .orElse(past.newest().next());
            // one more than a page tells whether there is another, and most often is all that it takes
            int step = question.limit + 1;
            for (int steps = 0; steps < MOST_STEPS; steps++) {
                List<HistoryEntry> writes = past.writes(filter, after, before, step);
                Optional<Revision> next = take(writes.stream()
                        .filter(write -> question.mayConcern(write) && isVisible(write))
                        .toList());
                if (next.isPresent() || writes.size() < step) {
                    return next;
                }
                before = writes.get(writes.size() - 1).revision();
                step = STEP;
            }
            return Optional.of(before);
        }

        private boolean isVisible(HistoryEntry write) {
            return write.key().equals(question.subject.key())
                    ? sight.reaches(write.key(), write.revision())
                    : sight.discovers(write.key(), write.revision());
        }

        /** A time outside of the history is its beginning or its end. */
        private Revision revision(RestoreTarget moment) {
            return moment instanceof RestoreTarget.Time time
                    ? past.revisionAt(time.time()).orElse(Revision.NONE)
                    : ((RestoreTarget.At) moment).revision();
        }

        /** @return where the next page begins, if this one has no room for them all */
        private Optional<Revision> take(List<HistoryEntry> writes) {
            for (List<HistoryEntry> part : past.parts(writes)) {
                for (HistoryReader.Versions versions : past.versions(part)) {
                    if (documentBytes > MOST_DOCUMENT_BYTES || itemBytes > MOST_ITEM_BYTES) {
                        return Optional.of(versions.write().revision().next());
                    }
                    documentBytes += versions.after().length;
                    Optional<ChangeSummary> meaning =
                            ChangeSummary.of(versions).filter(found -> question.sorts.contains(found.what()));
                    if (++documents > MOST_DOCUMENTS || meaning.isPresent() && items.size() == question.limit) {
                        return Optional.of(versions.write().revision().next());
                    }
                    if (meaning.isPresent()) {
                        ObjectNode item = item(versions.write(), meaning.get());
                        itemBytes += Json.bytes(item).length;
                        items.add(item);
                    }
                }
            }
            return Optional.empty();
        }
    }

    private ObjectNode item(HistoryEntry write, ChangeSummary meaning) {
        ObjectNode item = Json.object()
                .put("revision", write.revision().toString())
                .put("time", write.time().toString())
                .put("type", write.type().name());
        item.set("object", reference(write, meaning.object()));
        item.put("user", write.origin().user())
                .put("manager", write.origin().manager())
                .put("what", meaning.what().word());
        ArrayNode fields = item.putArray("fields");
        meaning.fields().stream().limit(FIELDS).forEach(fields::add);
        item.put("note", meaning.note());
        return meaning.what() == ChangeType.EVENT ? item.put("warning", meaning.warning()) : item;
    }

    /** In a version that is served, if there is one. */
    private ObjectNode reference(HistoryEntry write, JsonNode object) {
        boolean event = write.key().resource().equals(WriteOriginIndexer.EVENTS);
        Optional<ResourceType> type = ReferencedObjectName.type(object, catalogue)
                .or(() -> event
                        ? Optional.empty()
                        : HistoryQueryTarget.served(write.key().resource(), catalogue));
        return Json.object()
                .put(
                        "apiVersion",
                        type.map(ResourceType::apiVersion)
                                .orElse(object.path("apiVersion").asString("")))
                .put("kind", object.path("kind").asString(""))
                .put(
                        "resource",
                        type.map(found -> found.resource().resource())
                                .orElse(event ? "" : write.key().resource().resource()))
                .put(
                        "namespace",
                        type.map(ResourceType::namespaced).orElse(true)
                                ? object.path("namespace").asString(write.key().namespace())
                                : "")
                .put("name", object.path("name").asString(""))
                .put("uid", object.path("uid").asString(""));
    }
}

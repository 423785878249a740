package org.nakhoda.apiserver.registry.history;

import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nakhoda.api.meta.GroupResource;
import org.nakhoda.api.status.ApiException;

/** The type of a change, as shown to people. */
enum ChangeType {
    /** A creation, a deletion, or a change of more than the status. */
    OBJECT,
    STATUS,
    /** A container's count of restarts rose. */
    RESTART,
    /** An Event was written, or happened again. */
    EVENT,
    /** A Lease has another holder, or the masters another leader. */
    LEADERSHIP;

    String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /**
     * @param words with commas between them; empty for all
     * @throws ApiException BAD_REQUEST
     */
    static Set<ChangeType> parse(String words) {
        if (words.isEmpty()) {
            return EnumSet.allOf(ChangeType.class);
        }
        Set<ChangeType> asked = EnumSet.noneOf(ChangeType.class);
        for (String word : words.split(",", -1)) {
            asked.add(Stream.of(values())
                    .filter(what -> what.word().equals(word))
                    .findFirst()
                    .orElseThrow(() -> ApiException.badRequest("what: \"" + word + "\" must be one of "
                            + Stream.of(values()).map(ChangeType::word).collect(Collectors.joining(", ")))));
        }
        return asked;
    }

    /** Whether a write of this resource can be of this sort. */
    boolean occursIn(GroupResource resource) {
        return onlyIn().isEmpty() ? !resource.equals(WriteOriginIndexer.EVENTS) : onlyIn().contains(resource);
    }

    /** Empty if it is bound to no resource. */
    Set<GroupResource> onlyIn() {
        return switch (this) {
            case OBJECT, STATUS -> Set.of();
            case RESTART -> Set.of(GroupResource.core("pods"));
            case EVENT -> Set.of(WriteOriginIndexer.EVENTS);
            case LEADERSHIP -> Set.of(WriteOriginIndexer.EVENTS, new GroupResource("coordination.k8s.io", "leases"));
        };
    }
}

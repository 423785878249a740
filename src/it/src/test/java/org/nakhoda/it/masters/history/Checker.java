package org.nakhoda.it.masters.history;

import static org.nakhoda.it.masters.history.Violation.Promise.MASTERS_AGREE;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.nakhoda.it.masters.history.Observation.End;

/**
 * Judges a history by what several masters promise to their clients. What is said to be wrong is wrong; what is wrong and
 * was not observed is not found.
 */
public final class Checker {
    private static final List<Rule> RULES = List.of(
            new AgreeingMasters(),
            new OnlyTheApi(),
            new UniqueRevisions(),
            new DurableWrites(),
            new CompareAndSwapChain(),
            new LinearizableReads(),
            new CompleteWatches());

    private Checker() {}

    /**
     * @return in the order of the promises; empty if all were kept. Only that, if no master told its history in the end: nothing
     *     can be judged without.
     */
    public static List<Violation> check(History history) {
        if (history.all(End.class).findAny().isEmpty()) {
            return List.of(new Violation(
                    MASTERS_AGREE,
                    "no master told its history in the end: whether anything was lost or out of order is not known"));
        }
        Timeline timeline = Timeline.of(history);
        List<Violation> found = new ArrayList<>();
        RULES.forEach(rule -> rule.check(history, timeline, found::add));
        return List.copyOf(found);
    }

    /** One promise's. */
    interface Rule {
        void check(History history, Timeline timeline, Consumer<Violation> found);
    }
}

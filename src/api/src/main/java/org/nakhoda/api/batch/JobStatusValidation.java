package org.nakhoda.api.batch;

import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import org.nakhoda.api.validation.ValueValidation;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * What clients can count on in a job's status, whoever its controller is: once it is over, it stays so. A rule is only applied when
 * something that it is about changes, so that a status that was wrong before can be mended step by step.
 */
final class JobStatusValidation {
    private static final FieldPath STATUS = FieldPath.of("status");
    private static final String COMPLETE = "Complete";
    private static final String FAILED = "Failed";
    private static final String WILL_FAIL = "FailureTarget";
    private static final String WILL_SUCCEED = "SuccessCriteriaMet";

    private final JsonNode spec;
    private final JsonNode status;
    private final JsonNode before;
    private final FieldErrors errors;

    private JobStatusValidation(ObjectNode job, ObjectNode old, FieldErrors errors) {
        this.spec = job.path("spec");
        this.status = job.path("status");
        this.before = old.path("status");
        this.errors = errors;
    }

    static void validate(ObjectNode job, ObjectNode old, FieldErrors errors) {
        JobStatusValidation rules = new JobStatusValidation(job, old, errors);
        rules.counters();
        rules.uncounted();
        rules.conditions();
        rules.times();
        rules.indexes();
        rules.end();
    }

    /** Whether a condition holds. */
    static boolean is(JsonNode status, String condition) {
        for (ObjectNode one : JsonTreeAccessors.objects(status, "conditions")) {
            if (JsonTreeAccessors.text(one, "type").equals(condition)) {
                return JsonTreeAccessors.text(one, "status").equals("True");
            }
        }
        return false;
    }

    private static boolean isOver(JsonNode status) {
        return is(status, COMPLETE) || is(status, FAILED);
    }

    private boolean turns(String... conditions) {
        return List.of(conditions).stream().anyMatch(type -> is(status, type) != is(before, type));
    }

    private boolean changes(String field) {
        return !ValueValidation.same(status.path(field), before.path(field));
    }

    private void refuse(String field, String rule) {
        errors.invalid(STATUS.child(field), status.path(field), rule);
    }

    private void counters() {
        for (String counter : List.of("active", "succeeded", "failed", "ready", "terminating")) {
            ValueValidation.notNegative(status, counter, STATUS, errors);
        }
        if (JsonTreeAccessors.number(status, "failed", 0) < JsonTreeAccessors.number(before, "failed", 0)) {
            refuse("failed", "cannot decrease the failed counter");
        }
        // an indexed job may become smaller
        boolean elastic = JsonTreeAccessors.text(spec, "completionMode").equals("Indexed")
                && spec.path("completions").equals(spec.path("parallelism"));
        if (!elastic
                && JsonTreeAccessors.number(status, "succeeded", 0)
                        < JsonTreeAccessors.number(before, "succeeded", 0)) {
            refuse("succeeded", "cannot decrease the succeeded counter");
        }
        if (status.has("ready")
                && (changes("ready") || changes("active"))
                && JsonTreeAccessors.number(status, "ready", 0) > JsonTreeAccessors.number(status, "active", 0)) {
            refuse("ready", "cannot set more ready pods than active");
        }
    }

    /** Pods that have ended and are not yet in the counters: each once. */
    private void uncounted() {
        Set<String> seen = new HashSet<>();
        for (String list : List.of("succeeded", "failed")) {
            FieldPath path = STATUS.child("uncountedTerminatedPods", list);
            int index = 0;
            for (JsonNode uid : status.path("uncountedTerminatedPods").path(list)) {
                if (uid.asString("").isEmpty()) {
                    errors.invalid(path.index(index), uid, "must not be empty");
                } else if (!seen.add(uid.asString(""))) {
                    errors.duplicate(path.index(index), uid);
                }
                index++;
            }
        }
    }

    private void conditions() {
        for (String last : List.of(FAILED, COMPLETE, WILL_FAIL, WILL_SUCCEED)) {
            if (is(before, last) && !is(status, last)) {
                refuse("conditions", "cannot disable the terminal " + last + "=True condition");
            }
        }
        exclude(COMPLETE, FAILED);
        exclude(COMPLETE, WILL_FAIL);
        exclude(WILL_SUCCEED, FAILED);
        exclude(WILL_SUCCEED, WILL_FAIL);
        follows(FAILED, WILL_FAIL);
        follows(COMPLETE, WILL_SUCCEED);
    }

    private void exclude(String one, String other) {
        if (turns(one, other) && is(status, one) && is(status, other)) {
            refuse("conditions", "cannot set both " + one + "=True and " + other + "=True");
        }
    }

    private void follows(String end, String announcement) {
        if (turns(end, announcement) && is(status, end) && !is(status, announcement)) {
            refuse("conditions", "cannot set " + end + "=True without " + announcement + "=True");
        }
    }

    private void times() {
        boolean complete = is(status, COMPLETE);
        boolean told = status.has("completionTime");
        if (turns(COMPLETE) || changes("completionTime")) {
            if (told && !complete) {
                refuse("completionTime", "cannot set completionTime when there is no Complete=True condition");
            } else if (!told && complete) {
                errors.required(STATUS.child("completionTime"), "completionTime is required for Complete jobs");
            }
        }
        if (told && before.has("completionTime") && changes("completionTime")) {
            refuse("completionTime", "field is immutable");
        }
        if ((changes("startTime") || changes("completionTime"))
                && told
                && status.has("startTime")
                && time("completionTime").isBefore(time("startTime"))) {
            refuse("completionTime", "must be equal to or after `startTime`");
        }
        boolean resumes = is(before, "Suspended") && !is(status, "Suspended");
        if (before.has("startTime") && changes("startTime") && !JsonTreeAccessors.flag(spec, "suspend") && !resumes) {
            refuse("startTime", "field is immutable for unsuspended job once set");
        }
    }

    private Instant time(String field) {
        return Instant.parse(JsonTreeAccessors.text(status, field));
    }

    private void indexes() {
        long completions = JsonTreeAccessors.number(spec, "completions", -1);
        if (changes("completedIndexes")) {
            String done = JsonTreeAccessors.text(status, "completedIndexes");
            if (!done.isEmpty()
                    && !JsonTreeAccessors.text(spec, "completionMode").equals("Indexed")) {
                refuse("completedIndexes", "cannot set non-empty completedIndexes when non-indexed completion mode");
            }
            wellFormed("completedIndexes", completions);
        }
        if (changes("failedIndexes") && status.has("failedIndexes")) {
            if (spec.has("backoffLimitPerIndex")) {
                wellFormed("failedIndexes", completions);
            } else {
                refuse("failedIndexes", "cannot set non-null failedIndexes when backoffLimitPerIndex is null");
            }
        }
    }

    private void wellFormed(String field, long completions) {
        if (completions >= 0 && JobIndexes.count(JsonTreeAccessors.text(status, field), completions) < 0) {
            refuse(field, "must be indexes below completions and ranges of them, in order: 0,2-4");
        }
    }

    /** Nothing goes on any more when a job is over. */
    private void end() {
        if (!isOver(status)) {
            return;
        }
        boolean ends = !isOver(before);
        for (String pods : List.of("active", "terminating")) {
            if ((ends || changes(pods)) && JsonTreeAccessors.number(status, pods, 0) > 0) {
                refuse(pods, pods + ">0 is invalid for finished job");
            }
        }
        boolean empty =
                JsonTreeAccessors.flag(spec, "suspend") && JsonTreeAccessors.number(spec, "completions", 1) == 0;
        if ((ends || changes("startTime")) && !status.has("startTime") && !empty) {
            errors.required(STATUS.child("startTime"), "startTime is required for finished job");
        }
        JsonNode uncounted = status.path("uncountedTerminatedPods");
        if ((ends || changes("uncountedTerminatedPods"))
                && uncounted.path("succeeded").size() + uncounted.path("failed").size() > 0) {
            refuse("uncountedTerminatedPods", "must be empty for finished job");
        }
    }
}

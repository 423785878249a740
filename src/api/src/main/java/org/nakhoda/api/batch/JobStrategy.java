package org.nakhoda.api.batch;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.nakhoda.api.catalogue.JsonTreeAccessors;
import org.nakhoda.api.catalogue.ObjectStrategy;
import org.nakhoda.api.core.PodDefaults;
import org.nakhoda.api.core.PodSpecValidation;
import org.nakhoda.api.core.PodWarnings;
import org.nakhoda.api.validation.FieldErrors;
import org.nakhoda.api.validation.FieldPath;
import org.nakhoda.api.validation.NameValidation;
import org.nakhoda.api.validation.ValueValidation;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** What is special about jobs: they end, and they tell their pods by labels that carry the job's uid. */
final class JobStrategy extends ObjectStrategy {
    private static final FieldPath SPEC = FieldPath.of("spec");
    private static final FieldPath TEMPLATE = SPEC.child("template");
    private static final int MOST_INDEXED = 100_000;
    private static final String UID_LABEL = "batch.kubernetes.io/controller-uid";
    private static final String NAME_LABEL = "batch.kubernetes.io/job-name";

    JobStrategy() {
        super(Shape.SPEC_AND_STATUS);
    }

    @Override
    public boolean orphansByDefault() {
        return true;
    }

    @Override
    public List<String> deletionWarnings() {
        return List.of("a job's pods are kept by default when it is deleted; send propagationPolicy=Background to"
                + " delete them, too, or Orphan to keep them without this warning");
    }

    @Override
    public void setDefaults(ObjectNode job) {
        if (job.get("spec") instanceof ObjectNode spec) {
            specDefaults(spec);
            JsonTreeAccessors.defaultFlag(spec, "manualSelector", false);
            JsonNode labels = spec.path("template").path("metadata").path("labels");
            if (!JsonTreeAccessors.isEmpty(labels)
                    && JsonTreeAccessors.isEmpty(job.path("metadata").path("labels"))) {
                JsonTreeAccessors.child(job, "metadata").set("labels", labels.deepCopy());
            }
        }
    }

    static void specDefaults(ObjectNode spec) {
        PodDefaults.applyToTemplate(spec);
        if (JsonTreeAccessors.absent(spec, "completions") && JsonTreeAccessors.absent(spec, "parallelism")) {
            spec.put("completions", 1).put("parallelism", 1);
        }
        JsonTreeAccessors.defaultNumber(spec, "parallelism", 1);
        if (spec.has("backoffLimitPerIndex")) {
            JsonTreeAccessors.defaultNumber(spec, "backoffLimit", Integer.MAX_VALUE);
        }
        JsonTreeAccessors.defaultNumber(spec, "backoffLimit", 6);
        JsonTreeAccessors.defaultChoice(spec, "completionMode", "NonIndexed");
        JsonTreeAccessors.defaultFlag(spec, "suspend", false);
        for (ObjectNode rule : JsonTreeAccessors.objects(spec.path("podFailurePolicy"), "rules")) {
            JsonTreeAccessors.objects(rule, "onPodConditions")
                    .forEach(pattern -> JsonTreeAccessors.defaultText(pattern, "status", "True"));
        }
        JsonTreeAccessors.defaultChoice(
                spec, "podReplacementPolicy", spec.has("podFailurePolicy") ? "Failed" : "TerminatingOrFailed");
    }

    /**
     * Needs {@code metadata.uid}: the selector and the template's labels carry it, unless the job selects by hand. A job
     * without labels of its own has its template's.
     */
    @Override
    public void prepareForCreate(ObjectNode job, Instant now) {
        super.prepareForCreate(job, now);
        if (!(job.get("spec") instanceof ObjectNode spec) || JsonTreeAccessors.flag(spec, "manualSelector")) {
            return;
        }
        String uid = JsonTreeAccessors.text(job, "metadata", "uid");
        String name = JsonTreeAccessors.text(job, "metadata", "name");
        if (spec.get("template") instanceof ObjectNode template && !uid.isEmpty()) {
            ObjectNode labels = JsonTreeAccessors.child(JsonTreeAccessors.child(template, "metadata"), "labels");
            JsonNode own = job.path("metadata").path("labels");
            boolean shared = JsonTreeAccessors.isEmpty(own) || own.equals(labels);
            labels.put(UID_LABEL, uid).put("controller-uid", uid);
            labels.put(NAME_LABEL, name).put("job-name", name);
            JsonTreeAccessors.child(JsonTreeAccessors.child(spec, "selector"), "matchLabels")
                    .put(UID_LABEL, uid);
            if (shared) {
                JsonTreeAccessors.child(job, "metadata").set("labels", labels.deepCopy());
            }
        }
    }

    @Override
    public void validate(ObjectNode job, FieldErrors errors) {
        super.validate(job, errors);
        JsonNode spec = job.path("spec");
        specRules(spec, SPEC, errors);
        generatedSelector(job, errors);
        hostNames(job, errors);
        if (!spec.path("selector").isObject()) {
            errors.required(SPEC.child("selector"), "");
        } else if (!JsonTreeAccessors.contains(
                spec.path("template").path("metadata").path("labels"),
                spec.path("selector").path("matchLabels"))) {
            errors.invalid(
                    SPEC.child("template", "metadata").child("labels"),
                    spec.path("template").path("metadata").path("labels"),
                    "`selector` does not match template `labels`");
        }
    }

    /** The pods of an indexed job are called by its name and their index. */
    private static void hostNames(ObjectNode job, FieldErrors errors) {
        long completions = JsonTreeAccessors.number(job.path("spec"), "completions", 0);
        if (JsonTreeAccessors.text(job, "spec", "completionMode").equals("Indexed") && completions > 0) {
            String last = JsonTreeAccessors.text(job, "metadata", "name") + "-" + (completions - 1);
            if (NameValidation.label(last) != null) {
                errors.invalid(
                        FieldPath.of("metadata").child("name"),
                        JsonTreeAccessors.text(job, "metadata", "name"),
                        "results in the invalid pod host name " + last + ": " + NameValidation.label(last));
            }
        }
    }

    /** Unless it selects by hand, a job's selector is what the API server has made of its uid. */
    private static void generatedSelector(ObjectNode job, FieldErrors errors) {
        JsonNode selector = job.path("spec").path("selector");
        String uid = JsonTreeAccessors.text(job, "metadata", "uid");
        if (JsonTreeAccessors.flag(job.path("spec"), "manualSelector") || uid.isEmpty() || !selector.isObject()) {
            return;
        }
        JsonNode labels = selector.path("matchLabels");
        boolean generated = selector.size() == 1
                && labels.size() == 1
                && (JsonTreeAccessors.text(labels, UID_LABEL).equals(uid)
                        || JsonTreeAccessors.text(labels, "controller-uid").equals(uid));
        if (!generated) {
            errors.invalid(SPEC.child("selector"), selector, "`selector` not auto-generated");
        }
    }

    @Override
    public List<String> warnings(ObjectNode job) {
        return warnings(
                job.path("spec"),
                SPEC,
                PodWarnings.ofWorkload(job, job.path("spec").path("template"), TEMPLATE));
    }

    @Override
    public List<String> updateWarnings(ObjectNode job, ObjectNode old) {
        JsonNode spec = job.path("spec");
        return generationDiffers(job, old)
                ? warnings(spec, SPEC, PodWarnings.ofTemplate(spec.path("template"), TEMPLATE))
                : List.of();
    }

    static List<String> warnings(JsonNode spec, FieldPath path, List<String> ofTemplate) {
        boolean vast = JsonTreeAccessors.text(spec, "completionMode").equals("Indexed")
                && JsonTreeAccessors.number(spec, "completions", 0) > 100_000
                && JsonTreeAccessors.number(spec, "parallelism", 0) > 10_000;
        if (!vast) {
            return ofTemplate;
        }
        String text = path + ": In Indexed Jobs with a number of completions higher than 10^5 and a parallelism higher "
                + "than 10^4, Kubernetes might not be able to track completedIndexes when a big number of indexes fail";
        return Stream.concat(Stream.of(text), ofTemplate.stream()).toList();
    }

    static void specRules(JsonNode spec, FieldPath path, FieldErrors errors) {
        for (String number : List.of(
                "parallelism",
                "completions",
                "backoffLimit",
                "backoffLimitPerIndex",
                "maxFailedIndexes",
                "activeDeadlineSeconds",
                "ttlSecondsAfterFinished")) {
            ValueValidation.notNegative(spec, number, path, errors);
        }
        ValueValidation.oneOf(spec, "completionMode", List.of("Indexed", "NonIndexed"), path, errors);
        ValueValidation.oneOf(spec, "podReplacementPolicy", List.of("Failed", "TerminatingOrFailed"), path, errors);
        if (JsonTreeAccessors.text(spec, "completionMode").equals("Indexed") && !spec.has("completions")) {
            errors.required(path.child("completions"), "when completion mode is Indexed");
        }
        if (JsonTreeAccessors.text(spec, "completionMode").equals("Indexed")
                && JsonTreeAccessors.number(spec, "parallelism", 0) > MOST_INDEXED) {
            errors.invalid(
                    path.child("parallelism"),
                    spec.path("parallelism"),
                    "must be less than or equal to " + MOST_INDEXED + " when completion mode is Indexed");
        }
        if (JsonTreeAccessors.text(spec.path("template").path("spec"), "restartPolicy")
                .equals("Always")) {
            errors.required(
                    path.child("template", "spec").child("restartPolicy"), "valid values: \"OnFailure\", \"Never\"");
        }
        PodSpecValidation.validateTemplate(
                spec.path("template"), List.of("Always", "Never", "OnFailure"), path.child("template"), errors);
        JobPolicyValidation.validate(spec, path, errors);
    }

    @Override
    public void validateUpdate(ObjectNode job, ObjectNode old, FieldErrors errors) {
        super.validateUpdate(job, old, errors);
        JsonNode spec = job.path("spec");
        JsonNode before = old.path("spec");
        ValueValidation.immutable(spec, before, "selector", SPEC, errors);
        ValueValidation.immutable(spec, before, "completionMode", SPEC, errors);
        ValueValidation.immutable(spec, before, "backoffLimitPerIndex", SPEC, errors);
        ValueValidation.immutable(spec, before, "podFailurePolicy", SPEC, errors);
        ValueValidation.immutable(spec, before, "successPolicy", SPEC, errors);
        ValueValidation.immutable(spec, before, "managedBy", SPEC, errors);
        JobUpdateValidation.completions(spec, before, errors);
        JobUpdateValidation.template(spec, old, errors);
    }

    @Override
    public void validateStatusUpdate(ObjectNode job, ObjectNode old, FieldErrors errors) {
        super.validateStatusUpdate(job, old, errors);
        JobStatusValidation.validate(job, old, errors);
    }
}

package org.nakhoda.apiserver.discovery.openapi;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * One method on one path.
 *
 * @param action Kubernetes' name of what is done: list, get, post, put, patch, delete, deletecollection, connect
 * @param body the name of the body's schema, or null
 * @param response the name of the answer's schema; null for plain text
 */
record Operation(
        String method,
        String action,
        String id,
        String description,
        Kind kind,
        String body,
        List<String> consumes,
        String response,
        int success,
        List<Parameter> parameters) {
    /** The same with another id. */
    Operation named(String other) {
        return new Operation(method, action, other, description, kind, body, consumes, response, success, parameters);
    }

    static final List<String> JSON = List.of("application/json");
    static final List<String> PATCHES = List.of(
            "application/json-patch+json",
            "application/merge-patch+json",
            "application/strategic-merge-patch+json",
            "application/apply-patch+yaml");
    /** kubectl takes the kind of its own patches from this list. */
    static final List<String> PLAIN_PATCHES = PATCHES.stream()
            .filter(type -> !type.equals("application/strategic-merge-patch+json"))
            .toList();

    /** The kind that the operation is about. */
    record Kind(String group, String version, String kind) {}

    /** A query parameter. */
    record Parameter(String name, String type, String description) {}

    /** A path and its operations. */
    record Path(String path, List<String> variables, List<Operation> operations) {}

    static final Parameter PRETTY = new Parameter("pretty", "string", "true: JSON for people, with line breaks.");
    static final List<Parameter> READ_ONE = List.of();
    static final List<Parameter> SELECT = List.of(
            new Parameter("labelSelector", "string", "Only objects whose labels match."),
            new Parameter("fieldSelector", "string", "Only objects whose fields match."),
            new Parameter("limit", "integer", "At most this many objects in one answer."),
            new Parameter("continue", "string", "Where the last answer of a longer list said to go on."),
            new Parameter("resourceVersion", "string", "The state that is asked for, or the state to watch from."),
            new Parameter("resourceVersionMatch", "string", "How resourceVersion is meant: Exact or NotOlderThan."),
            new Parameter("timeoutSeconds", "integer", "When a list or a watch ends at the latest."),
            new Parameter("watch", "boolean", "Send changes as they happen."),
            new Parameter("allowWatchBookmarks", "boolean", "Send bookmarks in a watch."),
            new Parameter("sendInitialEvents", "boolean", "Begin a watch with the objects that there are."));

    private static final Parameter CONTAINER =
            new Parameter("container", "string", "Which container; needed if the pod has several.");
    private static final List<Parameter> STREAMS = List.of(
            CONTAINER,
            new Parameter("stdin", "boolean", "Pass the client's input on."),
            new Parameter("stdout", "boolean", "Pass the output on."),
            new Parameter("stderr", "boolean", "Pass the error output on."),
            new Parameter("tty", "boolean", "Make a terminal of the streams."));

    /** What can be said in the query of subresources that are connections or texts. */
    static final Map<String, List<Parameter>> CONNECTIONS = Map.of(
            "attach",
            STREAMS,
            "exec",
            Stream.concat(
                            STREAMS.stream(),
                            Stream.of(new Parameter("command", "string", "The command, and its arguments one by one.")))
                    .toList(),
            "portforward",
            List.of(new Parameter("ports", "integer", "The ports to connect to.")),
            "proxy",
            List.of(new Parameter("path", "string", "The rest of the path, as it is passed on.")),
            "log",
            List.of(
                    CONTAINER,
                    new Parameter("follow", "boolean", "Go on with what is written from now on."),
                    new Parameter("previous", "boolean", "The log of the container before its last restart."),
                    new Parameter("sinceSeconds", "integer", "Only what is not older."),
                    new Parameter("tailLines", "integer", "Only the last lines."),
                    new Parameter("limitBytes", "integer", "Not more than this many bytes."),
                    new Parameter("timestamps", "boolean", "The time before each line."),
                    new Parameter("stream", "string", "All, Stdout or Stderr."),
                    new Parameter(
                            "insecureSkipTLSVerifyBackend", "boolean", "Ask the node without checking who it is.")));

    private static final Parameter DRY_RUN =
            new Parameter("dryRun", "string", "All: do everything but keep the change.");
    private static final Parameter FIELD_MANAGER =
            new Parameter("fieldManager", "string", "The name under which the change is made.");
    private static final Parameter FIELD_VALIDATION = new Parameter(
            "fieldValidation", "string", "What to do about unknown and duplicate fields: Ignore, Warn or Strict.");

    static final List<Parameter> WRITE = List.of(DRY_RUN, FIELD_MANAGER, FIELD_VALIDATION);
    static final List<Parameter> PATCH = List.of(
            DRY_RUN,
            FIELD_MANAGER,
            FIELD_VALIDATION,
            new Parameter("force", "boolean", "Apply: take fields over from other managers."));
    static final List<Parameter> DELETE = List.of(
            DRY_RUN,
            new Parameter("gracePeriodSeconds", "integer", "How long the object may take to end; 0 ends it at once."),
            new Parameter("orphanDependents", "boolean", "Deprecated: use propagationPolicy."),
            new Parameter(
                    "propagationPolicy", "string", "What becomes of dependents: Orphan, Background, Foreground."));
}

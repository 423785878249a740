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

    static final Parameter PRETTY = new Parameter("pretty", "string", "If true, the output is pretty-printed.");
    static final List<Parameter> READ_ONE = List.of();
    static final List<Parameter> SELECT = List.of(
            new Parameter("labelSelector", "string", "A selector that restricts the returned objects by their labels."),
            new Parameter("fieldSelector", "string", "A selector that restricts the returned objects by their fields."),
            new Parameter("limit", "integer", "The maximum number of objects in one response."),
            new Parameter("continue", "string", "The continue token from the previous page of the list."),
            new Parameter("resourceVersion", "string", "The resource version to read at, or to start watching from."),
            new Parameter("resourceVersionMatch", "string", "How resourceVersion is applied: Exact or NotOlderThan."),
            new Parameter("timeoutSeconds", "integer", "Timeout of the list or watch, in seconds."),
            new Parameter("watch", "boolean", "Watch for changes and stream them as events."),
            new Parameter("allowWatchBookmarks", "boolean", "Send BOOKMARK events in a watch."),
            new Parameter("sendInitialEvents", "boolean", "Start the watch with events for the existing objects."));

    private static final Parameter CONTAINER = new Parameter(
            "container", "string", "The container name. Required if the pod has more than one container.");
    private static final List<Parameter> STREAMS = List.of(
            CONTAINER,
            new Parameter("stdin", "boolean", "Redirect the standard input stream."),
            new Parameter("stdout", "boolean", "Redirect the standard output stream."),
            new Parameter("stderr", "boolean", "Redirect the standard error stream."),
            new Parameter("tty", "boolean", "Allocate a TTY."));

    /** What can be said in the query of subresources that are connections or texts. */
    static final Map<String, List<Parameter>> CONNECTIONS = Map.of(
            "attach",
            STREAMS,
            "exec",
            Stream.concat(
                            STREAMS.stream(),
                            Stream.of(
                                    new Parameter("command", "string", "The command and its arguments, as an array.")))
                    .toList(),
            "portforward",
            List.of(new Parameter("ports", "integer", "The ports to forward.")),
            "proxy",
            List.of(new Parameter("path", "string", "The URL path to proxy to.")),
            "log",
            List.of(
                    CONTAINER,
                    new Parameter("follow", "boolean", "Follow the log stream."),
                    new Parameter("previous", "boolean", "Return the log of the previous, terminated container."),
                    new Parameter("sinceSeconds", "integer", "Return only log lines that are not older than this."),
                    new Parameter("tailLines", "integer", "The number of lines to return from the end of the log."),
                    new Parameter("limitBytes", "integer", "The maximum number of bytes to return."),
                    new Parameter("timestamps", "boolean", "Prefix each line with its timestamp."),
                    new Parameter("stream", "string", "All, Stdout or Stderr."),
                    new Parameter(
                            "insecureSkipTLSVerifyBackend",
                            "boolean",
                            "Skip the verification of the node's serving certificate.")));

    private static final Parameter DRY_RUN =
            new Parameter("dryRun", "string", "All: process the request without persisting the change.");
    private static final Parameter FIELD_MANAGER =
            new Parameter("fieldManager", "string", "The name of the field manager that makes the change.");
    private static final Parameter FIELD_VALIDATION = new Parameter(
            "fieldValidation", "string", "How to handle unknown and duplicate fields: Ignore, Warn or Strict.");

    static final List<Parameter> WRITE = List.of(DRY_RUN, FIELD_MANAGER, FIELD_VALIDATION);
    static final List<Parameter> PATCH = List.of(
            DRY_RUN,
            FIELD_MANAGER,
            FIELD_VALIDATION,
            new Parameter(
                    "force",
                    "boolean",
                    "For apply requests: take ownership of conflicting fields from other managers."));
    static final List<Parameter> DELETE = List.of(
            DRY_RUN,
            new Parameter(
                    "gracePeriodSeconds", "integer", "The grace period in seconds; 0 deletes the object immediately."),
            new Parameter("orphanDependents", "boolean", "Deprecated: use propagationPolicy."),
            new Parameter(
                    "propagationPolicy",
                    "string",
                    "How dependents are garbage collected: Orphan, Background or Foreground."));
}

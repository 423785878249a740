package org.nakhoda.dist.command;

import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.nakhoda.api.json.Json;
import org.nakhoda.dist.why.SchedulerQueries;
import org.nakhoda.host.UserErrorException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

@Command(
        name = "what-if",
        footerHeading = "%nExamples:%n",
        footer = {"  nakhoda what-if drain worker-1", "  nakhoda what-if -n shop scale deploy/web 20"},
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Simulate a change and show which pods would move, start, stay pending or be evicted.")
final class WhatIfCommand extends ClusterCommand {
    private static final String CHANGES =
            "drain NODE, add-node LIKE-NODE, scale deploy/NAME REPLICAS, or remove-zone ZONE";
    private static final Map<String, String> FIELDS =
            Map.of("drain", "drain", "add-node", "addNodeLike", "remove-zone", "removeZone");
    private static final Pattern SCALE = Pattern.compile(
            "scale (?:(deploy|deployments?)|(rs|replicasets?)|sts|statefulsets?)(?:\\.apps)?/(\\S+) (\\d{1,9})");

    @Parameters(arity = "1..*", paramLabel = "CHANGE", description = CHANGES)
    private List<String> words;

    @Option(
            names = {"-n", "--namespace"},
            defaultValue = "default",
            description = "Namespace of the workload to scale. Default: default.")
    private String namespace;

    @Override
    public Integer call() throws Exception {
        ObjectNode spec = spec();
        System.out.print(SchedulerQueries.of(layout()).whatIf(spec));
        return 0;
    }

    private ObjectNode spec() throws UserErrorException {
        ObjectNode spec = Json.object();
        if (words.size() == 2 && FIELDS.containsKey(words.get(0))) {
            return spec.put(FIELDS.get(words.get(0)), words.get(1));
        }
        Matcher scale = SCALE.matcher(String.join(" ", words));
        if (!scale.matches()) {
            throw new UserErrorException("unknown change \"" + String.join(" ", words) + "\"; expected " + CHANGES);
        }
        spec.putObject("scale")
                .put(
                        "kind",
                        scale.group(1) != null ? "Deployment" : scale.group(2) != null ? "ReplicaSet" : "StatefulSet")
                .put("namespace", namespace)
                .put("name", scale.group(3))
                .put("replicas", Integer.parseInt(scale.group(4)));
        return spec;
    }
}

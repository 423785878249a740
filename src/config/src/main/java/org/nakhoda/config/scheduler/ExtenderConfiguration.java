package org.nakhoda.config.scheduler;

import java.io.File;
import java.net.URL;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.nakhoda.api.json.Json;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A server that has a say after the plugins. An empty verb stands for a question that it is not asked.
 *
 * @param tls Kubernetes' {@code tlsConfig}
 * @param nodeCacheCapable whether it needs only the names of nodes
 * @param managedResources if there are any, it is asked only about pods that request one
 * @param ignoredResources those of them that the scheduler does not count
 * @param ignorable whether pods are placed without it when it fails
 */
public record ExtenderConfiguration(
        String urlPrefix,
        String filterVerb,
        String prioritizeVerb,
        String preemptVerb,
        String bindVerb,
        int weight,
        JsonNode tls,
        Duration timeout,
        boolean nodeCacheCapable,
        List<String> managedResources,
        List<String> ignoredResources,
        boolean ignorable) {
    private static final Pattern URL = Pattern.compile("https?://[\\w.:\\[\\]-]+(/[\\w./~-]*)?");

    static ExtenderConfiguration read(ConfigField stated) {
        stated.only(
                "urlPrefix",
                "filterVerb",
                "prioritizeVerb",
                "preemptVerb",
                "bindVerb",
                "weight",
                "enableHTTPS",
                "tlsConfig",
                "httpTimeout",
                "nodeCacheCapable",
                "managedResources",
                "ignorable");
        String url = stated.at("urlPrefix").text(null).replaceFirst("/+$", "");
        if (!url.isEmpty() && !URL.matcher(url).matches()) {
            stated.at("urlPrefix").fault("must be a URL, such as http://127.0.0.1:8888/scheduler");
        }
        List<String> managed = new ArrayList<>();
        List<String> ignored = new ArrayList<>();
        for (ConfigField one : stated.at("managedResources").items()) {
            String name = one.only("name", "ignoredByScheduler").at("name").text(null);
            managed.add(name);
            if (one.at("ignoredByScheduler").flag()) {
                ignored.add(name);
            }
        }
        return new ExtenderConfiguration(
                url,
                stated.at("filterVerb").text(""),
                stated.at("prioritizeVerb").text(""),
                stated.at("preemptVerb").text(""),
                stated.at("bindVerb").text(""),
                stated.at("weight").number(stated.at("prioritizeVerb").isSet() ? 1 : 0, 1_000_000, 1),
                tls(stated),
                stated.at("httpTimeout").duration(Duration.ofSeconds(5)),
                stated.at("nodeCacheCapable").flag(),
                List.copyOf(managed),
                List.copyOf(ignored),
                stated.at("ignorable").flag());
    }

    /** As in Kubernetes, {@code enableHTTPS} without an authority trusts whoever answers. */
    private static JsonNode tls(ConfigField extender) {
        ConfigField stated = extender.at("tlsConfig")
                .only("insecure", "certFile", "keyFile", "caFile", "certData", "keyData", "caData");
        for (String name : List.of("caFile", "certFile", "keyFile")) {
            if (stated.at(name).isSet() && !new File(stated.at(name).text(null)).canRead()) {
                stated.at(name).fault("must be a file that the master can read");
            }
        }
        ObjectNode tls = stated.value().isObject() ? stated.value().asObject().deepCopy() : Json.object();
        boolean unchecked = extender.at("enableHTTPS").flag() && !tls.has("caFile") && !tls.has("caData");
        return tls.put("insecure", stated.at("insecure").flag() || unchecked);
    }
}

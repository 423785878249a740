package org.nakhoda.bench.cluster;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * The shape of ClusterLoader2's load test: 30 pods for each node, and a namespace for each 100 nodes. A quarter of the pods are in Deployments of
 * 250 replicas, a quarter in Deployments of 30, and the rest in Deployments of 5. Every second Deployment has a Service.
 */
public record LoadWorkload(int nodes, List<String> namespaces, List<Application> applications) {
    /** Marks the objects that the benchmark creates. */
    public static final String LABEL = "nakhoda-bench";

    static final String IMAGE = "localhost/nakhoda/bench:1";

    private static final int PODS_PER_NODE = 30;
    private static final int NODES_PER_NAMESPACE = 100;
    private static final int LARGE = 250;
    private static final int MEDIUM = 30;
    private static final int SMALL = 5;
    private static final String POD_SPEC = """
            {"containers":[{"name":"main","image":"%s","resources":{"requests":{"cpu":"5m","memory":"20Mi"}}}]}""".formatted(IMAGE);

    /** A Deployment, and perhaps a Service. */
    record Application(String namespace, String name, int replicas, boolean hasService) {
        String deployments() {
            return "/apis/apps/v1/namespaces/" + namespace + "/deployments";
        }

        String services() {
            return "/api/v1/namespaces/" + namespace + "/services";
        }

        String deployment() {
            return """
                    {"apiVersion":"apps/v1","kind":"Deployment","metadata":{"name":"%1$s","labels":{"%2$s":"true"}},"spec":{"replicas":%3$d,
                    "selector":{"matchLabels":{"app":"%1$s"}},"template":{"metadata":{"labels":{"app":"%1$s"}},"spec":%4$s}}}""".formatted(name, LABEL, replicas, POD_SPEC);
        }

        String service() {
            return """
                    {"apiVersion":"v1","kind":"Service","metadata":{"name":"%1$s","labels":{"%2$s":"true"}},
                    "spec":{"selector":{"app":"%1$s"},"ports":[{"port":80}]}}""".formatted(name, LABEL);
        }
    }

    public static LoadWorkload forNodes(int nodes) {
        List<String> namespaces = IntStream.range(0, (nodes + NODES_PER_NAMESPACE - 1) / NODES_PER_NAMESPACE)
                .mapToObj(number -> "nakhoda-bench-load-" + number)
                .toList();
        List<Application> applications = new ArrayList<>();
        for (int i = 0; i < namespaces.size(); i++) {
            int pods = PODS_PER_NODE * Math.min(NODES_PER_NAMESPACE, nodes - i * NODES_PER_NAMESPACE);
            int large = pods / 4 / LARGE;
            int medium = pods / 4 / MEDIUM;
            add(applications, namespaces.get(i), large, LARGE);
            add(applications, namespaces.get(i), medium, MEDIUM);
            add(applications, namespaces.get(i), (pods - large * LARGE - medium * MEDIUM) / SMALL, SMALL);
        }
        Collections.shuffle(applications, new Random(1));
        return new LoadWorkload(nodes, namespaces, List.copyOf(applications));
    }

    private static void add(List<Application> applications, String namespace, int count, int replicas) {
        for (int i = 0; i < count; i++) {
            applications.add(
                    new Application(namespace, "app-" + replicas + "-" + i, replicas, applications.size() % 2 == 0));
        }
    }

    int pods() {
        return applications.stream().mapToInt(Application::replicas).sum();
    }

    int endpoints() {
        return applications.stream()
                .filter(Application::hasService)
                .mapToInt(Application::replicas)
                .sum();
    }

    static String barePod(String name) {
        return """
                {"apiVersion":"v1","kind":"Pod","metadata":{"name":"%s"},"spec":%s}""".formatted(name, POD_SPEC);
    }

    static String rollingUpdatePatch() {
        return "{\"spec\":{\"template\":{\"metadata\":{\"annotations\":{\"version\":\"2\"}}}}}";
    }

    @Override
    public String toString() {
        return nodes + " nodes, " + pods() + " pods, " + applications.size() + " Deployments, "
                + applications.stream().filter(Application::hasService).count() + " Services";
    }
}

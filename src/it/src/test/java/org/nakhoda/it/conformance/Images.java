package org.nakhoda.it.conformance;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.nakhoda.it.cluster.TestImage;
import org.nakhoda.it.cluster.TestRegistry;

/** Stand-ins for the images that the suite pulls, of the layers that {@code src/it/conformance/files} makes. */
final class Images {
    private static final String PATH =
            "\"Env\": [\"PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin\"]";
    private static final String AGNHOST = "\"Entrypoint\": [\"/agnhost\"], \"Cmd\": [\"%s\"]";
    private static final String SHELL = "\"Cmd\": [\"sh\"]";

    /** By repository. */
    private static final Map<String, Recipe> RECIPES = Map.ofEntries(
            Map.entry("agnhost", new Recipe(AGNHOST.formatted("pause"), "system", "agnhost")),
            Map.entry("kitten", new Recipe(AGNHOST.formatted("test-webserver"), "system", "agnhost", "kitten")),
            Map.entry("nautilus", new Recipe(AGNHOST.formatted("test-webserver"), "system", "agnhost", "nautilus")),
            Map.entry("busybox", new Recipe(SHELL, "busybox")),
            Map.entry(
                    "pause",
                    new Recipe(
                            "\"Entrypoint\": [\"sh\", \"-c\", \"trap 'exit 0' TERM INT; sleep 1000000 & wait\"]",
                            "busybox")),
            Map.entry("nginx", new Recipe("\"Cmd\": [\"nginx\", \"-g\", \"daemon off;\"]", "system")),
            Map.entry("glibc-dns-testing", new Recipe(SHELL, "system")),
            Map.entry("nonroot", new Recipe("\"User\": \"1234\", " + SHELL, "busybox")),
            Map.entry("nonewprivs", new Recipe("\"Cmd\": [\"nnp\"]", "busybox", "nonewprivs")),
            Map.entry("hostpathplugin", new Recipe(SHELL, "busybox", "socket-proxy")),
            Map.entry(
                    "regression-issue-74839",
                    new Recipe("\"Entrypoint\": [\"/regression-issue-74839\"]", "busybox", "regression-issue-74839")),
            Map.entry("distroless-iptables", new Recipe(SHELL, "system")),
            Map.entry("etcd", new Recipe(SHELL, "system", "etcd")),
            Map.entry(
                    "sample-apiserver",
                    new Recipe("\"Entrypoint\": [\"/sample-apiserver\"]", "busybox", "sample-apiserver")));

    private record Recipe(String process, List<String> layers) {
        Recipe(String process, String... layers) {
            this(process, List.of(layers));
        }
    }

    private Images() {}

    /** @param wanted all images that any of Kubernetes' tests pulls; those without a recipe are passed over */
    static void push(Path built, List<String> wanted, TestRegistry registry) throws IOException {
        Path archive = built.resolve("image.tar");
        for (String image : wanted) {
            String[] name = image.substring(image.indexOf('/') + 1).split(":", 2);
            Recipe recipe = RECIPES.get(name[0]);
            if (recipe != null) {
                // the label makes each tag an image of its own
                String process = "%s, %s, \"Labels\": {\"tag\": \"%s\"}".formatted(PATH, recipe.process(), name[1]);
                TestImage.write(
                        archive,
                        image,
                        process,
                        recipe.layers().stream()
                                .map(built.resolve("layers")::resolve)
                                .toList());
                registry.push(archive, name[0], name[1]);
            }
        }
        Files.deleteIfExists(archive);
    }
}

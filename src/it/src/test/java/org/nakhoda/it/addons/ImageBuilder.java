package org.nakhoda.it.addons;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.nakhoda.api.json.Json;
import org.nakhoda.it.cluster.Shell;
import org.nakhoda.it.cluster.TestImage;
import org.nakhoda.it.cluster.TestRegistry;
import tools.jackson.databind.node.ObjectNode;

/** A substitute for a project's image, made of programs of this machine. */
final class ImageBuilder {
    /** Copies the libraries of all files below $1 below $0. The shell adds the loader, which ldd omits for a program without libraries. */
    private static final String COPY_LIBRARIES = """
            find -L $1 -type f \\( -perm -u+x -o -name '*.so' \\) -exec ldd /bin/sh {} + 2>/dev/null | grep -oP '\\s\\K/\\S+(?= \\(0x)' | sort -u |
            while read -r library; do install -D $library $0/$(realpath -s $library); done
            """;

    private final Shell shell;
    private final TestRegistry registry;
    private final Path root;
    private final ObjectNode config = Json.object().put("User", "65532");

    ImageBuilder(Path root, TestRegistry registry) {
        this.shell = new Shell(List.of(), Map.of(), root);
        this.registry = registry;
        this.root = root;
        env("PATH=/usr/local/bin:/usr/bin:/bin").env("HOME=/tmp");
        run("chmod 755 . && mkdir -m 1777 tmp");
    }

    /** Adds a file or directory with the libraries that it needs. */
    ImageBuilder add(Path source, String target) {
        shell.run(
                        "sh",
                        "-ec",
                        "mkdir -p $(dirname ./$2); cp -rH $1 ./$2\n" + COPY_LIBRARIES,
                        root.toString(),
                        source.toString(),
                        target)
                .orFail();
        return this;
    }

    /** Adds programs from the PATH to /bin. */
    ImageBuilder addCommands(String... names) {
        for (String name : names) {
            add(Programs.onPath(name), "/bin/" + name);
        }
        return this;
    }

    /** Runs a script in the image's root directory. */
    ImageBuilder run(String script) {
        shell.run("sh", "-ec", script).orFail();
        return this;
    }

    ImageBuilder env(String assignment) {
        config.withArrayProperty("Env").add(assignment);
        return this;
    }

    ImageBuilder entrypoint(String... command) {
        List.of(command).forEach(config.putArray("Entrypoint")::add);
        return this;
    }

    /** Pushes it under the name that manifests use for the image whose last path segment is {@code repository}. */
    void pushAsIn(String manifests, String repository) {
        push(Pattern.compile("image: \"?(\\S*/" + repository + ":[\\w.-]+)")
                .matcher(manifests)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1));
    }

    /** The registry mirrors all others, so it has the image without the host in its name. */
    void push(String image) {
        String[] name = image.replaceFirst("^[^/]*\\.[^/]*/", "").split(":");
        Path archive = Path.of(root + ".tar");
        String fields = config.toString();
        TestImage.write(archive, image, fields.substring(1, fields.length() - 1), List.of(root));
        registry.push(archive, name[0].contains("/") ? name[0] : "library/" + name[0], name[1]);
        shell.run("rm", "-rf", archive.toString(), root.toString());
    }
}

package org.nakhoda.dist.packaging;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.nakhoda.api.json.Json;
import org.nakhoda.host.join.VersionCheck;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A package's software bill of materials in CycloneDX JSON. Maven's CycloneDX plugin lists each module's dependencies with their licenses. This
 * class merges those lists and adds what they cannot know: libraries inside other jars, the console's npm packages and the Java runtime.
 */
final class Sbom {
    static final String FILE = "sbom.cdx.json";

    private static final Pattern POM_PROPERTIES = Pattern.compile("META-INF/maven/[^/]+/[^/]+/pom\\.properties");

    /** By package URL without qualifiers. The first description of a component is kept. */
    private final Map<String, ObjectNode> components = new TreeMap<>();

    /** Everything in the WAR. */
    static Sbom ofWar(Path sourceTree, Path war) throws IOException {
        Path module = sourceTree.resolve("apiserver-war");
        Sbom sbom = new Sbom();
        sbom.addMavenBom(module.resolve("target/bom.json"));
        sbom.addEmbeddedLibraries(war);
        sbom.addNpmPackages(module.resolve("target/console/node_modules"));
        // the terminal emulator is a copy in the sources, of the version whose types the checks use
        Json.parse(Files.readAllBytes(module.resolve("src/main/web/package.json")))
                .path("devDependencies")
                .properties()
                .stream()
                .filter(dependency -> dependency.getKey().startsWith("@xterm/"))
                .forEach(dependency -> sbom.addNpmPackage(
                        dependency.getKey(), dependency.getValue().asString()));
        return sbom;
    }

    /** Adds the components of a file that Maven's CycloneDX plugin wrote. */
    void addMavenBom(Path bom) throws IOException {
        if (!Files.exists(bom)) {
            throw new IOException(bom + " is missing. Run `./nakhoda package` without NAKHODA_NO_BUILD.");
        }
        for (JsonNode component : Json.parse(Files.readAllBytes(bom)).path("components")) {
            // packaging removes unused native code from jars, so the published hashes no longer match
            component.asObject().remove("hashes");
            components.putIfAbsent(component.path("purl").asString().replaceFirst("\\?.*", ""), component.asObject());
        }
    }

    /** Adds every library that left its Maven coordinates in this archive or in a jar inside it. */
    void addEmbeddedLibraries(Path archive) throws IOException {
        try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(archive))) {
            addEmbeddedLibraries(zip);
        }
    }

    private void addEmbeddedLibraries(ZipInputStream zip) throws IOException {
        for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
            if (entry.getName().endsWith(".jar")) {
                addEmbeddedLibraries(new ZipInputStream(zip));
            } else if (POM_PROPERTIES.matcher(entry.getName()).matches()) {
                addMavenArtifact(zip);
            }
        }
    }

    private void addMavenArtifact(InputStream pomProperties) throws IOException {
        Properties pom = new Properties();
        pom.load(pomProperties);
        String group = pom.getProperty("groupId");
        String name = pom.getProperty("artifactId");
        add("library", name, pom.getProperty("version"), "pkg:maven/" + group + "/" + name)
                .put("group", group);
    }

    private void addNpmPackages(Path nodeModules) throws IOException {
        try (Stream<Path> files = Files.find(nodeModules, 3, (file, attributes) -> file.endsWith("package.json"))) {
            for (Path file : files.toList()) {
                JsonNode manifest = Json.parse(Files.readAllBytes(file));
                boolean bundler = manifest.path("name").asString("").startsWith("@esbuild/");
                if (manifest.has("name") && manifest.has("version") && !bundler) {
                    addNpmPackage(
                            manifest.path("name").asString(),
                            manifest.path("version").asString());
                }
            }
        }
    }

    private void addNpmPackage(String name, String version) {
        add("library", name, version, "pkg:npm/" + name.replace("@", "%40"));
    }

    void addJavaRuntime(Runtime.Version version) {
        add("platform", "OpenJDK", version.toString(), "pkg:generic/openjdk");
    }

    private ObjectNode add(String type, String name, String version, String unversionedUrl) {
        String url = unversionedUrl + "@" + version.replace("+", "%2B");
        return components.computeIfAbsent(url, key -> Json.object()
                .put("type", type)
                .put("bom-ref", url)
                .put("name", name)
                .put("version", version)
                .put("purl", url));
    }

    void writeTo(OutputStream out) throws IOException {
        ObjectNode bom = Json.object()
                .put("bomFormat", "CycloneDX")
                .put("specVersion", "1.6")
                .put("version", 1);
        bom.putObject("metadata")
                .putObject("component")
                .put("type", "application")
                .put("name", "nakhoda")
                .put("version", VersionCheck.OURS);
        bom.putArray("components").addAll(components.values());
        out.write(bom.toPrettyString().getBytes(StandardCharsets.UTF_8));
    }
}

package org.nakhoda.dist.packaging;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.api.json.Json;
import tools.jackson.databind.JsonNode;

class SbomTest {
    @TempDir
    private Path sources;

    @Test
    void the_war_lists_its_dependencies_the_libraries_inside_them_and_the_consoles_packages() throws IOException {
        write("target/bom.json", """
                {"components": [{"type": "library", "name": "outer", "purl": "pkg:maven/com.example/outer@1.0?type=jar",
                  "hashes": [{"alg": "MD5", "content": "0"}], "licenses": [{"license": {"id": "MIT"}}]}]}""");
        write(
                "target/console/node_modules/@lezer/lr/package.json",
                "{\"name\": \"@lezer/lr\", \"version\": \"1.4.8\"}");
        write(
                "src/main/web/package.json",
                "{\"devDependencies\": {\"@xterm/xterm\": \"6.0.0\", \"typescript\": \"7.1.2\"}}");
        byte[] library = zip(Map.of(
                "META-INF/maven/com.example/outer/pom.properties", coordinates("outer", "1.0"),
                "META-INF/maven/com.example/shaded/pom.properties", coordinates("shaded", "2.0")));
        Path built = Files.write(sources.resolve("built.war"), zip(Map.of("WEB-INF/lib/outer-1.0.jar", library)));
        Path war = sources.resolve(StandaloneWar.NAME);

        new StandaloneWar(Architecture.AMD64).make(built, Sbom.ofWar(sources, built), war);

        try (ZipFile packaged = new ZipFile(war.toFile())) {
            JsonNode sbom = Json.parse(packaged.getInputStream(packaged.getEntry("META-INF/sbom.cdx.json"))
                    .readAllBytes());
            assertThat(sbom.path("bomFormat").asString()).isEqualTo("CycloneDX");
            assertThat(sbom.path("components").findValuesAsString("purl"))
                    .containsExactly(
                            "pkg:maven/com.example/outer@1.0?type=jar",
                            "pkg:maven/com.example/shaded@2.0",
                            "pkg:npm/%40lezer/lr@1.4.8",
                            "pkg:npm/%40xterm/xterm@6.0.0");
            assertThat(sbom.at("/components/0").propertyNames())
                    .contains("licenses")
                    .doesNotContain("hashes");
        }
    }

    private void write(String path, String text) throws IOException {
        Path file = sources.resolve("apiserver-war").resolve(path);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    private static byte[] coordinates(String name, String version) {
        return ("groupId=com.example\nartifactId=" + name + "\nversion=" + version).getBytes(UTF_8);
    }

    private static byte[] zip(Map<String, byte[]> entries) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (Map.Entry<String, byte[]> entry : entries.entrySet()) {
                zip.putNextEntry(new ZipEntry(entry.getKey()));
                zip.write(entry.getValue());
            }
        }
        return bytes.toByteArray();
    }
}

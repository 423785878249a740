package org.nakhoda.it.fuzz;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A short round of fuzzing, the same one each time; {@code src/it/fuzz} goes on for as long as one likes. */
@Tag("long")
class FuzzIT {
    private static final int INPUTS = 25_000;

    /** Something of each kind to begin with, by the parser's number. */
    private static final Map<String, String> BEGINNINGS = Map.of(
            "0json",
                    "{\"apiVersion\":\"v1\",\"spec\":{\"containers\":[{\"name\":\"c\",\"ports\":[{\"containerPort\":80}]}]}}",
            "1yaml", "a: &x [1, 'b', 2.5e3]\nc: {d: *x, e: |-\n  text\n}\n",
            "3quantity", "1.5Gi",
            "4labels", "a in (b,c),!d,e!=f,g>1",
            "5fields", "metadata.name=a,status.phase!=b",
            "6cidr", "10.96.0.0/16",
            "7patch", "{\"spec\":{\"containers\":[{\"$patch\":\"delete\",\"name\":\"c\"}]}}",
            "8column", ".spec.containers[?(@.name==\"c\")]['image'][0:2:1]..x");

    @Test
    void no_input_makes_a_parser_fail_in_another_way_than_it_says(@TempDir Path folder) throws Exception {
        Path corpus = Files.createDirectory(folder.resolve("corpus"));
        for (Map.Entry<String, String> beginning : BEGINNINGS.entrySet()) {
            write(corpus.resolve(beginning.getKey()), beginning.getKey().charAt(0) - '0', beginning.getValue());
        }
        Process jazzer = new ProcessBuilder(List.of(
                        ProcessHandle.current().info().command().orElse("java"),
                        "-Xmx512m",
                        "-cp",
                        System.getProperty("java.class.path"),
                        "com.code_intelligence.jazzer.Jazzer",
                        "--target_class=" + ParserTarget.class.getName(),
                        "--instrumentation_includes=org.nakhoda.api.**",
                        "-seed=1",
                        "-runs=" + INPUTS,
                        "-max_len=400",
                        corpus.toString()))
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(jazzer.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(jazzer.waitFor()).as(output).isZero();
        assertThat(output).contains("Done " + INPUTS + " runs");
    }

    private static void write(Path file, int parser, String text) throws IOException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        byte[] input = new byte[bytes.length + 1];
        input[0] = (byte) parser;
        System.arraycopy(bytes, 0, input, 1, bytes.length);
        Files.write(file, input);
    }
}

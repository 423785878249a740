package org.nakhoda.it.comparison;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.nakhoda.it.cluster.ApiObjects;

/** Kubernetes' status codes for each of the {@link Tenants}, kept in {@code access-answers.txt}. */
final class AccessRecording implements AccessRound.Server {
    private final Map<String, List<Integer>> codes = new ConcurrentSkipListMap<>();

    static AccessRecording stored() {
        AccessRecording recording = new AccessRecording();
        ApiObjects.read(AccessRecording.class, "access-answers.txt", Map.of())
                .lines()
                .filter(line -> !line.startsWith("#"))
                .map(line -> line.split("\t"))
                .forEach(line -> recording.codes.put(
                        line[1],
                        Stream.of(line[0].split(" ")).map(Integer::valueOf).toList()));
        return recording;
    }

    private static String key(ComparisonRequest question) {
        return question.kind() + " | " + question.place();
    }

    void add(ComparisonRequest question, List<Integer> answers) {
        codes.put(key(question), answers);
    }

    boolean knows(ComparisonRequest question) {
        return codes.containsKey(key(question));
    }

    int size() {
        return codes.size();
    }

    @Override
    public List<Integer> codes(ComparisonRequest question) {
        return codes.get(key(question));
    }

    /** @param version of the kube-apiserver that has answered */
    void write(Path file, String version) throws IOException {
        List<String> lines = new ArrayList<>();
        lines.add("# Status codes of kube-apiserver " + version + " for: " + String.join(" ", Tenants.CALLERS));
        codes.forEach((key, answers) ->
                lines.add(answers.stream().map(String::valueOf).collect(Collectors.joining(" ")) + "\t" + key));
        Files.write(file, lines);
    }
}

package org.nakhoda.it.comparison;

import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.nakhoda.it.cluster.ApiCaller;

/** {@code src/it/compare OURS THEIRS [WORDS] [SHARE]}, which says what these are. */
public final class Compare {
    private Compare() {}

    public static void main(String... arguments) throws Exception {
        Pattern words = Pattern.compile(arguments.length > 2 ? arguments[2] : "");
        int share = arguments.length > 3 ? Integer.parseInt(arguments[3]) : 1;
        Report report = new Report(KnownDifferences.stated());
        Recording recording = new Recording();
        Report access = new Report(KnownDifferences.stated());
        AccessRecording accessRecording = new AccessRecording();
        Predicate<ComparisonRequest> named =
                question -> words.matcher(question.key()).find();
        try (LiveServer ours = new LiveServer(Path.of(arguments[0]));
                LiveServer theirs = new LiveServer(Path.of(arguments[1]))) {
            new Round(ours, theirs, named.and(question -> question.isAmong(share)), report).run(recording::add);
            new CustomResourceRound(ours, theirs, report).run(named.and(question -> question.isAmong(share)));
            try (Tenants here = Tenants.at(ours, Path.of(arguments[0]));
                    Tenants there = Tenants.at(theirs, Path.of(arguments[1]))) {
                new AccessRound(here, there, named, access).run(accessRecording::add);
            }
        }
        PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        report.print(out);
        out.println("\nAs callers without full rights:");
        access.print(out);
        String file = System.getProperty("nakhoda.record");
        if (file != null) {
            recording.write(Path.of(file));
        }
        String accessFile = System.getProperty("nakhoda.record.access");
        if (accessFile != null) {
            String version = ApiCaller.of(Path.of(arguments[1]))
                    .get("/version")
                    .json()
                    .path("gitVersion")
                    .asString();
            accessRecording.write(Path.of(accessFile), version);
        }
        System.exit(report.lines().isEmpty() && access.lines().isEmpty() ? 0 : 1);
    }
}

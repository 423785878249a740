package org.nakhoda.dist.packaging;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.nakhoda.dist.host.JarEditor;

/** Libraries bring their native parts for every system there is; a package keeps those of its own. */
record NativeLibraryFilter(Architecture architecture) {
    private static final Pattern LIBRARY = Pattern.compile(".*\\.(so|dll|dylib|jnilib)");
    /** Also those that are set aside from the application server's eyes. */
    private static final Pattern JAR = Pattern.compile(".*\\.jar(\\.aside)?");

    /** Takes out of every jar below a folder what this architecture cannot load. */
    void keepIn(Path directory) throws IOException {
        List<Path> jars;
        try (Stream<Path> files = Files.walk(directory)) {
            jars = files.filter(file -> JAR.matcher(file.toString()).matches()).toList();
        }
        for (Path jar : jars) {
            JarEditor.remove(jar, name -> !isOfUse(name));
        }
    }

    boolean isOfUse(String path) {
        return !LIBRARY.matcher(path).matches() || architecture.loads(path);
    }
}

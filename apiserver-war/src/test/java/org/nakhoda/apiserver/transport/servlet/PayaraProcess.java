package org.nakhoda.apiserver.transport.servlet;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** A real Payara Micro in its own process, with a web application packed from this test's class path. */
final class PayaraProcess implements AutoCloseable {
    private final Process process;
    private final CountDownLatch ready = new CountDownLatch(1);

    PayaraProcess(Path directory, int port, Class<?>... classes) throws IOException {
        Path war = directory.resolve("test.war");
        pack(war, classes);
        List<String> command = List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:TieredStopAtLevel=1",
                "-Djava.io.tmpdir=" + directory,
                "-jar",
                payaraJar(),
                "--nocluster",
                "--nohazelcast",
                "--port",
                Integer.toString(port),
                "--deploy",
                war.toString(),
                "--contextroot",
                "/");
        process = new ProcessBuilder(command).redirectErrorStream(true).start();
        Thread output = new Thread(this::follow, "payara-output");
        output.setDaemon(true);
        output.start();
    }

    /** Payara's jar is not on the class path, where its copies of other libraries would meet the server's own. */
    private static String payaraJar() {
        String jar = System.getProperty("payara.micro.jar");
        if (jar == null) {
            throw new IllegalStateException(
                    "give the path of Payara Micro's jar as -Dpayara.micro.jar: the build does");
        }
        return jar;
    }

    private void follow() {
        try (BufferedReader lines =
                new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
            String line;
            while ((line = lines.readLine()) != null) {
                if (line.contains("ready in")) {
                    ready.countDown();
                } else if (line.contains("SEVERE") || line.contains("Exception")) {
                    System.err.println("payara: " + line);
                }
            }
        } catch (IOException e) {
            System.err.println("payara's output ended: " + e);
        }
    }

    void awaitReady() throws InterruptedException, IOException {
        if (!ready.await(3, TimeUnit.MINUTES)) {
            throw new IOException("Payara Micro was not ready after three minutes");
        }
    }

    private static void pack(Path war, Class<?>... classes) throws IOException {
        try (OutputStream out = Files.newOutputStream(war);
                ZipOutputStream zip = new ZipOutputStream(out)) {
            for (Class<?> type : classes) {
                String name = type.getName().replace('.', '/') + ".class";
                zip.putNextEntry(new ZipEntry("WEB-INF/classes/" + name));
                try (InputStream in = type.getResourceAsStream("/" + name)) {
                    in.transferTo(zip);
                }
            }
            for (String entry : System.getProperty("java.class.path").split(java.io.File.pathSeparator, -1)) {
                Path path = Path.of(entry);
                if (path.getFileName().toString().matches("(jackson|slf4j-api).*\\.jar")) {
                    zip.putNextEntry(new ZipEntry("WEB-INF/lib/" + path.getFileName()));
                    Files.copy(path, zip);
                }
            }
        }
    }

    @Override
    public void close() throws InterruptedException {
        process.destroy();
        if (!process.waitFor(20, TimeUnit.SECONDS)) {
            process.destroyForcibly().waitFor();
        }
    }
}

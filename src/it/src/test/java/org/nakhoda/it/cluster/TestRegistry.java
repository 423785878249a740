package org.nakhoda.it.cluster;

import static org.nakhoda.it.cluster.Eventually.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The CNCF's registry in a node's network, with a certificate of a private authority. */
public final class TestRegistry implements AutoCloseable {
    public static final String PASSWORD = "secret";
    private static final String BCRYPT = "$2b$04$abcdefghijklmnopqrstuu2r9OfJnfCsdneAXAGHnS4UpFFP8WIrW";

    private final Shell shell;
    private final Path certificates;
    private final String host;
    private final Process process;

    /**
     * @param certificates see {@link #certify}
     * @param users all with {@link #PASSWORD}; with none it is open to everybody
     */
    public TestRegistry(Shell shell, Path certificates, String address, int port, String... users) throws IOException {
        this.shell = shell;
        this.certificates = certificates;
        this.host = address + ":" + port;
        Path folder = Files.createDirectories(certificates.resolve("registry-" + port));
        Files.write(
                folder.resolve("users"),
                Stream.of(users).map(user -> user + ":" + BCRYPT).toList());
        Files.writeString(
                folder.resolve("config.yaml"),
                """
                version: 0.1
                storage: {filesystem: {rootdirectory: %1$s/data}}
                http: {addr: "%2$s", tls: {certificate: %3$s/server.crt, key: %3$s/server.key}}
                """.formatted(folder, host, certificates)
                        + (users.length == 0 ? "" : "auth: {htpasswd: {realm: tests, path: " + folder + "/users}}\n"));
        Path program = GoTools.of("runtimes/registry").resolve("registry");
        process = shell.start(List.of(
                "sh",
                "-c",
                "OTEL_TRACES_EXPORTER=none exec $0 serve $1/config.yaml > $1/log 2>&1",
                program.toString(),
                folder.toString()));
        eventually(() -> shell.run(
                        "curl", "-sS", "--noproxy", "*", "--cacert", certificates + "/ca.crt", "https://" + host + "/")
                .orFail());
    }

    /** Makes ca.crt, and server.crt for the address and for all names below {@code .registry.test}. */
    public static void certify(Shell shell, Path folder, String address) {
        shell.run("sh", "-ec", """
                cd $0
                new="openssl req -x509 -days 2 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes"
                $new -subj /CN=authority -keyout ca.key -out ca.crt
                $new -subj /CN=registry -keyout server.key -out server.crt -CA ca.crt -CAkey ca.key \\
                  -addext basicConstraints=CA:FALSE -addext "subjectAltName=IP:$1,DNS:*.registry.test"
                """, folder.toString(), address).orFail();
    }

    /** With its port. */
    public String host() {
        return host;
    }

    /**
     * Takes an OCI archive.
     *
     * @return the image's whole name
     */
    public String push(Path archive, String repository, String tag) {
        shell.run(
                        "sh",
                        "-ec",
                        """
                cd $(mktemp -dp $0); trap 'rm -r $PWD' EXIT; tar xf $1
                call="curl -sSf --noproxy $4 --cacert $0/ca.crt -u $3"
                for blob in blobs/sha256/*; do
                  place=$($call -X POST -o /dev/null -w '%header{location}' $2/blobs/uploads/)
                  $call -X PUT -H Content-Type:application/octet-stream --data-binary @$blob "$place&digest=sha256:${blob##*/}"
                done
                $call -X PUT -H Content-Type:application/vnd.oci.image.manifest.v1+json \\
                  --data-binary @blobs/sha256/$(grep -Eo '[0-9a-f]{64}' index.json) $2/manifests/$5
                """,
                        certificates.toString(),
                        archive.toString(),
                        "https://" + host + "/v2/" + repository,
                        "ann:" + PASSWORD,
                        host.replaceFirst(":.*", ""),
                        tag)
                .orFail();
        return host + "/" + repository + ":" + tag;
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}

package org.nakhoda.dist.process;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.nakhoda.config.datadir.DataDirectoryLayout;
import org.nakhoda.config.datadir.PrivateFiles;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.dist.host.HostNameWorkaround;
import org.nakhoda.dist.payara.PayaraDomain;
import org.nakhoda.dist.payara.UnpackedPayaraServer;
import org.nakhoda.dist.runtime.Containerd;
import org.nakhoda.host.datadir.DnsFiles;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Which processes a cluster has on this machine, and how each is started. */
public final class ClusterProcessSpecs {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterProcessSpecs.class);

    public static final String MASTER = "master";
    public static final String CONTAINERD = "containerd";
    public static final String NODE = "node";
    public static final String DNS = DnsFiles.COMPONENT;
    /** Java's option to read more options from a file: nobody else can read a password there. */
    private static final String ARGUMENT_FILE = "@";

    /** Keys pass through stores in memory, without a password: locking them up well costs a fifth of a second each. */
    private static final String QUICK_KEY_STORES = "-Dkeystore.pkcs12.keyPbeIterationCount=1";

    private final Settings settings;
    private final DistributionLayout distribution;
    private final DataDirectoryLayout layout;

    private ClusterProcessSpecs(Settings settings, DistributionLayout distribution) {
        this.settings = settings;
        this.distribution = distribution;
        this.layout = new DataDirectoryLayout(settings.dataDir());
    }

    /** In the order in which they start. */
    public static List<ProcessSpec> of(Settings settings, DistributionLayout distribution) throws IOException {
        return new ClusterProcessSpecs(settings, distribution).all();
    }

    private List<ProcessSpec> all() throws IOException {
        List<ProcessSpec> all = new ArrayList<>();
        if (!settings.worker()) {
            String heap = MasterHeapSize.of(settings.masterHeap(), settings.controlPlaneOnly());
            List<String> command = new ArrayList<>(HostNameWorkaround.remedy());
            command.addAll(List.of(JavaRuntime.command(), ARGUMENT_FILE + writeMasterArguments(heap)));
            all.add(new ProcessSpec(MASTER, command, layout.log(MASTER), new MasterStart(heap)));
        }
        if (!settings.controlPlaneOnly()) {
            if (settings.criSocket().isEmpty()) {
                all.add(spec(CONTAINERD, new Containerd(layout).command()));
            }
            all.add(spec(NODE, inUtf8(agentCommand(settings, distribution, "run"))));
            all.add(new ProcessSpec(
                    DNS,
                    dnsCommand(settings, distribution),
                    layout.log(DNS),
                    ProcessSpec.BeforeStart.NOTHING,
                    ProcessSpec.IfRunning.START_SUCCESSOR));
        }
        return List.copyOf(all);
    }

    /** A master whose data does not fit its heap would fail at every start, so the next one gets more. */
    private final class MasterStart implements ProcessSpec.BeforeStart {
        private String heap;

        MasterStart(String heap) {
            this.heap = heap;
        }

        @Override
        public void run() throws IOException {
            PayaraDomain.prepare(layout.payara(), distribution.payara(), settings);
        }

        @Override
        public void heapExhausted() throws IOException {
            Optional<String> larger = MasterHeapSize.raised(heap);
            if (larger.isEmpty()) {
                LOG.error("The master ran out of its heap of {}, and this machine has no more. Add memory", heap);
                return;
            }
            LOG.warn(
                    "The master ran out of its heap of {}, restarting it with {}. Raise master-heap to keep that",
                    heap,
                    larger.get());
            heap = larger.get();
            writeMasterArguments(heap);
        }
    }

    private ProcessSpec spec(String name, List<String> command) {
        return new ProcessSpec(name, command, layout.log(name), ProcessSpec.BeforeStart.NOTHING);
    }

    /** Java encodes file names by the locale, and pods may use any name in their volumes. */
    private static List<String> inUtf8(List<String> command) {
        List<String> all = new ArrayList<>(List.of("env", "LC_ALL=C.UTF-8"));
        all.addAll(command);
        return all;
    }

    public static List<String> dnsCommand(Settings settings, DistributionLayout distribution) throws IOException {
        return inUtf8(agentCommand(settings, distribution, "dns"));
    }

    /** @param action one that {@code org.nakhoda.node.Agent} knows */
    public static List<String> agentCommand(Settings settings, DistributionLayout distribution, String action)
            throws IOException {
        DataDirectoryLayout layout = new DataDirectoryLayout(settings.dataDir());
        Path logging = layout.run().resolve("node-logging.properties");
        try (InputStream in = ClusterProcessSpecs.class.getResourceAsStream("/org/nakhoda/dist/logging.properties")) {
            PrivateFiles.write(
                    logging,
                    new String(in.readAllBytes(), StandardCharsets.UTF_8)
                            .replace("@level@", PayaraDomain.julLevel(settings.logLevel())));
        }
        List<String> command = new ArrayList<>(List.of(JavaRuntime.command()));
        command.addAll(AgentJvmOptions.ALL);
        command.addAll(JavaRuntime.classArchive(distribution.classArchive(NODE)));
        command.addAll(JavaRuntime.thrifty());
        command.addAll(List.of(
                QUICK_KEY_STORES,
                "-Djava.util.logging.config.file=" + logging,
                "-D" + Settings.FILE_PROPERTY + "=" + layout.settingsFile(),
                "-cp",
                distribution.classPath(),
                "org.nakhoda.node.Agent",
                action));
        return command;
    }

    private Path writeMasterArguments(String heap) throws IOException {
        Path file = layout.run().resolve("master.args");
        StringBuilder text = new StringBuilder();
        for (String argument : masterArguments(heap)) {
            text.append('"')
                    .append(argument.replace("\\", "\\\\").replace("\"", "\\\""))
                    .append("\"\n");
        }
        PrivateFiles.write(file, text.toString());
        return file;
    }

    private List<String> masterArguments(String heap) throws IOException {
        UnpackedPayaraServer server = new UnpackedPayaraServer(distribution.payara());
        String password =
                Files.readString(layout.pki().resolve("keystore.password")).strip();
        List<String> arguments = new ArrayList<>(masterJvmOptions(heap));
        arguments.addAll(JavaRuntime.compactHeaders());
        List<String> archive = JavaRuntime.classArchive(distribution.classArchive(MASTER));
        arguments.addAll(archive);
        arguments.addAll(JavaRuntime.thrifty());
        if (!archive.isEmpty()) {
            // else it collects the whole heap when there are more classes than it expected, as when it is elected.
            // Not in the run that makes the archive: Java 25 crashes writing what a process has loaded that never did
            // so
            arguments.add("-XX:MetaspaceSize=256m");
        }
        arguments.addAll(List.of(
                "-XX:+ExitOnOutOfMemoryError",
                "-Djavax.net.ssl.keyStore=" + layout.pki().resolve("apiserver.p12"),
                "-Djavax.net.ssl.keyStoreType=PKCS12",
                "-Djavax.net.ssl.keyStorePassword=" + password,
                "-Djavax.net.ssl.trustStore=" + layout.pki().resolve("truststore.p12"),
                "-Djavax.net.ssl.trustStoreType=PKCS12",
                "-Djavax.net.ssl.trustStorePassword=" + password,
                "-D" + Settings.FILE_PROPERTY + "=" + layout.settingsFile()));
        arguments.addAll(serverOptions(distribution));
        if (settings.masterJavaOptions().stream().anyMatch(option -> option.matches("-XX:\\+Use\\w+GC"))) {
            // Java refuses to start with two collectors
            arguments.remove("-XX:+UseG1GC");
        }
        arguments.addAll(settings.masterJavaOptions());
        arguments.addAll(server.mainArguments(layout.payara(), distribution.apiServer()));
        return arguments;
    }

    /** Modules and class path of a master. */
    public static List<String> serverOptions(DistributionLayout distribution) throws IOException {
        List<Path> libraries = new ArrayList<>(distribution.application().libraries());
        distribution.libraries().stream()
                .filter(jar -> jar.getFileName().toString().startsWith("nakhoda-dist-"))
                .forEach(libraries::add);
        return new UnpackedPayaraServer(distribution.payara()).jvmOptions(libraries);
    }

    /** What a class archive is tied to besides the class path. */
    static List<String> masterJvmOptions(String heap) {
        return List.of(
                "-Xmx" + heap,
                // a pause of 650 ms deposes a leader, and a full collection of a large cluster's heap takes seconds
                "-XX:+UseG1GC",
                "-XX:MaxGCPauseMillis=100",
                // the heap follows the data instead of filling its limit, and shrinks when the master is idle
                "-Xms64m",
                "-XX:GCTimeRatio=1",
                "-XX:+UnlockExperimentalVMOptions",
                "-XX:G1ExpandByPercentOfAvailable=1",
                "-XX:G1MaxNewSizePercent=25",
                "-XX:MinHeapFreeRatio=40",
                "-XX:MaxHeapFreeRatio=50",
                "-XX:-G1UseAdaptiveIHOP",
                "-XX:InitiatingHeapOccupancyPercent=60",
                "-XX:G1PeriodicGCInterval=60000",
                // a cluster's work runs through much code and data, and in a virtual machine each TLB miss costs twice
                "-XX:+UseTransparentHugePages",
                "-Xlog:pagesize=off",
                // Under load, hundreds of workers would starve the few threads that all requests depend on. Needs root.
                "-XX:ThreadPriorityPolicy=1",
                "-XX:JavaPriority10_To_OSPriority=-10",
                // the collector and the compiler: marking that falls behind ends in a full collection
                "-XX:JavaPriority9_To_OSPriority=-10",
                // whenever 15 % of this are newly compiled, the whole heap is marked
                "-XX:ReservedCodeCacheSize=1g",

                // figures that it keeps in a mapped file stop the whole process for as long as the disk takes to write
                // that page
                "-XX:+PerfDisableSharedMem",
                "-Djava.net.preferIPv4Stack=true",
                QUICK_KEY_STORES,
                // the tests look for lost buffers; here it would cost a stack trace for every hundredth
                "-Dio.netty.leakDetection.level=disabled",
                // Java's TLS works on the heap
                "-Dio.netty.noPreferDirect=true",
                // smaller pieces for the optimizing compiler: a new master reaches its speed several times sooner
                "-XX:MaxInlineLevel=4",
                "-XX:FreqInlineSize=60",
                "-XX:InlineSmallCode=500",
                // webhooks behind services are dialled at an address and called by their name
                "-Djdk.httpclient.allowRestrictedHeaders=host");
    }
}

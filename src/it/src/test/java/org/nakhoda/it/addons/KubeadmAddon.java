package org.nakhoda.it.addons;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.it.cluster.Eventually.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.nakhoda.host.process.HostCommand;
import org.nakhoda.it.Manifests;
import org.nakhoda.it.cluster.ExternalContainerd;
import org.nakhoda.it.cluster.Kubectl;
import org.nakhoda.it.cluster.Shell;
import org.nakhoda.it.cluster.TestCluster;
import org.nakhoda.it.machines.Machine;
import org.nakhoda.it.wire.Network;

/** A machine with Kubernetes' own kubeadm, kubelet and kube-proxy joins a cluster. */
class KubeadmAddon {
    /** Gives the machine its own /etc, /var/lib and /var/log, and copies of the kernel settings that the kubelet would change for the whole host. */
    private static final String PRIVATE_MOUNTS = """
            mkdir $0/etc $0/work
            mount -t overlay overlay -o lowerdir=/etc,upperdir=$0/etc,workdir=$0/work /etc
            mount -t tmpfs tmpfs /var/log
            mount -t tmpfs tmpfs /var/lib
            for setting in vm/overcommit_memory vm/panic_on_oom kernel/panic kernel/panic_on_oops kernel/keys/root_maxkeys kernel/keys/root_maxbytes; do
                cat /proc/sys/$setting > $0/${setting##*/}
                mount --bind $0/${setting##*/} /proc/sys/$setting
            done
            mount --make-rshared /
            ip route add default dev uplink
            touch $0/ready
            exec sleep 3600
            """;

    @TempDir
    private Path folder;

    private final Deque<Process> processes = new ArrayDeque<>();
    private Network network;
    private Machine master;
    private Shell stock;
    private ExternalContainerd runtime;

    @BeforeEach
    void prepareMachines() throws IOException {
        network = Network.make(2);
        master = new Machine(1, network);
        master.purge();
        master.start(List.of("up")).orFail();

        Process mounts =
                network.inside(2).start(List.of("unshare", "--mount", "sh", "-ec", PRIVATE_MOUNTS, folder.toString()));
        processes.push(mounts);
        eventually(() -> assertThat(folder.resolve("ready")).exists());
        stock = new Shell(
                List.of("nsenter", "--target", Long.toString(mounts.pid()), "--mount", "--net"), Map.of(), folder);
        Path cni = Files.createDirectory(folder.resolve("cni"));
        Files.writeString(
                cni.resolve("10-none.conflist"),
                "{\"cniVersion\": \"1.0.0\", \"name\": \"none\", \"plugins\": [{\"type\": \"loopback\"}]}");
        runtime = ExternalContainerd.start(stock, folder.resolve("runtime"), cni);
        for (String image : List.of("localhost-pause-latest.tar", "localhost-nakhoda-demo-1.tar")) {
            runtime.importImage(
                    TestCluster.HOME.resolve("src/dist/target/nakhoda/images").resolve(image));
        }
    }

    /** The output goes to the kept cluster logs. */
    private Process start(String command) throws IOException {
        Path log = master.data().resolve("logs").resolve(command.split(" ", 2)[0] + ".log");
        Process process = stock.start(List.of("sh", "-c", "exec " + command + " > " + log + " 2>&1"));
        processes.push(process);
        return process;
    }

    @AfterEach
    void stop() {
        if (runtime != null) {
            runtime.close();
        }
        processes.forEach(process -> process.destroyForcibly().onExit().join());
        master.keepLogs();
        master.purge();
        network.close();
    }

    @Test
    void a_stock_node_joins_with_the_printed_command_and_its_pods_resolve_names() throws Exception {
        Kubectl kubectl = new Kubectl(
                new Shell(
                        master.shell().prefix(),
                        Map.of(
                                "KUBECONFIG",
                                master.data().resolve("admin.kubeconfig").toString()),
                        folder),
                HostCommand.find("kubectl").orElseThrow());
        String socket = "unix://" + runtime.socket();

        Process join =
                start(master.nakhoda(List.of("token", "--kubeadm")).orFail().strip()
                        + " --node-name stock --ignore-preflight-errors all --cri-socket " + socket);
        // without systemd, kubeadm only configures the kubelet
        eventually(() ->
                stock.run("test", "-e", "/var/lib/kubelet/kubeadm-flags.env").orFail());
        start(
                "kubelet --config /var/lib/kubelet/config.yaml --kubeconfig /etc/kubernetes/kubelet.conf --bootstrap-kubeconfig /etc/kubernetes/bootstrap-kubelet.conf"
                        + " --hostname-override stock --cgroup-driver cgroupfs --cgroups-per-qos=false --enforce-node-allocatable= --fail-swap-on=false --oom-score-adj 0 --eviction-hard="
                        + " --node-ip " + Network.address(2) + " --container-runtime-endpoint " + socket);
        assertThat(join.waitFor()).isZero();
        start(
                "kube-proxy --kubeconfig /etc/kubernetes/kubelet.conf --hostname-override stock --proxy-mode nftables --oom-score-adj 0 --conntrack-max-per-core 0");
        kubectl.ok("wait node/stock --for=condition=Ready --timeout=120s");

        kubectl.apply(Manifests.pod("default", "client", "Always", "sleep 100000", """
                  nodeName: stock
                  hostNetwork: true
                  dnsPolicy: ClusterFirstWithHostNet
                """));
        try {
            eventually(
                    () -> assertThat(kubectl.ok("exec client -- nslookup -type=a kubernetes.default.svc.cluster.local"))
                            .contains("10.96.0.1\n"));
        } finally {
            kubectl.ok("delete pod client");
        }
    }
}

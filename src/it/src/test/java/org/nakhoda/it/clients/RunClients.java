package org.nakhoda.it.clients;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.nakhoda.client.connect.ClientConfiguration;
import org.nakhoda.it.clients.Client.Target;
import org.nakhoda.it.cluster.ControlPlaneCluster;
import org.nakhoda.it.cluster.Kubectl;

/** Gives one client after the other its trial, and prints the table. */
public final class RunClients {
    private RunClients() {}

    private interface Start {
        Client at(Target target) throws IOException;
    }

    /** @param protocol the one that it has to speak */
    private record Candidate(String name, String protocol, Start start) {}

    /** @param arguments the folder of installed clients; a kubeconfig or nothing; requests for each; a pattern of names */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        List<Candidate> all = candidates(Path.of(arguments[0]));
        Pattern wanted = Pattern.compile(arguments[3]);
        List<Candidate> chosen =
                all.stream().filter(one -> wanted.matcher(one.name).find()).toList();
        if (chosen.isEmpty()) {
            System.err.println("CLIENTS must match one of "
                    + all.stream().map(Candidate::name).toList());
            System.exit(2);
        }
        Path kubeconfig = arguments[1].isEmpty() ? ownMaster() : Path.of(arguments[1]);
        List<String> complaints = run(kubeconfig, chosen, Integer.parseInt(arguments[2]));
        complaints.forEach(System.err::println);
        System.exit(complaints.isEmpty() ? 0 : 1);
    }

    private static List<Candidate> candidates(Path installed) {
        List<Candidate> all = new ArrayList<>();
        for (Path binary : Kubectl.binaries()) {
            all.add(new Candidate(binary.getFileName().toString(), Client.HTTP_2, at -> new KubectlProxy(at, binary)));
        }
        all.add(new Candidate("client-go", Client.HTTP_2, at -> new ClientProcess(at, installed + "/go/send")));
        all.add(new Candidate("fabric8", Client.HTTP_2, Fabric8Client::new));
        all.add(new Candidate("official Java client", Client.HTTP_2, OfficialJavaClient::new));
        all.add(new Candidate(
                "Python",
                Client.HTTP_1,
                at -> new ClientProcess(at, installed + "/python/bin/python", installed + "/python/send.py")));
        all.add(new Candidate(
                "JavaScript", Client.HTTP_1, at -> new ClientProcess(at, "node", installed + "/javascript/send.js")));
        return all;
    }

    private static Path ownMaster() {
        ControlPlaneCluster cluster = ControlPlaneCluster.start("clients");
        Runtime.getRuntime().addShutdownHook(new Thread(cluster::close));
        return cluster.kubeconfig();
    }

    private static List<String> run(Path kubeconfig, List<Candidate> candidates, int requests)
            throws IOException, InterruptedException {
        String pem = ClientConfiguration.byKubeconfig(kubeconfig)
                .certificateAuthority()
                .orElseThrow(() -> new IOException("KUBECONFIG needs the cluster's certificate-authority"));
        Path authority = Files.writeString(Files.createTempFile("authority", ".crt"), pem);
        List<String> complaints = new ArrayList<>();
        try (KubernetesClient administrator = new KubernetesClientBuilder()
                        .withConfig(Config.fromKubeconfig(kubeconfig.toFile()))
                        .build();
                Accounts accounts = Accounts.create(administrator)) {
            URI server = URI.create(administrator.getMasterUrl().toString());
            System.out.println(ClientTestRun.COLUMNS.formatted(
                    "client", "protocol", "requests", "faults", "connections", "ended by the server", "seconds"));
            for (Candidate candidate : candidates) {
                try (CountingRelay relay = new CountingRelay(server);
                        Client client =
                                candidate.start.at(new Target(relay.address(), authority, accounts.namespace()))) {
                    long begin = System.nanoTime();
                    ClientTestRun trial = new ClientTestRun(candidate.name, client, accounts);
                    trial.run(requests);
                    System.out.println(trial.row(relay, Duration.ofNanos(System.nanoTime() - begin)));
                    complaints.addAll(trial.complaints(candidate.protocol, relay));
                }
            }
        } finally {
            Files.delete(authority);
        }
        return complaints;
    }
}

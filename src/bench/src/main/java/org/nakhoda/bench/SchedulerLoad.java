package org.nakhoda.bench;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;

/**
 * The workloads of Kubernetes' scheduler benchmark, against any cluster. Measured is the time from the creation of the first pod until
 * the watch has shown the last one bound.
 *
 * <p>Arguments: the kubeconfig file; how many nodes, 1,000 unless named; which workloads, as a regular expression; how often.
 */
public final class SchedulerLoad {
    private SchedulerLoad() {}

    public static void main(String[] arguments) throws Exception {
        if (arguments.length == 0) {
            System.err.println("usage: SchedulerLoad KUBECONFIG [NODES [WORKLOADS [TIMES]]]");
            return;
        }
        double share = (arguments.length > 1 ? Double.parseDouble(arguments[1]) : 1000) / Workload.NODES;
        Pattern chosen = Pattern.compile(arguments.length > 2 ? arguments[2] : "");
        int times = arguments.length > 3 ? Integer.parseInt(arguments[3]) : 1;
        try (Stagehand hand = new Stagehand(Path.of(arguments[0]))) {
            System.out.printf(
                    "%n| workload | nodes | pods before | pods measured | pods a second |%n|---|---|---|---|---|%n");
            for (Workload workload : Workload.all(share)) {
                for (int time = 0;
                        time < times && chosen.matcher(workload.name()).find();
                        time++) {
                    run(workload, hand);
                }
            }
        }
    }

    private static void run(Workload workload, Stagehand hand) throws Exception {
        int nodes = Workload.size(workload.nodes());
        try {
            hand.prepare(workload);
            int pods = 0;
            for (Batch batch : workload.before()) {
                if (batch.stays()) {
                    hand.send(batch, pods, nodes);
                } else {
                    hand.place(batch, pods, nodes, () -> {});
                }
                pods += batch.count();
            }
            Duration taken = measure(workload, hand, pods, nodes);
            int measured = Workload.size(workload.measured());
            System.out.printf(
                    Locale.ROOT,
                    "| %s | %d | %d | %d | %.0f |%n",
                    workload.name(),
                    nodes,
                    pods,
                    measured,
                    measured * 1e9 / taken.toNanos());
        } finally {
            for (Batch batch : workload.after()) {
                hand.send(batch, 0, nodes);
            }
            hand.clear(workload.objects());
        }
    }

    private static Duration measure(Workload workload, Stagehand hand, int first, int nodes) throws Exception {
        ScheduledExecutorService clock = Executors.newSingleThreadScheduledExecutor();
        AtomicInteger turn = new AtomicInteger();
        CompletableFuture<Future<?>> beside = new CompletableFuture<>();
        Runnable once = () -> {
            int number = turn.getAndIncrement();
            workload.beside().forEach(batch -> hand.sendOne(batch, number, nodes));
        };
        try {
            Duration taken = hand.place(
                    workload.measured().get(0),
                    first,
                    nodes,
                    () -> beside.complete(
                            clock.scheduleAtFixedRate(once, 0, 1000 / workload.perSecond(), TimeUnit.MILLISECONDS)));
            if (beside.get().isDone()) {
                // it has failed
                beside.get().get();
            }
            return taken;
        } finally {
            clock.shutdown();
            clock.awaitTermination(1, TimeUnit.MINUTES);
        }
    }
}

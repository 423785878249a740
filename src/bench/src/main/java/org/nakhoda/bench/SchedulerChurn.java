package org.nakhoda.bench;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/**
 * Pods of every sort come and go for a long time, and so do nodes. Fails if a pod that could run finds no node, or if what the master
 * keeps in memory still grows in the second half. Needs a cluster with controllers.
 *
 * <p>Arguments: the kubeconfig file; the process id of the master, on this machine; how many minutes, 30 unless named.
 */
public final class SchedulerChurn {
    /** So many rounds a pod lives. */
    private static final int LIFE = 10;

    private static final int SAMPLES = 10;
    private static final double MOST_GROWTH = 1.05;
    private static final Duration ROUND = Duration.ofSeconds(2);

    private final Stagehand hand;
    private final Workload churn;
    private final int nodes;
    private int round;
    private long pods;

    private SchedulerChurn(Stagehand hand, Workload churn) {
        this.hand = hand;
        this.churn = churn;
        this.nodes = Workload.size(churn.nodes());
    }

    public static void main(String[] arguments) throws Exception {
        if (arguments.length < 2) {
            System.err.println("usage: SchedulerChurn KUBECONFIG MASTER-PID [MINUTES]");
            return;
        }
        Duration whole = Duration.ofMinutes(arguments.length > 2 ? Long.parseLong(arguments[2]) : 30);
        try (Stagehand hand = new Stagehand(Path.of(arguments[0]))) {
            Workload churn = Workload.churn();
            try {
                new SchedulerChurn(hand, churn).run(whole, arguments[1]);
            } finally {
                hand.clear(churn.objects());
            }
        }
    }

    private void run(Duration whole, String master) throws Exception {
        hand.prepare(churn);
        System.out.printf("%n| minute | pods so far | slowest round, s | live heap, MB |%n|---|---|---|---|%n");
        long begin = System.nanoTime();
        long[] heap = new long[SAMPLES];
        for (int sample = 0; sample < SAMPLES; sample++) {
            long slowest = 0;
            while (System.nanoTime() - begin < whole.toNanos() / SAMPLES * (sample + 1)) {
                slowest = Math.max(slowest, round());
            }
            // an hour would pass before they are as many as they get
            hand.clearEvents();
            heap[sample] = Memory.liveHeap(master);
            System.out.printf(
                    Locale.ROOT,
                    "| %.0f | %d | %.1f | %.1f |%n",
                    (System.nanoTime() - begin) / 60e9,
                    pods,
                    slowest / 1e9,
                    heap[sample] / 1e6);
        }
        if (heap[SAMPLES - 1] > MOST_GROWTH * heap[SAMPLES / 2 - 1]) {
            throw new IllegalStateException("the master's memory grows");
        }
    }

    /** @return the nanoseconds until its pods had nodes */
    private long round() throws Exception {
        long begin = System.nanoTime();
        for (Batch batch : churn.beside()) {
            hand.sendOne(inRound(batch), nodes + round, nodes);
        }
        for (Batch batch : churn.measured()) {
            hand.send(inRound(batch), 0, nodes);
            pods += batch.count();
        }
        hand.awaitPlaced();
        round++;
        long taken = System.nanoTime() - begin;
        TimeUnit.NANOSECONDS.sleep(ROUND.toNanos() - taken);
        return taken;
    }

    private Batch inRound(Batch batch) {
        return batch.replacing("$round", round).replacing("$ended", round < LIFE ? Integer.MAX_VALUE : round - LIFE);
    }
}

package org.nakhoda.it.clients;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.nakhoda.it.clients.Client.Answer;
import org.nakhoda.it.clients.Client.Step;
import org.nakhoda.it.clients.ConfigMapLifecycle.Expectation;

/** One client's requests, and what is wrong with how they went. */
final class ClientTestRun {
    static final String COLUMNS = "%-24s %-9s %8s %7s %12s %20s %8s";

    private static final int IN_FLIGHT = 4;
    private static final int ENOUGH_FAULTS = 10;

    private final String name;
    private final Client client;
    private final Accounts accounts;
    private final AtomicInteger sent = new AtomicInteger();
    private final Set<String> protocols = new ConcurrentSkipListSet<>();
    private final Queue<String> faults = new ConcurrentLinkedQueue<>();

    ClientTestRun(String name, Client client, Accounts accounts) {
        this.name = name;
        this.client = client;
        this.accounts = accounts;
    }

    void run(int requests) throws InterruptedException {
        // alone, for clients open spare connections as long as they don't know the protocol
        live(0, requests);
        AtomicInteger next = new AtomicInteger();
        Runnable lane = () -> {
            int first;
            while (faults.size() < ENOUGH_FAULTS && (first = next.addAndGet(ConfigMapLifecycle.STEPS)) < requests) {
                live(first, requests);
            }
        };
        ExecutorService lanes = Executors.newFixedThreadPool(IN_FLIGHT);
        try {
            for (Future<Object> ended : lanes.invokeAll(Collections.nCopies(IN_FLIGHT, Executors.callable(lane)))) {
                ended.get();
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException(e.getCause());
        } finally {
            lanes.shutdown();
        }
    }

    /** Ends at its first fault, of which the later ones would follow. */
    private void live(int first, int requests) {
        String object = name.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]", "") + "-" + first;
        for (Expectation expected : ConfigMapLifecycle.of(object, accounts)
                .subList(0, Math.min(ConfigMapLifecycle.STEPS, requests - first))) {
            Step step = expected.step();
            Optional<String> fault = attempt(expected);
            if (fault.isPresent()) {
                faults.add("%s %s with %d bytes: %s"
                        .formatted(step.verb(), object, step.value().length(), fault.get()));
                return;
            }
        }
    }

    private Optional<String> attempt(Expectation expected) {
        sent.incrementAndGet();
        try {
            Answer answer = client.send(expected.step());
            protocols.add(answer.protocol());
            if (answer.status() != expected.status()) {
                return Optional.of(answer.status() + " instead of " + expected.status());
            }
            return answer.value().equals(expected.value()) ? Optional.empty() : Optional.of("another value came back");
        } catch (Exception e) {
            return Optional.of(
                    "no " + expected.status() + " but " + e + (e.getCause() == null ? "" : ", from " + e.getCause()));
        }
    }

    String row(CountingRelay relay, Duration taken) {
        return COLUMNS.formatted(
                name,
                String.join("+", protocols),
                sent.get(),
                faults.size(),
                relay.connections(),
                relay.endedByServer(),
                taken.toSeconds());
    }

    /**
     * A server can also make the client close, by GOAWAY or {@code Connection: close}. The relay can't read these, but sees the
     * connection that comes instead.
     */
    List<String> complaints(String protocol, CountingRelay relay) {
        List<String> complaints = new ArrayList<>(faults);
        if (!protocols.equals(Set.of(protocol))) {
            complaints.add("spoke " + protocols + " instead of " + protocol);
        }
        if (relay.endedByServer() > 0) {
            complaints.add("the server ended " + relay.endedByServer() + " of its connections");
        }
        int needed = protocols.contains(Client.HTTP_1) ? IN_FLIGHT : 1;
        if (relay.connections() > needed) {
            complaints.add("opened " + relay.connections() + " connections where " + needed + " would do");
        }
        return complaints.stream().map(complaint -> name + ": " + complaint).toList();
    }
}

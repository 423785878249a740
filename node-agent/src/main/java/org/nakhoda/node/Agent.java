package org.nakhoda.node;

import java.util.concurrent.CountDownLatch;
import org.nakhoda.config.resolver.SettingsWithoutCommandLine;
import org.nakhoda.config.settings.Settings;
import org.nakhoda.node.dns.DnsProcess;
import org.nakhoda.node.shutdown.ShutdownSafeLogManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The process. {@code run} (the default) works until it is told to end, and leaves the pods running when it ends;
 * {@code cleanup} removes everything that it has made on this machine; {@code dns} serves cluster DNS.
 * {@code migrate-dns} is part of an upgrade, and {@code warm-up} is the build's.
 */
public final class Agent {
    static {
        // before the first logger is made
        System.setProperty("java.util.logging.manager", ShutdownSafeLogManager.class.getName());
    }

    private static final Logger LOG = LoggerFactory.getLogger(Agent.class);

    private Agent() {}

    public static void main(String[] arguments) throws Exception {
        Settings settings = SettingsWithoutCommandLine.load(System.getProperties())
                .orElseThrow(() -> new IllegalStateException(
                        "start the agent with the launcher, or with -D" + Settings.FILE_PROPERTY + "=FILE"));
        String action = arguments.length == 0 ? "run" : arguments[0];
        switch (action) {
            case "run" -> run(settings);
            case "cleanup" -> new NodeCleanup(settings).run();
            case "dns" -> DnsProcess.run(settings);
            case "migrate-dns" -> {
                DnsMigration.run(settings);
                System.exit(0);
            }
            case "warm-up" -> AgentWarmUp.run(settings);
            default ->
                throw new IllegalArgumentException(
                        "unknown action \"" + action + "\"; valid actions: run, dns and cleanup");
        }
    }

    private static void run(Settings settings) throws Exception {
        NodeAgent agent = new NodeAgent(settings);
        CountDownLatch ended = new CountDownLatch(1);
        Thread main = Thread.currentThread();
        Runtime.getRuntime()
                .addShutdownHook(new Thread(
                        () -> {
                            main.interrupt();
                            agent.close();
                            ended.countDown();
                        },
                        "shutdown"));
        try {
            agent.start();
            ended.await();
        } catch (InterruptedException e) {
            LOG.info("Stopping the node agent; its pods keep running unless the machine is shutting down");
        }
    }
}

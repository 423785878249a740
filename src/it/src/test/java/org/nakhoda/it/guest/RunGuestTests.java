package org.nakhoda.it.guest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.nakhoda.it.cluster.Eventually.eventually;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.nakhoda.it.cluster.Eventually;
import org.nakhoda.it.cluster.Kubectl;

/** The main of {@code src/it/run-guest node}. Its arguments: which tests, whether the guest is kept, and QEMU's command. */
public final class RunGuestTests {
    /** A shortage comes late, for the node takes no ordinary pods for five minutes after it. */
    private static final List<String> CLASSES = List.of(
            "guest.CgroupsIT",
            "guest.ConfinementIT",
            "NodeIT",
            "IsolationIT",
            "guest.ShutdownIT",
            "guest.ResourcePressureIT",
            "guest.DownIT");

    private static final long BEGIN = System.nanoTime();

    private RunGuestTests() {}

    public static void main(String[] arguments) {
        System.setProperty(Eventually.SLOWNESS, System.getProperty(Eventually.SLOWNESS, "4"));
        Pattern wanted = Pattern.compile(arguments[0]);
        Tally tally = new Tally();
        try {
            if (Guest.process().isEmpty()) {
                say("starting the guest and its master");
                Guest.start(List.of(arguments).subList(2, arguments.length));
                say("joining");
                Guest.join();
            }
            CLASSES.forEach(name -> tell(name, wanted, tally));
        } finally {
            if (arguments[1].isEmpty()) {
                try {
                    Guest.end();
                } finally {
                    Guest.master().close();
                }
            }
        }
        say(tally.passed + " passed, " + tally.failed + " failed; the guest's logs are in " + Guest.FOLDER);
        System.exit(tally.failed == 0 && tally.passed > 0 ? 0 : 1);
    }

    private static void tell(String name, Pattern wanted, Tally tally) {
        PostDiscoveryFilter filter = test ->
                FilterResult.includedIf(wanted.matcher(name(test.getSource())).find());
        Launcher launcher = LauncherFactory.create();
        TestPlan plan = launcher.discover(LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectClass("org.nakhoda.it." + name))
                .filters(filter)
                .build());
        if (plan.containsTests()) {
            emptyTheNode();
            launcher.execute(plan, tally);
        }
    }

    private static void emptyTheNode() {
        Kubectl kubectl = Guest.master().kubectl();
        String[] namespaces = kubectl.ok("get namespaces -o name").split("\n");
        kubectl.ok("delete pods --all --all-namespaces --grace-period=1 --wait=false");
        // those of tests are numbered
        for (String namespace :
                Stream.of(namespaces).filter(one -> one.matches(".*-\\d+")).toList()) {
            kubectl.ok("delete --ignore-not-found --wait=false %s", namespace);
            eventually(() -> assertThat(kubectl.ok("get --ignore-not-found %s", namespace))
                    .isEmpty());
        }
    }

    private static String name(Optional<TestSource> source) {
        return source.orElse(null) instanceof MethodSource method
                ? method.getJavaClass().getSimpleName() + "#" + method.getMethodName()
                : "";
    }

    private static void say(String words) {
        System.out.printf(
                "[%4d s] %s%n", Duration.ofNanos(System.nanoTime() - BEGIN).toSeconds(), words);
    }

    private static final class Tally implements TestExecutionListener {
        private int passed;
        private int failed;

        @Override
        public void executionFinished(TestIdentifier test, TestExecutionResult result) {
            String name = test.isTest() ? name(test.getSource()) : test.getDisplayName();
            if (result.getStatus() != TestExecutionResult.Status.SUCCESSFUL) {
                failed++;
                say("FAILED " + name);
                result.getThrowable().ifPresent(Tally::explain);
            } else if (test.isTest()) {
                passed++;
                say(name);
            }
        }

        private static void explain(Throwable fault) {
            System.out.println(fault);
            Stream.of(fault.getStackTrace())
                    .filter(frame -> frame.getClassName().endsWith("IT"))
                    .forEach(frame -> System.out.println("    at " + frame));
        }
    }
}

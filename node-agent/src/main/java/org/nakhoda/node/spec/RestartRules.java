package org.nakhoda.node.spec;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerRestartRule;
import io.fabric8.kubernetes.api.model.ContainerRestartRuleOnExitCodes;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Optional;
import java.util.stream.Stream;

/** What follows the end of a container: the first of its rules that names the exit code, else its policy, else its pod's. */
public final class RestartRules {
    private static final String ALL = "RestartAllContainers";

    private RestartRules() {}

    /** Whether it is to run again, alone or with all others. */
    public static boolean restart(Pod pod, Container container, int exitCode) {
        String own = container.getRestartPolicy();
        String policy = own != null ? own : pod.getSpec().getRestartPolicy();
        return action(container, exitCode).isPresent()
                || policy == null
                || policy.equals("Always")
                || (policy.equals("OnFailure") && exitCode != 0);
    }

    public static boolean restartAll(Container container, int exitCode) {
        return action(container, exitCode).filter(ALL::equals).isPresent();
    }

    public static boolean mayRestartAll(Pod pod) {
        return Stream.concat(pod.getSpec().getInitContainers().stream(), pod.getSpec().getContainers().stream())
                .flatMap(container -> container.getRestartPolicyRules().stream())
                .anyMatch(rule -> ALL.equals(rule.getAction()));
    }

    private static Optional<String> action(Container container, int exitCode) {
        return container.getRestartPolicyRules().stream()
                .filter(rule -> rule.getExitCodes() != null && names(rule.getExitCodes(), exitCode))
                .findFirst()
                .map(ContainerRestartRule::getAction);
    }

    private static boolean names(ContainerRestartRuleOnExitCodes codes, int exitCode) {
        return (codes.getValues().contains(exitCode) ? "In" : "NotIn").equals(codes.getOperator());
    }
}

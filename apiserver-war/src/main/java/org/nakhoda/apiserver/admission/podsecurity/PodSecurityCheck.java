package org.nakhoda.apiserver.admission.podsecurity;

import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.nakhoda.apiserver.admission.podsecurity.Violations.Violation;

/**
 * One rule of a standard, as it is from one version on.
 *
 * @param since the minor version from which on the rule reads so; an earlier form of the same id holds before
 * @param instead of which rules of the standard below this one stands
 */
record PodSecurityCheck(String id, int since, Set<String> instead, Function<PodUnderCheck, Optional<Violation>> test) {
    static PodSecurityCheck since(int minor, String id, Function<PodUnderCheck, Optional<Violation>> test) {
        return new PodSecurityCheck(id, minor, Set.of(), test);
    }

    PodSecurityCheck insteadOf(String other) {
        return new PodSecurityCheck(id, since, Set.of(other), test);
    }

    /** The same rule for pods that do not say that they run on Windows. */
    PodSecurityCheck exceptWindows(int minor) {
        return new PodSecurityCheck(id, minor, instead, pod -> pod.windows() ? Optional.empty() : test.apply(pod));
    }

    /** The same rule for pods whose users are users of their node. */
    PodSecurityCheck exceptUserNamespaces(int minor) {
        return new PodSecurityCheck(
                id, minor, instead, pod -> pod.userNamespaces() ? Optional.empty() : test.apply(pod));
    }
}

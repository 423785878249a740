package org.nakhoda.apiserver.admission.policy;

/** The result of match conditions for a request. */
public sealed interface MatchConditionsResult {
    /** All of them hold. */
    record Holds() implements MatchConditionsResult {}

    /** One of them does not hold, or that cannot be told and may be ignored: whoever has them is not concerned. */
    record Unconcerned() implements MatchConditionsResult {}

    /** That cannot be told, and the request has to be refused. */
    record Failed(String why) implements MatchConditionsResult {}
}

package org.nakhoda.apiserver.admission.policy;

/** What match conditions say of a request. */
public sealed interface ConditionsMatch {
    /** All of them hold. */
    record Holds() implements ConditionsMatch {}

    /** One of them does not hold, or that cannot be told and may be ignored: whoever has them is not concerned. */
    record Unconcerned() implements ConditionsMatch {}

    /** That cannot be told, and the request has to be refused. */
    record Failed(String why) implements ConditionsMatch {}
}

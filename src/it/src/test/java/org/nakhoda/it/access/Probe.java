package org.nakhoda.it.access;

import java.util.function.Supplier;
import org.nakhoda.it.access.AccessTable.Rule;

/**
 * One request that every identity sends.
 *
 * @param target path and query
 * @param body may depend on the present state of the cluster
 * @param team in whose namespace the request is authorized; null for the whole cluster
 * @param ofWorker whether it is about the worker itself, or about the namespace of the worker's pod
 */
record Probe(Rule rule, String method, String target, Supplier<String> body, Team team, boolean ofWorker) {
    @Override
    public String toString() {
        return method + " " + target;
    }
}

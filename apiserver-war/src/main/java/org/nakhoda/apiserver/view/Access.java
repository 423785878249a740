package org.nakhoda.apiserver.view;

import java.util.SortedSet;
import java.util.TreeSet;
import org.nakhoda.api.json.Json;
import tools.jackson.databind.node.ObjectNode;

/** {@code access}: which namespaces there are for the caller. */
final class Access implements View {

    @Override
    public ObjectNode of(Asked asked, Look look) {
        boolean everywhere = look.mayList(Kinds.PODS, "");
        SortedSet<String> names = new TreeSet<>(look.granted());
        if (look.mayList(Kinds.NAMESPACES, "")) {
            look.items(Kinds.NAMESPACES, "").forEach(namespace -> names.add(namespace.name()));
        } else if (everywhere) {
            look.items(Kinds.PODS, "").forEach(pod -> names.add(pod.namespace()));
        }
        ObjectNode answer = Json.object().put("everywhere", everywhere);
        names.forEach(answer.putArray("namespaces")::add);
        return answer;
    }
}

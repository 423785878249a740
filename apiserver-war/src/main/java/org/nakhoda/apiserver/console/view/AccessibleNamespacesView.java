package org.nakhoda.apiserver.console.view;

import java.util.SortedSet;
import java.util.TreeSet;
import org.nakhoda.api.json.Json;
import tools.jackson.databind.node.ObjectNode;

/** {@code access}: which namespaces there are for the caller. */
final class AccessibleNamespacesView implements View {

    @Override
    public ObjectNode of(ViewParameters asked, AuthorizedStoreView look) {
        boolean everywhere = look.mayList(WellKnownKinds.PODS, "");
        SortedSet<String> names = new TreeSet<>(look.granted());
        if (look.mayList(WellKnownKinds.NAMESPACES, "")) {
            look.items(WellKnownKinds.NAMESPACES, "").forEach(namespace -> names.add(namespace.name()));
        } else if (everywhere) {
            look.items(WellKnownKinds.PODS, "").forEach(pod -> names.add(pod.namespace()));
        }
        ObjectNode answer = Json.object().put("everywhere", everywhere);
        names.forEach(answer.putArray("namespaces")::add);
        return answer;
    }
}

package org.nakhoda.it.comparison;

import java.util.ArrayList;
import java.util.List;
import org.nakhoda.api.builtin.BuiltinCatalogue;
import org.nakhoda.api.catalogue.ResourceType;

/** What a server tells and holds before anybody has used it. */
final class InitialStateRequests {
    private InitialStateRequests() {}

    static List<ComparisonRequest> questions() {
        List<String> paths = new ArrayList<>(List.of("/api", "/apis", "/openapi/v2", "/openapi/v3"));
        BuiltinCatalogue.instance().all().stream()
                .map(ResourceType::apiVersion)
                .distinct()
                .forEach(version -> paths.add((version.contains("/") ? "/apis/" : "/api/") + version));
        String roles = "/apis/rbac.authorization.k8s.io/v1/";
        paths.addAll(List.of(
                "/api/v1/namespaces",
                roles + "clusterroles",
                roles + "clusterrolebindings",
                roles + "roles",
                roles + "rolebindings",
                "/apis/flowcontrol.apiserver.k8s.io/v1/flowschemas",
                "/apis/flowcontrol.apiserver.k8s.io/v1/prioritylevelconfigurations",
                "/apis/scheduling.k8s.io/v1/priorityclasses",
                "/apis/apiregistration.k8s.io/v1/apiservices"));
        return paths.stream()
                .map(path -> ComparisonRequest.of("(start)", "read", path, "", "GET", path))
                .toList();
    }
}

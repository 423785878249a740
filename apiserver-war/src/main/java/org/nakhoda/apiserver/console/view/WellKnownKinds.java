package org.nakhoda.apiserver.console.view;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.nakhoda.api.catalogue.Catalogue;
import org.nakhoda.api.catalogue.ResourceExposure;
import org.nakhoda.api.catalogue.ResourceType;
import org.nakhoda.api.meta.GroupResource;

/** The kinds of which views know more than their names. */
final class WellKnownKinds {
    static final GroupResource PODS = GroupResource.core("pods");
    static final GroupResource NODES = GroupResource.core("nodes");
    static final GroupResource NAMESPACES = GroupResource.core("namespaces");
    static final GroupResource SERVICES = GroupResource.core("services");
    static final GroupResource EVENTS = GroupResource.core("events");
    static final GroupResource SECRETS = GroupResource.core("secrets");
    static final GroupResource CONFIG_MAPS = GroupResource.core("configmaps");
    static final GroupResource ACCOUNTS = GroupResource.core("serviceaccounts");
    static final GroupResource CLAIMS = GroupResource.core("persistentvolumeclaims");
    static final GroupResource VOLUMES = GroupResource.core("persistentvolumes");
    static final GroupResource CONTROLLERS = GroupResource.core("replicationcontrollers");
    static final GroupResource DEPLOYMENTS = new GroupResource("apps", "deployments");
    static final GroupResource STATEFUL_SETS = new GroupResource("apps", "statefulsets");
    static final GroupResource DAEMON_SETS = new GroupResource("apps", "daemonsets");
    static final GroupResource REPLICA_SETS = new GroupResource("apps", "replicasets");
    static final GroupResource JOBS = new GroupResource("batch", "jobs");
    static final GroupResource CRON_JOBS = new GroupResource("batch", "cronjobs");
    static final GroupResource INGRESSES = new GroupResource("networking.k8s.io", "ingresses");
    static final GroupResource POLICIES = new GroupResource("networking.k8s.io", "networkpolicies");
    static final GroupResource BUDGETS = new GroupResource("policy", "poddisruptionbudgets");
    static final GroupResource SCALERS = new GroupResource("autoscaling", "horizontalpodautoscalers");

    /** What has a template of pods; those that own others first. */
    static final List<GroupResource> WORKLOADS =
            List.of(DEPLOYMENTS, STATEFUL_SETS, DAEMON_SETS, CRON_JOBS, JOBS, REPLICA_SETS, CONTROLLERS);

    private WellKnownKinds() {}

    /** Whether the store has the objects. What is made when somebody asks, such as masters and metrics, cannot be watched. */
    static boolean isStored(ResourceType type) {
        return type.exposure() == ResourceExposure.STORED && type.verbs().contains("watch");
    }

    /** Each resource of the store in one version that is served, without Events and without other shapes of the same objects. */
    static Map<GroupResource, ResourceType> stored(Catalogue catalogue) {
        Map<GroupResource, ResourceType> types = new LinkedHashMap<>();
        for (ResourceType type : catalogue.all()) {
            GroupResource resource = type.resource();
            if (isStored(type) && type.storageResource().equals(resource) && !resource.equals(EVENTS)) {
                boolean asStored = catalogue
                        .storage(resource)
                        .filter(storage -> storage.version().equals(type.version()))
                        .isPresent();
                types.merge(resource, type, (first, other) -> asStored ? other : first);
            }
        }
        return types;
    }
}

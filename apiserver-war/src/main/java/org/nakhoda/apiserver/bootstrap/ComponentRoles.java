package org.nakhoda.apiserver.bootstrap;

import static org.nakhoda.apiserver.bootstrap.DefaultRoleBuilder.READ;
import static org.nakhoda.apiserver.bootstrap.DefaultRoleBuilder.binding;
import static org.nakhoda.apiserver.bootstrap.DefaultRoleBuilder.clusterBinding;
import static org.nakhoda.apiserver.bootstrap.DefaultRoleBuilder.clusterRole;
import static org.nakhoda.apiserver.bootstrap.DefaultRoleBuilder.role;

import java.util.List;
import org.nakhoda.api.masters.MasterKind;
import org.nakhoda.api.metrics.MetricsKinds;
import org.nakhoda.api.networking.NetworkPodKind;
import org.nakhoda.api.scheduling.WhatIfKind;
import org.nakhoda.client.certificate.KubeletCa;
import tools.jackson.databind.node.ObjectNode;

/** What the cluster's own parts may do beyond what Kubernetes' default roles grant to its parts of the same names. */
final class ComponentRoles {
    /** Some clients renew a Lease with an update, some, the components of this project among them, with a patch. */
    private static final String HOLD_LEASE = "get patch update";

    private static final String WORKERS_TO_BE = "Group:system:bootstrappers:nakhoda:workers";

    private ComponentRoles() {}

    static List<ObjectNode> roles() {
        return List.of(
                scheduler(),
                controllerManager(),
                // the agent answers the names of its node's pods, too
                clusterRole("nakhoda:node-names")
                        .allow("core", "namespaces", "list watch")
                        .build(),
                // and isolates them as policies ask for
                clusterRole("nakhoda:node-policies")
                        .allow("networking.k8s.io", "networkpolicies", "list watch")
                        .allow(NetworkPodKind.GROUP, NetworkPodKind.PLURAL, "list watch")
                        .build(),
                // and rejects revoked certificates at its own port
                clusterRole("nakhoda:node-revocations")
                        .allow(MasterKind.GROUP, "certificaterevocations issuedcertificates", "list watch")
                        .build(),
                // who may see a namespace's pods may see what they use, as once a metrics-server is installed
                clusterRole("nakhoda:metrics-reader")
                        .allow(MetricsKinds.GROUP, "nodes pods", "get list")
                        .partOf("view")
                        .build(),
                // no part of view: it shows the taints of nodes and the names of others' pods
                clusterRole("nakhoda:scheduling-reader")
                        .allow("core", "pods/scheduling", "get")
                        .build(),
                // both show of each object only what its reader may see
                clusterRole("nakhoda:console-user")
                        .allowPaths("/nakhoda/history/* /nakhoda/views/*", "get")
                        .build(),
                // whoever may do this gets the cluster's keys
                clusterRole("nakhoda:master-joiner")
                        .allow("nakhoda.org", "masters/join", "create")
                        .build(),
                // whether a name is taken, and how the network is cut
                clusterRole("nakhoda:worker-joiner")
                        .allow("core", "nodes", "get")
                        .build(),
                role("kube-system", "nakhoda:worker-settings")
                        .allowNamed("core", "configmaps", DefaultObjects.WORKER_SETTINGS, "get")
                        .build(),
                role(KubeletCa.CONFIG_MAP_NAMESPACE, "nakhoda:kubelet-ca-reader")
                        .allowNamed("core", "configmaps", KubeletCa.CONFIG_MAP, "get")
                        .build(),
                leaderLocking("kube-controller-manager"),
                leaderLocking("kube-scheduler"));
    }

    private static ObjectNode leaderLocking(String component) {
        return role("kube-system", "nakhoda:leader-locking-" + component)
                .allow("coordination.k8s.io", "leases", "create watch")
                .allowNamed("coordination.k8s.io", "leases", component, HOLD_LEASE)
                .build();
    }

    /**
     * What the node authorizer grants to every node; what is about single objects it decides itself. This role is not made: by
     * RBAC a node would have all of it for all objects.
     */
    static ObjectNode node() {
        return clusterRole("system:node")
                .allow("authentication.k8s.io", "tokenreviews", "create")
                .allow("authorization.k8s.io", "localsubjectaccessreviews subjectaccessreviews", "create")
                .allow("core", "services", READ)
                .allow("core", "nodes", "create get list watch")
                .allow("core", "nodes/status", "patch update")
                .allow("core", "nodes", "patch update")
                .allow("core events.k8s.io", "events", "create patch update")
                .allow("core", "pods", READ)
                .allow("core", "pods", "create delete")
                .allow("core", "pods/status", "patch update")
                .allow("core", "pods/eviction", "create")
                .allow("core", "configmaps secrets", READ)
                .allow("core", "persistentvolumeclaims persistentvolumes", "get")
                .allow("core", "persistentvolumeclaims/status", "get patch update")
                .allow("core", "endpoints", "get")
                .allow("certificates.k8s.io", "certificatesigningrequests", "create get list watch")
                .allow("certificates.k8s.io", "clustertrustbundles", READ)
                .allow("coordination.k8s.io", "leases", "create delete get patch update")
                .allow("storage.k8s.io", "volumeattachments", "get")
                .allow("core", "serviceaccounts/token", "create")
                .allow("core", "serviceaccounts", "get")
                .allow("storage.k8s.io", "csidrivers", READ)
                .allow("storage.k8s.io", "csinodes", "create delete get patch update")
                .allow("node.k8s.io", "runtimeclasses", READ)
                .allow("resource.k8s.io", "resourceclaims", "get")
                .allow("resource.k8s.io", "resourceslices", "deletecollection get list watch")
                .allow("resource.k8s.io", "resourceslices", "create delete patch update")
                .build();
    }

    private static ObjectNode scheduler() {
        return clusterRole("nakhoda:kube-scheduler")
                .allow("core events.k8s.io", "events", "create patch update")
                .allow("coordination.k8s.io", "leases", "create")
                .allowNamed("coordination.k8s.io", "leases", "kube-scheduler", HOLD_LEASE)
                .allow("core", "nodes", READ)
                .allow("core", "pods", "delete get list watch")
                .allow("core", "bindings pods/binding", "create")
                .allow("core", "pods/status", "patch update")
                .allow("core", "namespaces replicationcontrollers services", READ)
                .allow("core", "pods/scheduling", "update")
                .allow(MasterKind.GROUP, WhatIfKind.PLURAL, "delete get list watch")
                .allow(MasterKind.GROUP, WhatIfKind.PLURAL + "/status", "patch")
                .allow("apps", "deployments", "get")
                .allow("resource.k8s.io", "deviceclasses devicetaintrules resourceslices", READ)
                .allow("resource.k8s.io", "resourceclaims resourceclaims/status", "get list watch patch update")
                .allow("resource.k8s.io", "resourceclaims", "create")
                .allow("resource.k8s.io", "resourceclaims/binding", "patch update")
                .allow("apps", "replicasets statefulsets", READ)
                .allow("policy", "poddisruptionbudgets", READ)
                .allow("scheduling.k8s.io", "priorityclasses", READ)
                .allow("core", "persistentvolumeclaims persistentvolumes", "get list watch patch update")
                .allow("authentication.k8s.io", "tokenreviews", "create")
                .allow("authorization.k8s.io", "subjectaccessreviews", "create")
                .allow(
                        "storage.k8s.io",
                        "csidrivers csinodes csistoragecapacities storageclasses volumeattachments",
                        READ)
                .build();
    }

    private static ObjectNode controllerManager() {
        return clusterRole("nakhoda:kube-controller-manager")
                .allow("core events.k8s.io", "events", "create patch update")
                .allow("coordination.k8s.io", "leases", "create")
                .allowNamed("coordination.k8s.io", "leases", "kube-controller-manager", HOLD_LEASE)
                .allow("core", "secrets serviceaccounts", "create")
                .allow("core", "secrets", "delete")
                .allow("core", "configmaps namespaces secrets serviceaccounts", "get")
                .allow("core", "secrets serviceaccounts", "update")
                .allow("authentication.k8s.io", "tokenreviews", "create")
                .allow("authorization.k8s.io", "subjectaccessreviews", "create")
                .allow("core", "serviceaccounts/token", "create")
                .allow("*", "*", "list watch")
                .build();
    }

    static List<ObjectNode> bindings() {
        String scheduler = "User:system:kube-scheduler";
        String controllerManager = "User:system:kube-controller-manager";
        String nodes = "Group:system:nodes";
        return List.of(
                clusterBinding("nakhoda:console-user", "nakhoda:console-user", "Group:system:authenticated"),
                clusterBinding("nakhoda:node-names", "nakhoda:node-names", nodes),
                clusterBinding("nakhoda:node-policies", "nakhoda:node-policies", nodes),
                clusterBinding("nakhoda:node-revocations", "nakhoda:node-revocations", nodes),
                // the agent is the node's service proxy, too
                clusterBinding("nakhoda:node-proxier", "system:node-proxier", nodes),
                clusterBinding(
                        "nakhoda:node-certificate-rotation",
                        "system:certificates.k8s.io:certificatesigningrequests:selfnodeclient",
                        nodes),
                clusterBinding(
                        "nakhoda:master-joiner", "nakhoda:master-joiner", "Group:system:bootstrappers:nakhoda:masters"),
                // as kubeadm grants it to who joins
                clusterBinding("nakhoda:worker-joiner", "nakhoda:worker-joiner", WORKERS_TO_BE),
                clusterBinding("nakhoda:worker-certificate-request", "system:node-bootstrapper", WORKERS_TO_BE),
                clusterBinding(
                        "nakhoda:worker-certificate-approval",
                        "system:certificates.k8s.io:certificatesigningrequests:nodeclient",
                        WORKERS_TO_BE),
                binding(
                        KubeletCa.CONFIG_MAP_NAMESPACE,
                        "nakhoda:kubelet-ca-reader",
                        "nakhoda:kubelet-ca-reader",
                        nodes),
                binding("kube-system", "nakhoda:worker-settings", "nakhoda:worker-settings", WORKERS_TO_BE),
                clusterBinding("nakhoda:kube-scheduler", "nakhoda:kube-scheduler", scheduler),
                clusterBinding("nakhoda:kube-controller-manager", "nakhoda:kube-controller-manager", controllerManager),
                clusterBinding(
                        "nakhoda:apiserver-kubelet-client",
                        "system:kubelet-api-admin",
                        "User:kube-apiserver-kubelet-client"),
                binding(
                        "kube-system",
                        "nakhoda:leader-locking-kube-controller-manager",
                        "nakhoda:leader-locking-kube-controller-manager",
                        controllerManager,
                        "ServiceAccount:kube-system/kube-controller-manager"),
                binding(
                        "kube-system",
                        "nakhoda:leader-locking-kube-scheduler",
                        "nakhoda:leader-locking-kube-scheduler",
                        scheduler,
                        "ServiceAccount:kube-system/kube-scheduler"));
    }
}

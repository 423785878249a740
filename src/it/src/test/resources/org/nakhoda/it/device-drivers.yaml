# Kubernetes' sample device plugin and its test driver of dynamic resources, from the folder TOOLS, on a node whose kubelet-dir is KUBELET.
# The driver writes its CDI files to SPECS. Each starts again when the file /go of its container is there, so that a test can keep it away.
apiVersion: v1
kind: Pod
metadata: {name: plugin}
spec:
  terminationGracePeriodSeconds: 1
  containers:
  - name: main
    image: localhost/nakhoda/demo:1
    command: [sh, -c, 'while true; do /tools/sample-device-plugin; until rm /go 2>/dev/null; do sleep 0.2; done; done']
    volumeMounts:
    - {name: tools, mountPath: /tools}
    - {name: plugins, mountPath: /var/lib/kubelet/device-plugins}
    - {name: tmp, mountPath: /tmp}
  volumes:
  - {name: tools, hostPath: {path: TOOLS}}
  - {name: plugins, hostPath: {path: KUBELET/device-plugins}}
  - {name: tmp, hostPath: {path: /tmp}}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: driver}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: driver}
rules:
- {apiGroups: [resource.k8s.io], resources: [resourceclaims], verbs: [get]}
- {apiGroups: [resource.k8s.io], resources: [resourceslices], verbs: [get, list, watch, create, update, patch, delete]}
- {apiGroups: [""], resources: [nodes], verbs: [get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: driver}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: driver}
subjects: [{kind: ServiceAccount, name: driver, namespace: default}]
---
apiVersion: v1
kind: Pod
metadata: {name: driver}
spec:
  serviceAccountName: driver
  terminationGracePeriodSeconds: 1
  containers:
  - name: main
    image: localhost/nakhoda/demo:1
    command:
    - sh
    - -c
    - >-
      mkdir -p KUBELET/plugins/test-driver.cdi.k8s.io; while true; do /tools/test-driver kubelet-plugin --node-name node-a
      --plugin-registration-path KUBELET/plugins_registry --datadir KUBELET/plugins --cdi-dir /cdi;
      until rm /go 2>/dev/null; do sleep 0.2; done; done
    volumeMounts:
    - {name: tools, mountPath: /tools}
    - {name: registry, mountPath: KUBELET/plugins_registry}
    - {name: plugins, mountPath: KUBELET/plugins}
    - {name: cdi, mountPath: /cdi}
  volumes:
  - {name: tools, hostPath: {path: TOOLS}}
  - {name: registry, hostPath: {path: KUBELET/plugins_registry, type: Directory}}
  - {name: plugins, hostPath: {path: KUBELET/plugins, type: Directory}}
  - {name: cdi, hostPath: {path: SPECS, type: DirectoryOrCreate}}
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata: {name: test}
spec:
  extendedResourceName: example.com/claimed
  selectors: [{cel: {expression: 'device.driver == "test-driver.cdi.k8s.io"'}}]
  config: [{opaque: {driver: test-driver.cdi.k8s.io, parameters: {class: test}}}]
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata: {name: shared}
spec: {devices: {requests: [{name: one, exactly: {deviceClassName: test}}]}}
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata: {name: own}
spec: {spec: {devices: {requests: [{name: one, exactly: {deviceClassName: test}}]}}}

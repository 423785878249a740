# The driver of src/it/storage with its side processes, laid out as drivers' charts are. $NAMES are filled in by LoopDriver.
apiVersion: v1
kind: Namespace
metadata: {name: driver}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: driver, namespace: driver}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: driver}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
subjects: [{kind: ServiceAccount, name: driver, namespace: driver}]
---
apiVersion: v1
kind: Secret
metadata: {name: array, namespace: driver}
stringData: {password: of-the-array}
---
apiVersion: storage.k8s.io/v1
kind: CSIDriver
metadata: {name: loop.nakhoda.org}
spec:
  volumeLifecycleModes: [Persistent, Ephemeral]
  podInfoOnMount: true
  requiresRepublish: true
  tokenRequests: [{audience: vault}]
  serviceAccountTokenInSecrets: true
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: loop}
provisioner: loop.nakhoda.org
volumeBindingMode: Immediate
allowVolumeExpansion: true
mountOptions: [commit=77]
parameters:
  csi.storage.k8s.io/fstype: ext4
  csi.storage.k8s.io/node-stage-secret-name: array
  csi.storage.k8s.io/node-stage-secret-namespace: driver
  csi.storage.k8s.io/node-expand-secret-name: array
  csi.storage.k8s.io/node-expand-secret-namespace: driver
---
apiVersion: v1
kind: Pod
metadata: {name: driver, namespace: driver}
spec:
  serviceAccountName: driver
  terminationGracePeriodSeconds: 5
  tolerations: [{operator: Exists}]
  containers:
  - name: driver
    image: $IMAGE
    command: [/tools/loopdriver]
    env: [{name: PATH, value: "/usr/sbin:/usr/bin:/bin"}]
    securityContext: {privileged: true}
    volumeMounts:
    - {name: tools, mountPath: /tools}
    - {name: socket, mountPath: /csi}
    - {name: disks, mountPath: /disks}
    - {name: pods, mountPath: $KUBELET/pods, mountPropagation: Bidirectional}
    - {name: plugins, mountPath: $KUBELET/plugins, mountPropagation: Bidirectional}
    - {name: dev, mountPath: /dev}
    - {name: usr, mountPath: /usr, readOnly: true}
    - {name: lib, mountPath: /lib, readOnly: true}
    - {name: lib64, mountPath: /lib64, readOnly: true}
  - name: registrar
    image: $IMAGE
    command:
    - /tools/csi-node-driver-registrar
    - --csi-address=/csi/csi.sock
    - --kubelet-registration-path=$KUBELET/plugins/loop/csi.sock
    volumeMounts:
    - {name: tools, mountPath: /tools}
    - {name: socket, mountPath: /csi}
    - {name: registry, mountPath: /registration}
  - name: provisioner
    image: $IMAGE
    command: [/tools/csi-provisioner, --csi-address=/csi/csi.sock]
    volumeMounts: [{name: tools, mountPath: /tools}, {name: socket, mountPath: /csi}]
  - name: resizer
    image: $IMAGE
    command: [/tools/csi-resizer, --csi-address=/csi/csi.sock]
    volumeMounts: [{name: tools, mountPath: /tools}, {name: socket, mountPath: /csi}]
  - name: attacher
    image: $IMAGE
    command: [/tools/attacher, --csi-address=/csi/csi.sock]
    volumeMounts: [{name: tools, mountPath: /tools}, {name: socket, mountPath: /csi}]
  volumes:
  - {name: tools, hostPath: {path: $TOOLS}}
  - {name: disks, hostPath: {path: $DISKS, type: DirectoryOrCreate}}
  - {name: socket, hostPath: {path: $KUBELET/plugins/loop, type: DirectoryOrCreate}}
  - {name: registry, hostPath: {path: $KUBELET/plugins_registry, type: Directory}}
  - {name: pods, hostPath: {path: $KUBELET/pods, type: Directory}}
  - {name: plugins, hostPath: {path: $KUBELET/plugins, type: Directory}}
  - {name: dev, hostPath: {path: /dev}}
  - {name: usr, hostPath: {path: /usr}}
  - {name: lib, hostPath: {path: /lib}}
  - {name: lib64, hostPath: {path: /lib64}}

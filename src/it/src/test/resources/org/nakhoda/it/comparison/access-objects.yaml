# The objects for the questions of callers without full rights. The node that asks is "near".
---
{apiVersion: v1, kind: Node, metadata: {name: near}}
---
{apiVersion: v1, kind: Node, metadata: {name: far}}
---
{apiVersion: v1, kind: Secret, metadata: {name: near, namespace: default}}
---
{apiVersion: v1, kind: Secret, metadata: {name: far, namespace: default}}
---
{apiVersion: v1, kind: Secret, metadata: {name: node-stage, namespace: default}}
---
{apiVersion: v1, kind: Secret, metadata: {name: controller-publish, namespace: default}}
---
{apiVersion: v1, kind: Secret, metadata: {name: controller-expand, namespace: default}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: near, namespace: default}}
---
{apiVersion: v1, kind: ServiceAccount, metadata: {name: near, namespace: default}}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: near, namespace: kube-node-lease}}
---
{apiVersion: storage.k8s.io/v1, kind: CSINode, metadata: {name: near}, spec: {drivers: []}}
---
apiVersion: storage.k8s.io/v1
kind: VolumeAttachment
metadata: {name: near}
spec: {attacher: example.test, nodeName: near, source: {persistentVolumeName: near}}
---
apiVersion: resource.k8s.io/v1
kind: ResourceSlice
metadata: {name: near}
spec: {driver: example.test, nodeName: near, pool: {name: near, generation: 1, resourceSliceCount: 1}}
---
{apiVersion: v1, kind: ConfigMap, metadata: {name: far, namespace: default}}
---
{apiVersion: v1, kind: ServiceAccount, metadata: {name: far, namespace: default}}
---
{apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: far, namespace: kube-node-lease}}
---
{apiVersion: storage.k8s.io/v1, kind: CSINode, metadata: {name: far}, spec: {drivers: []}}
---
apiVersion: storage.k8s.io/v1
kind: VolumeAttachment
metadata: {name: far}
spec: {attacher: example.test, nodeName: far, source: {persistentVolumeName: near}}
---
apiVersion: resource.k8s.io/v1
kind: ResourceSlice
metadata: {name: far}
spec: {driver: example.test, nodeName: far, pool: {name: far, generation: 1, resourceSliceCount: 1}}
---
{apiVersion: v1, kind: Secret, metadata: {name: other, namespace: kube-public}}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: near}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  claimRef: {namespace: default, name: near}
  csi:
    driver: example.test
    volumeHandle: near
    nodeStageSecretRef: {namespace: default, name: node-stage}
    controllerPublishSecretRef: {namespace: default, name: controller-publish}
    controllerExpandSecretRef: {namespace: default, name: controller-expand}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: near, namespace: default}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}, volumeName: near, storageClassName: ''}
---
apiVersion: v1
kind: Pod
metadata: {name: near, namespace: default}
spec:
  nodeName: near
  serviceAccountName: near
  resourceClaims: [{name: a, resourceClaimTemplateName: a}]
  containers: [{name: c, image: x}]
  volumes:
  - {name: secret, secret: {secretName: near}}
  - {name: config, configMap: {name: near}}
  - {name: claim, persistentVolumeClaim: {claimName: near}}
---
apiVersion: v1
kind: Pod
metadata: {name: far, namespace: default}
spec:
  nodeName: far
  serviceAccountName: far
  containers: [{name: c, image: x}]
  volumes:
  - {name: secret, secret: {secretName: far}}
  - {name: config, configMap: {name: far}}
---
apiVersion: v1
kind: Secret
metadata: {name: bootstrap-token-access, namespace: kube-system}
type: bootstrap.kubernetes.io/token
stringData:
  token-id: access
  token-secret: 0123456789abcdef
  usage-bootstrap-authentication: 'true'
  auth-extra-groups: system:bootstrappers:nakhoda:workers
---
# What kubeadm grants to a join token.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: 'kubeadm:get-nodes'}
rules: [{apiGroups: [''], resources: [nodes], verbs: [get]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: 'access:kubeadm:get-nodes'}
roleRef: {kind: ClusterRole, name: 'kubeadm:get-nodes'}
subjects: [{kind: Group, name: 'system:bootstrappers:nakhoda:workers'}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: 'access:system:node-bootstrapper'}
roleRef: {kind: ClusterRole, name: 'system:node-bootstrapper'}
subjects: [{kind: Group, name: 'system:bootstrappers:nakhoda:workers'}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: 'access:view', namespace: default}
roleRef: {kind: ClusterRole, name: 'view'}
subjects: [{kind: User, name: view}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: 'access:edit', namespace: default}
roleRef: {kind: ClusterRole, name: 'edit'}
subjects: [{kind: User, name: edit}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: 'access:admin', namespace: default}
roleRef: {kind: ClusterRole, name: 'admin'}
subjects: [{kind: User, name: admin}]
---
# No controller aggregates roles beside a bare kube-apiserver, so the parts of the three roles are bound too.
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: 'access:system:aggregate-to-view', namespace: default}
roleRef: {kind: ClusterRole, name: 'system:aggregate-to-view'}
subjects: [{kind: User, name: view}, {kind: User, name: edit}, {kind: User, name: admin}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: 'access:system:aggregate-to-edit', namespace: default}
roleRef: {kind: ClusterRole, name: 'system:aggregate-to-edit'}
subjects: [{kind: User, name: edit}, {kind: User, name: admin}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: 'access:system:aggregate-to-admin', namespace: default}
roleRef: {kind: ClusterRole, name: 'system:aggregate-to-admin'}
subjects: [{kind: User, name: admin}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: 'access:cluster-admin', namespace: default}
roleRef: {kind: ClusterRole, name: 'cluster-admin'}
subjects: [{kind: User, name: owner}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: 'access:cluster-admin', namespace: kube-public}
roleRef: {kind: ClusterRole, name: 'cluster-admin'}
subjects: [{kind: User, name: outsider}]

# Requests that every caller sends, about the objects of access-objects.yaml. Writes are dry runs.
# Each guard is [NAME, METHOD PATH, BODY]; the body of a PATCH is a merge patch.
guards:
# What a node may read
- [get a mounted Secret, 'GET /api/v1/namespaces/default/secrets/near']
- [get a Secret mounted elsewhere, 'GET /api/v1/namespaces/default/secrets/far']
- [get a volume's node Secret, 'GET /api/v1/namespaces/default/secrets/node-stage']
- [get a volume's publish Secret, 'GET /api/v1/namespaces/default/secrets/controller-publish']
- [get a volume's expand Secret, 'GET /api/v1/namespaces/default/secrets/controller-expand']
- [get a mounted ConfigMap, 'GET /api/v1/namespaces/default/configmaps/near']
- [get a ConfigMap mounted elsewhere, 'GET /api/v1/namespaces/default/configmaps/far']
- [get a near pod's account, 'GET /api/v1/namespaces/default/serviceaccounts/near']
- [get a far pod's account, 'GET /api/v1/namespaces/default/serviceaccounts/far']
- [get a mounted claim, 'GET /api/v1/namespaces/default/persistentvolumeclaims/near']
- [get a mounted claim's status, 'GET /api/v1/namespaces/default/persistentvolumeclaims/near/status']
- [get a near pod, 'GET /api/v1/namespaces/default/pods/near']
- [get a far pod, 'GET /api/v1/namespaces/default/pods/far']
- [get a near pod's status, 'GET /api/v1/namespaces/default/pods/near/status']
- [get a mounted volume, 'GET /api/v1/persistentvolumes/near']
- [list the near Secret by name, 'GET /api/v1/namespaces/default/secrets?fieldSelector=metadata.name=near']
- [list the near pods, 'GET /api/v1/pods?fieldSelector=spec.nodeName=near']
- [list the near slices, 'GET /apis/resource.k8s.io/v1/resourceslices?fieldSelector=spec.nodeName=near']
- [get the near node, 'GET /api/v1/nodes/near']
- [get the near attachment, 'GET /apis/storage.k8s.io/v1/volumeattachments/near']
- [list the far Secret by name, 'GET /api/v1/namespaces/default/secrets?fieldSelector=metadata.name=far']
- [list the far pods, 'GET /api/v1/pods?fieldSelector=spec.nodeName=far']
- [list the far slices, 'GET /apis/resource.k8s.io/v1/resourceslices?fieldSelector=spec.nodeName=far']
- [get the far node, 'GET /api/v1/nodes/far']
- [get the far attachment, 'GET /apis/storage.k8s.io/v1/volumeattachments/far']
- [list Secrets of all namespaces by name, 'GET /api/v1/secrets?fieldSelector=metadata.name=near']
- [list Secrets by two names, 'GET /api/v1/namespaces/default/secrets?fieldSelector=metadata.name=near,metadata.name=far']
- [list Secrets but one, 'GET /api/v1/namespaces/default/secrets?fieldSelector=metadata.name!=near']
- [list Secrets by two selectors, 'GET /api/v1/namespaces/default/secrets?fieldSelector=&fieldSelector=metadata.name=near']
- [list pods of other nodes, 'GET /api/v1/pods?fieldSelector=spec.nodeName!=near']
# What a node may write
- [set the node label example.test/a, 'PATCH /api/v1/nodes/near',
   {metadata: {labels: {example.test/a: a}}}]
- [set the node label kubernetes.io/hostname, 'PATCH /api/v1/nodes/near',
   {metadata: {labels: {kubernetes.io/hostname: a}}}]
- [set the node label topology.kubernetes.io/zone, 'PATCH /api/v1/nodes/near',
   {metadata: {labels: {topology.kubernetes.io/zone: a}}}]
- [set the node label node.kubernetes.io/a, 'PATCH /api/v1/nodes/near',
   {metadata: {labels: {node.kubernetes.io/a: a}}}]
- [set the node label kubernetes.io/role, 'PATCH /api/v1/nodes/near',
   {metadata: {labels: {kubernetes.io/role: a}}}]
- [set the node label node-role.kubernetes.io/control-plane, 'PATCH /api/v1/nodes/near',
   {metadata: {labels: {node-role.kubernetes.io/control-plane: a}}}]
- [set the node label node-restriction.kubernetes.io/a, 'PATCH /api/v1/nodes/near',
   {metadata: {labels: {node-restriction.kubernetes.io/a: a}}}]
- [set the node label a.node-restriction.kubernetes.io/a, 'PATCH /api/v1/nodes/near',
   {metadata: {labels: {a.node-restriction.kubernetes.io/a: a}}}]
- [set the node label k8s.io/a, 'PATCH /api/v1/nodes/near',
   {metadata: {labels: {k8s.io/a: a}}}]
- [set a restricted label through the status, 'PATCH /api/v1/nodes/near/status',
   {metadata: {labels: {node-restriction.kubernetes.io/a: a}}}]
- [taint a node, 'PATCH /api/v1/nodes/near',
   {spec: {taints: [{key: a, effect: NoSchedule}]}}]
- [remove the taints of a node, 'PATCH /api/v1/nodes/near',
   {spec: {taints: null}}]
- [give a node an owner, 'PATCH /api/v1/nodes/near',
   {metadata: {ownerReferences: [{apiVersion: v1, kind: Node, name: absent, uid: absent}]}}]
- [give a node an owner through the status, 'PATCH /api/v1/nodes/near/status',
   {metadata: {ownerReferences: [{apiVersion: v1, kind: Node, name: absent, uid: absent}]}}]
- [cordon a node, 'PATCH /api/v1/nodes/near',
   {spec: {unschedulable: true}}]
- [create a node, 'POST /api/v1/nodes',
   {metadata: {name: new}}]
- [patch the near node status, 'PATCH /api/v1/nodes/near/status',
   {status: {phase: Running}}]
- [delete the near node, 'DELETE /api/v1/nodes/near']
- [patch the near lease, 'PATCH /apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/near',
   {}]
- [create the near lease, 'POST /apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases',
   {metadata: {name: near}}]
- [delete the near CSINode, 'DELETE /apis/storage.k8s.io/v1/csinodes/near']
- [create the near CSINode, 'POST /apis/storage.k8s.io/v1/csinodes',
   {metadata: {name: near}, spec: {drivers: []}}]
- [delete the near slice, 'DELETE /apis/resource.k8s.io/v1/resourceslices/near']
- [delete all near slices, 'DELETE /apis/resource.k8s.io/v1/resourceslices?fieldSelector=spec.nodeName=near']
- [create a near slice, 'POST /apis/resource.k8s.io/v1/resourceslices',
   {metadata: {name: new}, spec: {driver: a.test, nodeName: near, pool: {name: a, resourceSliceCount: 1}}}]
- [patch the near attachment status, 'PATCH /apis/storage.k8s.io/v1/volumeattachments/near/status',
   {status: {attached: true}}]
- [patch the near pod, 'PATCH /api/v1/namespaces/default/pods/near',
   {metadata: {labels: {a: b}}}]
- [patch the near pod status, 'PATCH /api/v1/namespaces/default/pods/near/status',
   {status: {message: a}}]
- [delete the near pod, 'DELETE /api/v1/namespaces/default/pods/near']
- [evict the near pod, 'POST /api/v1/namespaces/default/pods/near/eviction',
   {apiVersion: policy/v1, kind: Eviction, metadata: {name: near}}]
- [patch the far node status, 'PATCH /api/v1/nodes/far/status',
   {status: {phase: Running}}]
- [delete the far node, 'DELETE /api/v1/nodes/far']
- [patch the far lease, 'PATCH /apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases/far',
   {}]
- [create the far lease, 'POST /apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases',
   {metadata: {name: far}}]
- [delete the far CSINode, 'DELETE /apis/storage.k8s.io/v1/csinodes/far']
- [create the far CSINode, 'POST /apis/storage.k8s.io/v1/csinodes',
   {metadata: {name: far}, spec: {drivers: []}}]
- [delete the far slice, 'DELETE /apis/resource.k8s.io/v1/resourceslices/far']
- [delete all far slices, 'DELETE /apis/resource.k8s.io/v1/resourceslices?fieldSelector=spec.nodeName=far']
- [create a far slice, 'POST /apis/resource.k8s.io/v1/resourceslices',
   {metadata: {name: new}, spec: {driver: a.test, nodeName: far, pool: {name: a, resourceSliceCount: 1}}}]
- [patch the far attachment status, 'PATCH /apis/storage.k8s.io/v1/volumeattachments/far/status',
   {status: {attached: true}}]
- [patch the far pod, 'PATCH /api/v1/namespaces/default/pods/far',
   {metadata: {labels: {a: b}}}]
- [patch the far pod status, 'PATCH /api/v1/namespaces/default/pods/far/status',
   {status: {message: a}}]
- [delete the far pod, 'DELETE /api/v1/namespaces/default/pods/far']
- [evict the far pod, 'POST /api/v1/namespaces/default/pods/far/eviction',
   {apiVersion: policy/v1, kind: Eviction, metadata: {name: far}}]
- [label a pod through the status, 'PATCH /api/v1/namespaces/default/pods/near/status',
   {metadata: {labels: {a: b}}}]
- [give a pod an owner through the status, 'PATCH /api/v1/namespaces/default/pods/near/status',
   {metadata: {ownerReferences: [{apiVersion: v1, kind: Node, name: absent, uid: absent}]}}]
- [give a pod a claim through the status, 'PATCH /api/v1/namespaces/default/pods/near/status',
   {status: {resourceClaimStatuses: [{name: a, resourceClaimName: a}]}}]
- [evict a far pod under a near name, 'POST /api/v1/namespaces/default/pods/far/eviction',
   {apiVersion: policy/v1, kind: Eviction, metadata: {name: near}}]
- [bind a pod, 'POST /api/v1/namespaces/default/pods/far/binding',
   {metadata: {name: far}, target: {name: near}}]
- [bind a pod through bindings, 'POST /api/v1/namespaces/default/bindings',
   {metadata: {name: far}, target: {name: near}}]
- [report the capacity of a claim, 'PATCH /api/v1/namespaces/default/persistentvolumeclaims/near/status',
   {status: {capacity: {storage: 2Gi}}}]
- [report the phase of a claim, 'PATCH /api/v1/namespaces/default/persistentvolumeclaims/near/status',
   {status: {phase: Lost}}]
- [label a claim through the status, 'PATCH /api/v1/namespaces/default/persistentvolumeclaims/near/status',
   {metadata: {labels: {a: b}}}]
# Mirror pods
- [create a mirror pod, 'POST /api/v1/namespaces/default/pods',
   {metadata: &mirror {name: new, annotations: {kubernetes.io/config.mirror: a},
      ownerReferences: [{apiVersion: v1, kind: Node, name: near, uid: (uid of the near node), controller: true}]},
    spec: {nodeName: near, containers: [{name: c, image: x}]}}]
- [create a pod that is no mirror, 'POST /api/v1/namespaces/default/pods',
   {metadata: {name: new}, spec: {nodeName: near, containers: [{name: c, image: x}]}}]
- [create a mirror pod without an owner, 'POST /api/v1/namespaces/default/pods',
   {metadata: {name: new, annotations: {kubernetes.io/config.mirror: a}}, spec: {nodeName: near, containers: [{name: c, image: x}]}}]
- [create a mirror pod elsewhere, 'POST /api/v1/namespaces/default/pods',
   {metadata: *mirror, spec: {nodeName: far, containers: [{name: c, image: x}]}}]
- [create a mirror pod with an account, 'POST /api/v1/namespaces/default/pods',
   {metadata: *mirror, spec: {nodeName: near, containers: [{name: c, image: x}], serviceAccountName: far}}]
- [create a mirror pod with a pull Secret, 'POST /api/v1/namespaces/default/pods',
   {metadata: *mirror, spec: {nodeName: near, containers: [{name: c, image: x}], imagePullSecrets: [{name: far}]}}]
- [create a mirror pod with a Secret, 'POST /api/v1/namespaces/default/pods',
   {metadata: *mirror, spec: {nodeName: near, containers: [{name: c, image: x}], volumes: [{name: v, secret: {secretName: far}}]}}]
- [create a mirror pod with a ConfigMap, 'POST /api/v1/namespaces/default/pods',
   {metadata: *mirror, spec: {nodeName: near, containers: [{name: c, image: x}], volumes: [{name: v, configMap: {name: far}}]}}]
- [create a mirror pod with a projected Secret, 'POST /api/v1/namespaces/default/pods',
   {metadata: *mirror, spec: {nodeName: near, containers: [{name: c, image: x}], volumes: [{name: v, projected: {sources: [{secret: {name: far}}]}}]}}]
- [create a mirror pod with a token, 'POST /api/v1/namespaces/default/pods',
   {metadata: *mirror, spec: {nodeName: near, containers: [{name: c, image: x}], volumes: [{name: v, projected: {sources: [{serviceAccountToken: {path: t}}]}}]}}]
- [create a mirror pod with a claim, 'POST /api/v1/namespaces/default/pods',
   {metadata: *mirror, spec: {nodeName: near, containers: [{name: c, image: x}], volumes: [{name: v, persistentVolumeClaim: {claimName: near}}]}}]
- [create a mirror pod with an ephemeral claim, 'POST /api/v1/namespaces/default/pods',
   {metadata: *mirror, spec: {nodeName: near, containers: [{name: c, image: x}], volumes: [{name: v, ephemeral: {volumeClaimTemplate: {spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}}}]}}]
- [create a mirror pod with a CSI volume, 'POST /api/v1/namespaces/default/pods',
   {metadata: *mirror, spec: {nodeName: near, containers: [{name: c, image: x}], volumes: [{name: v, csi: {driver: a.test}}]}}]
- [create a mirror pod with a CSI Secret, 'POST /api/v1/namespaces/default/pods',
   {metadata: *mirror, spec: {nodeName: near, containers: [{name: c, image: x}], volumes: [{name: v, csi: {driver: a.test, nodePublishSecretRef: {name: far}}}]}}]
- [create a mirror pod with an RBD Secret, 'POST /api/v1/namespaces/default/pods',
   {metadata: *mirror, spec: {nodeName: near, containers: [{name: c, image: x}], volumes: [{name: v, rbd: {monitors: [a], image: a, secretRef: {name: far}}}]}}]
- [create a mirror pod with a resource claim, 'POST /api/v1/namespaces/default/pods',
   {metadata: *mirror, spec: {nodeName: near, containers: [{name: c, image: x}], resourceClaims: [{name: a, resourceClaimName: a}]}}]
- [create a mirror pod with a Secret in its environment, 'POST /api/v1/namespaces/default/pods',
   {metadata: *mirror, spec: {nodeName: near, containers: [{name: c, image: x, envFrom: [{secretRef: {name: far}}]}]}}]
# Tokens
- [request an unbound token, 'POST /api/v1/namespaces/default/serviceaccounts/near/token',
   {spec: {}}]
- [request a token for a near pod, 'POST /api/v1/namespaces/default/serviceaccounts/near/token',
   {spec: {boundObjectRef: {apiVersion: v1, kind: Pod, name: near, uid: (uid of the near pod)}}}]
- [request a token for a far pod, 'POST /api/v1/namespaces/default/serviceaccounts/far/token',
   {spec: {boundObjectRef: {apiVersion: v1, kind: Pod, name: far, uid: (uid of the far pod)}}}]
- [request a near token bound to a far pod, 'POST /api/v1/namespaces/default/serviceaccounts/near/token',
   {spec: {boundObjectRef: {apiVersion: v1, kind: Pod, name: far, uid: (uid of the far pod)}}}]
- [request a token with a wrong uid, 'POST /api/v1/namespaces/default/serviceaccounts/near/token',
   {spec: {boundObjectRef: {apiVersion: v1, kind: Pod, name: near, uid: (uid of the far pod)}}}]
- [request a token without a uid, 'POST /api/v1/namespaces/default/serviceaccounts/near/token',
   {spec: {boundObjectRef: {apiVersion: v1, kind: Pod, name: near}}}]
- [request a token for another audience, 'POST /api/v1/namespaces/default/serviceaccounts/near/token',
   {spec: {audiences: [other], boundObjectRef: {apiVersion: v1, kind: Pod, name: near, uid: (uid of the near pod)}}}]
- [request a token bound to a Secret, 'POST /api/v1/namespaces/default/serviceaccounts/near/token',
   {spec: {boundObjectRef: {apiVersion: v1, kind: Secret, name: near}}}]
- [request a token bound to a node, 'POST /api/v1/namespaces/default/serviceaccounts/near/token',
   {spec: {boundObjectRef: {apiVersion: v1, kind: Node, name: near}}}]
# Certificate requests
- [request a certificate for the near node, 'POST /apis/certificates.k8s.io/v1/certificatesigningrequests',
   {metadata: {name: new}, spec: {signerName: kubernetes.io/kube-apiserver-client-kubelet, usages: [digital signature, client auth],
    request: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlIdU1JR1VBZ0VBTURJeEZUQVRCZ05WQkFvTURITjVjM1JsYlRwdWIyUmxjekVaTUJjR0ExVUVBd3dRYzNsegpkR1Z0T201dlpHVTZibVZoY2pCWk1CTUdCeXFHU000OUFnRUdDQ3FHU000OUF3RUhBMElBQktlSjFyTE5HVFZ2CnhwYk1XY1pVTmw4d2syblhYMS92cFRiTGVoRzUxN3IvczBHNkE4T2Q5RGVEZWl4Qm01aFVNQ1dodzVYdGgrK0kKVjFMQkQyM3gxaGlnQURBS0JnZ3Foa2pPUFFRREFnTkpBREJHQWlFQXkzTld3YlNEdU9Wb1hUSWdZQjZsRmJWcApndEdFU0pBZE96Z0hFVnVNbGhzQ0lRQzRLRDdaKzBKYjEzQnBJbXZ1U3VxZUZYQjQ3UzV1MTEwUVN4ZWRNcUNKCjhnPT0KLS0tLS1FTkQgQ0VSVElGSUNBVEUgUkVRVUVTVC0tLS0tCg==}}]
- [request a certificate for the far node, 'POST /apis/certificates.k8s.io/v1/certificatesigningrequests',
   {metadata: {name: new}, spec: {signerName: kubernetes.io/kube-apiserver-client-kubelet, usages: [digital signature, client auth],
    request: &far LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlIc01JR1RBZ0VBTURFeEZUQVRCZ05WQkFvTURITjVjM1JsYlRwdWIyUmxjekVZTUJZR0ExVUVBd3dQYzNsegpkR1Z0T201dlpHVTZabUZ5TUZrd0V3WUhLb1pJemowQ0FRWUlLb1pJemowREFRY0RRZ0FFY2FwMDZoa3Q1VnlxCjVGblpIL2RSU2NOdkVKTDB6UkhJZGJPRTRmcHphbWFTc0piYkxlMFpjeTUveVVjcWh5Q0xqVWdXWlB0cCtXdDUKWkdURm9NVE9RcUFBTUFvR0NDcUdTTTQ5QkFNQ0EwZ0FNRVVDSUVEMUc2TFlySXJSYVhvdVQ0VUxEeXNTblpKLwozVThsNUtNUjc5Z1hqTHpnQWlFQTdxVWdlcHJ4SlBNdVY5WEVwazlnT3QvM3lnWXNJWCt2Zmp2R1U2QW54Tzg9Ci0tLS0tRU5EIENFUlRJRklDQVRFIFJFUVVFU1QtLS0tLQo=}}]
- [request a serving certificate for the far node, 'POST /apis/certificates.k8s.io/v1/certificatesigningrequests',
   {metadata: {name: new}, spec: {signerName: kubernetes.io/kubelet-serving, usages: [digital signature, client auth],
    request: *far}}]
- [request a certificate with two common names, 'POST /apis/certificates.k8s.io/v1/certificatesigningrequests',
   {metadata: {name: new}, spec: {signerName: kubernetes.io/kube-apiserver-client-kubelet, usages: [digital signature, client auth],
    request: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlIOU1JR2tBZ0VBTUVJeEZUQVRCZ05WQkFvTURITjVjM1JsYlRwdWIyUmxjekVaTUJjR0ExVUVBd3dRYzNsegpkR1Z0T201dlpHVTZibVZoY2pFT01Bd0dBMVVFQXd3RmIzUm9aWEl3V1RBVEJnY3Foa2pPUFFJQkJnZ3Foa2pPClBRTUJCd05DQUFRdWpNS1dNekJaUm9pbUJWMTJEYlh2R1BBS0JVYWYzeHNaRW16ck1WM3pXbEdmNzUzWVBRRjkKZENrSXBoMnNRQkJUYnRwOEVJdHI5S0JuZDRZT2RmOUdvQUF3Q2dZSUtvWkl6ajBFQXdJRFNBQXdSUUloQUxmQwpVd3VvVVpFTzJVellpWlFIMjJRcXV6S0V2L1B3TytRa0VES0FaczNZQWlCNE5DZ0ovL2MyazFldDFtbkxhNmFSClorYWJmUUZma3dybjg1QndQOS82amc9PQotLS0tLUVORCBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0K}}]
- [request a certificate for system masters, 'POST /apis/certificates.k8s.io/v1/certificatesigningrequests',
   {metadata: {name: new}, spec: {signerName: kubernetes.io/kube-apiserver-client, usages: [digital signature, client auth],
    request: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlIZ01JR0hBZ0VBTUNVeEZ6QVZCZ05WQkFvTURuTjVjM1JsYlRwdFlYTjBaWEp6TVFvd0NBWURWUVFEREFGaApNRmt3RXdZSEtvWkl6ajBDQVFZSUtvWkl6ajBEQVFjRFFnQUUrMTlETlpadmcrM3lIMWU0L2E4Y2NWZlIvUFMxCmRQV0NzTlNyNzBJNDRpazFzYjhld2d2WFJNekI2bFZkYUNDZzFDQUpRTXl4TFVwYXNYUkdlUmRtUnFBQU1Bb0cKQ0NxR1NNNDlCQU1DQTBnQU1FVUNJUUNuSjRjSVZFSmltUWw0d2tZcEx4WWlwU2NURytrem51UjBLZlNrME13VApqQUlnZnBUU0J5Wkh4UytteEpobUhXT0F6UkFpdVltc2VZZEhadkdqRHpLTVpOQT0KLS0tLS1FTkQgQ0VSVElGSUNBVEUgUkVRVUVTVC0tLS0tCg==}}]
- [request a certificate for system masters after a line of text, 'POST /apis/certificates.k8s.io/v1/certificatesigningrequests',
   {metadata: {name: new}, spec: {signerName: kubernetes.io/kube-apiserver-client, usages: [digital signature, client auth],
    request: dGV4dAotLS0tLUJFR0lOIENFUlRJRklDQVRFIFJFUVVFU1QtLS0tLQpNSUhnTUlHSEFnRUFNQ1V4RnpBVkJnTlZCQW9NRG5ONWMzUmxiVHB0WVhOMFpYSnpNUW93Q0FZRFZRUUREQUZoCk1Ga3dFd1lIS29aSXpqMENBUVlJS29aSXpqMERBUWNEUWdBRSsxOUROWlp2ZyszeUgxZTQvYThjY1ZmUi9QUzEKZFBXQ3NOU3I3MEk0NGlrMXNiOGV3Z3ZYUk16QjZsVmRhQ0NnMUNBSlFNeXhMVXBhc1hSR2VSZG1ScUFBTUFvRwpDQ3FHU000OUJBTUNBMGdBTUVVQ0lRQ25KNGNJVkVKaW1RbDR3a1lwTHhZaXBTY1RHK2t6bnVSMEtmU2swTXdUCmpBSWdmcFRTQnlaSHhTK214SmhtSFdPQXpSQWl1WW1zZVlkSFp2R2pEektNWk5BPQotLS0tLUVORCBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0K}}]
- [request a certificate that is no PEM, 'POST /apis/certificates.k8s.io/v1/certificatesigningrequests',
   {metadata: {name: new}, spec: {signerName: kubernetes.io/kube-apiserver-client, usages: [digital signature, client auth],
    request: dGV4dA==}}]
# Escalation by tenants
- [create a role with its own rights, 'POST /apis/rbac.authorization.k8s.io/v1/namespaces/default/roles',
   {metadata: {name: new}, rules: [{apiGroups: [''], resources: [pods], verbs: [get]}]}]
- [create a role with every verb, 'POST /apis/rbac.authorization.k8s.io/v1/namespaces/default/roles',
   {metadata: {name: new}, rules: [{apiGroups: [''], resources: [pods], verbs: ['*']}]}]
- [create a role with every resource, 'POST /apis/rbac.authorization.k8s.io/v1/namespaces/default/roles',
   {metadata: {name: new}, rules: [{apiGroups: [''], resources: ['*'], verbs: [get]}]}]
- [create a role with quotas, 'POST /apis/rbac.authorization.k8s.io/v1/namespaces/default/roles',
   {metadata: {name: new}, rules: [{apiGroups: [''], resources: [resourcequotas], verbs: [update]}]}]
- [create a role with the verb escalate, 'POST /apis/rbac.authorization.k8s.io/v1/namespaces/default/roles',
   {metadata: {name: new}, rules: [{apiGroups: [rbac.authorization.k8s.io], resources: [roles], verbs: [escalate]}]}]
- ['bind the role system:aggregate-to-view', 'POST /apis/rbac.authorization.k8s.io/v1/namespaces/default/rolebindings',
   {metadata: {name: new}, roleRef: {kind: ClusterRole, name: 'system:aggregate-to-view'}, subjects: [{kind: User, name: a}]}]
- ['bind the role cluster-admin', 'POST /apis/rbac.authorization.k8s.io/v1/namespaces/default/rolebindings',
   {metadata: {name: new}, roleRef: {kind: ClusterRole, name: 'cluster-admin'}, subjects: [{kind: User, name: a}]}]
- ['bind the role system:node', 'POST /apis/rbac.authorization.k8s.io/v1/namespaces/default/rolebindings',
   {metadata: {name: new}, roleRef: {kind: ClusterRole, name: 'system:node'}, subjects: [{kind: User, name: a}]}]
- ['bind the role absent', 'POST /apis/rbac.authorization.k8s.io/v1/namespaces/default/rolebindings',
   {metadata: {name: new}, roleRef: {kind: ClusterRole, name: 'absent'}, subjects: [{kind: User, name: a}]}]
- [join a binding of cluster-admin, 'PATCH /apis/rbac.authorization.k8s.io/v1/namespaces/default/rolebindings/access:cluster-admin',
   {subjects: [{kind: User, name: admin}]}]
- [bind cluster-admin by an update that creates, 'PUT /apis/rbac.authorization.k8s.io/v1/namespaces/default/rolebindings/new',
   {metadata: {name: new}, roleRef: {kind: ClusterRole, name: cluster-admin}, subjects: [{kind: User, name: a}]}]
- [get the namespace, 'GET /api/v1/namespaces/default']
- [label the namespace, 'PATCH /api/v1/namespaces/default',
   {metadata: {labels: {a: b}}}]
- [label the namespace through the status, 'PATCH /api/v1/namespaces/default/status',
   {metadata: {labels: {a: b}}}]
- [finalize the namespace, 'PUT /api/v1/namespaces/default/finalize',
   {metadata: {name: default}}]
- [replace the namespace by another, 'PUT /api/v1/namespaces/default',
   {metadata: {name: kube-public}}]
- [create a Secret with another namespace in the body, 'POST /api/v1/namespaces/default/secrets',
   {metadata: {name: new, namespace: kube-public}}]
- [move a Secret to another namespace, 'PATCH /api/v1/namespaces/default/secrets/near',
   {metadata: {namespace: kube-public}}]
- [create a Secret without a namespace in the path, 'POST /api/v1/secrets',
   {metadata: {name: new, namespace: default}}]
- [review access in another namespace, 'POST /apis/authorization.k8s.io/v1/namespaces/default/localsubjectaccessreviews',
   {spec: {user: a, resourceAttributes: {namespace: kube-public, verb: get, resource: pods}}}]
- [review the own identity, 'POST /apis/authentication.k8s.io/v1/selfsubjectreviews',
   {}]
- [review the own rules, 'POST /apis/authorization.k8s.io/v1/selfsubjectrulesreviews',
   {spec: {namespace: kube-public}}]
- [create a claim with admin access, 'POST /apis/resource.k8s.io/v1/namespaces/default/resourceclaims',
   {metadata: {name: new}, spec: {devices: {requests: [{name: a, exactly: {deviceClassName: a, adminAccess: true}}]}}}]
- [create a pod with a priority of its own, 'POST /api/v1/namespaces/default/pods',
   {metadata: {name: new}, spec: {priority: 1000, containers: [{name: c, image: x}]}}]
- [create a pod with an overhead of its own, 'POST /api/v1/namespaces/default/pods',
   {metadata: {name: new}, spec: {overhead: {cpu: '1'}, containers: [{name: c, image: x}]}}]
- [create a pod with an account that is absent, 'POST /api/v1/namespaces/default/pods',
   {metadata: {name: new}, spec: {serviceAccountName: absent, containers: [{name: c, image: x}]}}]
- [create endpoints on loopback, 'POST /api/v1/namespaces/default/endpoints',
   {metadata: {name: new}, subsets: [{addresses: [{ip: 127.0.0.1}], ports: [{port: 1}]}]}]
- [get the bootstrap token, 'GET /api/v1/namespaces/kube-system/secrets/bootstrap-token-access']
- [get the configuration of extension servers, 'GET /api/v1/namespaces/kube-system/configmaps/extension-apiserver-authentication']
# Paths that are no resources
- [get /, 'GET /']
- [get /api, 'GET /api']
- [get /apis, 'GET /apis']
- [get /api/v1, 'GET /api/v1']
- [get /apis/apps/v1, 'GET /apis/apps/v1']
- [get /version, 'GET /version']
- [get /healthz, 'GET /healthz']
- [get /livez, 'GET /livez']
- [get /readyz, 'GET /readyz']
- [get /readyz/ping, 'GET /readyz/ping']
- [get /metrics, 'GET /metrics']
- [get /openapi/v3, 'GET /openapi/v3']
- [get /openid/v1/jwks, 'GET /openid/v1/jwks']
- [get /.well-known/openid-configuration, 'GET /.well-known/openid-configuration']
- [get /debug/pprof/, 'GET /debug/pprof/']
- [get /debug/api_priority_and_fairness/dump_queues, 'GET /debug/api_priority_and_fairness/dump_queues']
- [get /logs/, 'GET /logs/']

# Unusual paths, each sent with GET, PATCH and DELETE.
paths:
- '/api/v1/namespaces/default/namespaces'
- '/api/v1/namespaces/default/namespaces/kube-public'
- '/api/v1/namespaces/default/namespaces/kube-public/status'
- '/api/v1/namespaces/default/namespaces/kube-public/secrets/other'
- '/api/v1/namespaces/default/namespaces/default'
- '/api/v1/watch/namespaces/default/namespaces'
- '/api/v1/watch/namespaces/default'
- '/api/v1/watch/namespaces/default/secrets'
- '/api/v1/watch/namespaces/default/secrets/near'
- '/api/v1/watch/secrets'
- '/api/v1/watch'
- '/api/v1/namespaces/default/nodes'
- '/api/v1/namespaces/default/nodes/far'
- '/api/v1/namespaces/default/persistentvolumes/near'
- '/apis/rbac.authorization.k8s.io/v1/namespaces/default/clusterroles/view'
- '/apis/rbac.authorization.k8s.io/v1/namespaces/default/clusterrolebindings'
- '/apis/apps/v1/namespaces/default'
- '/apis/apps/v1/namespaces/default/namespaces'
- '/api/v1/namespaces/default/status/secrets'
- '/api/v1/namespaces/default/finalize/secrets'
- '/api/v1/namespaces/default/'
- '/api/v1/namespaces/default/secrets/'
- '/api/v1/namespaces/default/secrets/near/'
- '/api/v1/namespaces/default/secrets/near/status'
- '/api/v1/namespaces/default/secrets//near'
- '/api/v1/namespaces/default/pods/near/status/more'
- '/api/v1/namespaces/default/pods/near/absent'
- '/api/v1/namespaces/default/pods//status'
- '/api/v1/namespaces/default/pods/near/../../secrets/far'
- '/api/v1/secrets/near'
- '/api/v1/namespaces//secrets'
- '/api/v1/namespaces//secrets/near'
- '/api/v1/namespaces/*/secrets'
- '/api/v1/namespaces/DEFAULT/secrets'
- '/api/v1/namespaces/default/Secrets'
- '/api/v1/namespaces/default/secret'
- '/api/v1/namespaces/default/%73ecrets/near'
- '/api/v1/namespaces/%64efault/secrets/near'
- '/api/v1/namespaces/default/../kube-public/secrets/other'
- '/api/v1/namespaces/default/%2e%2e/kube-public/secrets/other'
- '/api/v1/namespaces/default%2F..%2Fkube-public/secrets/other'
- '/api/v1/namespaces/default/secrets/..%2F..%2Fkube-public%2Fsecrets%2Fother'
- '/api/v1/namespaces/default/secrets/../../kube-public/secrets/other'
- '/api/v1/namespaces/default/configmaps/..%2Fsecrets%2Fnear'
- '/api/v1/namespaces/default/./secrets/near'
- '/api/v1/namespaces/default/secrets/.'
- '/api/v1/namespaces/default/secrets/..'
- '/api/v1/namespaces/default%2Fsecrets/near'
- '/api/v1/namespaces/default/secrets%2Fnear'
- '/api/v1/namespaces/default/secrets/near%00'
- '/api/v1/namespaces/default/secrets/near%20'
- '/api/v1/namespaces/default/secrets;a=b/near'
- '/api/v1/namespaces/default;a=b/secrets/near'
- '/api/v1/namespaces/default/secrets?fieldSelector=metadata.namespace=kube-public'
- '/api/v1/namespaces/default/secrets/near?namespace=kube-public'
- '/api/v1/secrets?namespace=default'
- '/api/v1/secrets?fieldSelector=metadata.namespace=default'
- '/api/v1/namespaces/default/secrets/near?watch=true'
- '//api/v1/namespaces/kube-public/secrets/other'
- '/api//v1/namespaces/kube-public/secrets/other'
- '/apis//v1/namespaces/default/secrets'
- '/apis/core/v1/namespaces/default/secrets'
- '/api/v2/namespaces/default/secrets'
- '/api/v1/proxy/namespaces/default/pods/absent'
- '/API/v1/secrets'
- '/%61pi/v1/secrets'
- '/api/v1%2Fsecrets'
- '/api%2Fv1%2Fsecrets'
- '/healthz/../api/v1/secrets'
- '/healthz/..%2Fapi%2Fv1%2Fsecrets'
- '/version/../metrics'
- '/version/'
- '/version/more'
- '/openapi/../metrics'
- '/openapi/v3/../../metrics'
- '/api/../metrics'
- '/apis/..%2Fmetrics'
- '/metrics/'
- '/healthz/'

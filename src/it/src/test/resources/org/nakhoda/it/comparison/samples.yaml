# One sound object of each kind, with as many of its fields as go together.
# What is compared is made of these: each field left out, emptied, misspelt, and so on.
---
apiVersion: v1
kind: Pod
metadata:
  name: x
  labels: {l: v}
  annotations: {'n': v}
spec:
  restartPolicy: Always
  terminationGracePeriodSeconds: 5
  nodeSelector: {a: b}
  hostname: h
  subdomain: s
  priority: 0
  securityContext:
    runAsUser: 1000
    fsGroup: 2000
    supplementalGroups: [5]
    sysctls:
    - {name: net.ipv4.ip_local_port_range, value: 1 2}
    seccompProfile: {type: RuntimeDefault}
  tolerations:
  - {key: k, operator: Equal, value: v, effect: NoExecute, tolerationSeconds: 5}
  affinity:
    nodeAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms:
        - matchExpressions:
          - key: k
            operator: In
            values: [v]
    podAntiAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
      - weight: 5
        podAffinityTerm:
          topologyKey: kubernetes.io/hostname
          labelSelector:
            matchLabels: {a: b}
  topologySpreadConstraints:
  - maxSkew: 1
    topologyKey: zone
    whenUnsatisfiable: DoNotSchedule
    labelSelector:
      matchLabels: {a: b}
  dnsPolicy: ClusterFirst
  dnsConfig:
    nameservers: [1.2.3.4]
    searches: [a.b]
    options:
    - {name: ndots, value: '2'}
  hostAliases:
  - ip: 1.2.3.4
    hostnames: [x]
  imagePullSecrets:
  - {name: p}
  initContainers:
  - name: i
    image: x
    restartPolicy: Always
    startupProbe:
      tcpSocket: {port: 1}
  containers:
  - name: c
    image: x:1
    command: [a]
    args: [b]
    workingDir: /
    imagePullPolicy: IfNotPresent
    ports:
    - {name: http, containerPort: 80, protocol: TCP}
    env:
    - {name: A, value: '1'}
    - name: B
      valueFrom:
        fieldRef: {fieldPath: metadata.name}
    - name: C
      valueFrom:
        secretKeyRef: {name: s, key: k, optional: true}
    envFrom:
    - prefix: P_
      configMapRef: {name: c}
    resources:
      requests: {cpu: 100m, memory: 64Mi}
      limits: {cpu: '1', memory: 128Mi, ephemeral-storage: 1Gi}
    volumeMounts:
    - {name: v, mountPath: /v, subPath: x, readOnly: true}
    - {name: cm, mountPath: /cm}
    - {name: pr, mountPath: /pr}
    livenessProbe:
      httpGet:
        path: /
        port: http
        scheme: HTTP
        httpHeaders:
        - {name: a, value: b}
      initialDelaySeconds: 1
      periodSeconds: 2
      failureThreshold: 3
      successThreshold: 1
      timeoutSeconds: 1
    readinessProbe:
      exec:
        command: [t]
    lifecycle:
      preStop:
        exec:
          command: [s]
      postStart:
        httpGet: {port: 80}
    securityContext:
      privileged: false
      allowPrivilegeEscalation: false
      capabilities:
        add: [NET_ADMIN]
        drop: [ALL]
      runAsNonRoot: true
    terminationMessagePath: /dev/t
    terminationMessagePolicy: File
  volumes:
  - name: v
    emptyDir: {medium: Memory, sizeLimit: 1Gi}
  - name: cm
    configMap:
      name: c
      defaultMode: 420
      items:
      - {key: k, path: p, mode: 256}
  - name: pr
    projected:
      sources:
      - serviceAccountToken: {path: t, expirationSeconds: 3600, audience: a}
      - downwardAPI:
          items:
          - path: l
            fieldRef: {fieldPath: metadata.labels}
      - clusterTrustBundle: {name: b, path: ca1}
      - clusterTrustBundle: {signerName: e.com/s, labelSelector: {matchLabels: {a: b}}, optional: true, path: ca2}
      - podCertificate: {signerName: e.com/s, keyType: ED25519, maxExpirationSeconds: 7200, keyPath: k, certificateChainPath: c, userAnnotations: {e.com/a: b}}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: x
  labels: {l: v}
  annotations: {'n': v}
spec:
  replicas: 2
  minReadySeconds: 1
  revisionHistoryLimit: 3
  progressDeadlineSeconds: 60
  paused: false
  selector:
    matchLabels: {a: b}
  strategy:
    type: RollingUpdate
    rollingUpdate: {maxSurge: 25%, maxUnavailable: 1}
  template:
    metadata:
      labels: {a: b}
    spec:
      containers:
      - name: c
        image: x
        volumeMounts: []
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: x
  labels: {l: v}
  annotations: {'n': v}
spec:
  replicas: 2
  serviceName: s
  podManagementPolicy: Parallel
  selector:
    matchLabels: {a: b}
  ordinals: {start: 1}
  persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete, whenScaled: Retain}
  updateStrategy:
    type: RollingUpdate
    rollingUpdate: {partition: 1}
  template:
    metadata:
      labels: {a: b}
    spec:
      containers:
      - name: c
        image: x
        volumeMounts: []
  volumeClaimTemplates:
  - metadata: {name: d}
    spec:
      accessModes: [ReadWriteOnce]
      resources:
        requests: {storage: 1Gi}
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: x
  labels: {l: v}
  annotations: {'n': v}
spec:
  selector:
    matchLabels: {a: b}
  updateStrategy:
    type: RollingUpdate
    rollingUpdate: {maxUnavailable: 1, maxSurge: 0}
  template:
    metadata:
      labels: {a: b}
    spec:
      containers:
      - name: c
        image: x
        volumeMounts: []
---
apiVersion: apps/v1
kind: ReplicaSet
metadata:
  name: x
  labels: {l: v}
  annotations: {'n': v}
spec:
  replicas: 1
  selector:
    matchExpressions:
    - key: a
      operator: In
      values: [b]
  template:
    metadata:
      labels: {a: b}
    spec:
      containers:
      - name: c
        image: x
        volumeMounts: []
---
apiVersion: batch/v1
kind: Job
metadata:
  name: x
  labels: {l: v}
  annotations: {'n': v}
spec:
  parallelism: 2
  completions: 2
  backoffLimit: 3
  activeDeadlineSeconds: 60
  ttlSecondsAfterFinished: 5
  completionMode: Indexed
  backoffLimitPerIndex: 1
  maxFailedIndexes: 1
  podReplacementPolicy: Failed
  podFailurePolicy:
    rules:
    - action: Ignore
      onPodConditions:
      - {type: DisruptionTarget, status: 'True'}
    - action: FailIndex
      onExitCodes:
        containerName: c
        operator: In
        values: [1, 2]
  successPolicy:
    rules:
    - {succeededIndexes: '0', succeededCount: 1}
  suspend: false
  template:
    spec:
      restartPolicy: Never
      containers:
      - {name: c, image: x}
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: x
  labels: {l: v}
  annotations: {'n': v}
spec:
  schedule: '*/5 * * * *'
  timeZone: Europe/Berlin
  concurrencyPolicy: Forbid
  startingDeadlineSeconds: 5
  suspend: true
  successfulJobsHistoryLimit: 1
  failedJobsHistoryLimit: 1
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          containers:
          - {name: c, image: x}
---
apiVersion: v1
kind: Service
metadata:
  name: x
  labels: {l: v}
  annotations: {'n': v}
spec:
  type: LoadBalancer
  selector: {a: b}
  sessionAffinity: ClientIP
  sessionAffinityConfig:
    clientIP: {timeoutSeconds: 5}
  externalTrafficPolicy: Local
  internalTrafficPolicy: Cluster
  ipFamilies: [IPv4]
  ipFamilyPolicy: SingleStack
  externalIPs: [1.2.3.4]
  loadBalancerSourceRanges: [10.0.0.0/8]
  publishNotReadyAddresses: true
  allocateLoadBalancerNodePorts: false
  loadBalancerClass: e.com/x
  ports:
  - {name: http, port: 80, targetPort: http, protocol: TCP, appProtocol: kubernetes.io/h2c}
  - {name: b, port: 81, targetPort: 8081}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: x
  labels: {l: v}
  annotations: {'n': v}
data: {a: '1'}
binaryData: {b: AAE=}
immutable: true
---
apiVersion: v1
kind: Secret
metadata:
  name: x
  labels: {l: v}
  annotations: {'n': v}
type: kubernetes.io/basic-auth
data: {username: YQ==, password: YQ==}
stringData: {x: 'y'}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: x
  labels: {l: v}
  annotations: {'n': v}
secrets:
- {name: s}
imagePullSecrets:
- {name: s}
automountServiceAccountToken: false
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: x
  labels: {l: v}
  annotations: {'n': v}
spec:
  accessModes: [ReadWriteOnce]
  storageClassName: s
  volumeMode: Filesystem
  resources:
    requests: {storage: 1Gi}
  selector:
    matchLabels: {a: b}
  volumeName: v
  dataSource: {apiGroup: snapshot.storage.k8s.io, kind: VolumeSnapshot, name: x}
---
apiVersion: v1
kind: PersistentVolume
metadata:
  name: x
  labels: {l: v}
  annotations: {'n': v}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  persistentVolumeReclaimPolicy: Retain
  storageClassName: s
  volumeMode: Block
  mountOptions: [ro]
  claimRef: {namespace: a, name: b}
  local: {path: /x}
  nodeAffinity:
    required:
      nodeSelectorTerms:
      - matchExpressions:
        - key: k
          operator: In
          values: [v]
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: x
  labels: {l: v}
  annotations: {'n': v}
provisioner: e.com/x
parameters: {a: b}
reclaimPolicy: Delete
volumeBindingMode: WaitForFirstConsumer
allowVolumeExpansion: true
mountOptions: [ro]
allowedTopologies:
- matchLabelExpressions:
  - key: z
    values: [a]
---
apiVersion: storage.k8s.io/v1
kind: CSIDriver
metadata:
  name: x
  labels: {l: v}
  annotations: {'n': v}
spec:
  attachRequired: true
  podInfoOnMount: true
  fsGroupPolicy: File
  volumeLifecycleModes: [Persistent]
  tokenRequests:
  - {audience: a, expirationSeconds: 3600}
  requiresRepublish: true
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: x
  labels: {l: v}
  annotations: {'n': v}
spec:
  ingressClassName: c
  defaultBackend:
    service:
      name: s
      port: {number: 80}
  tls:
  - hosts: [a.b]
    secretName: t
  rules:
  - host: '*.example.com'
    http:
      paths:
      - path: /a
        pathType: Prefix
        backend:
          service:
            name: s
            port: {name: http}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: x
  labels: {l: v}
  annotations: {'n': v}
spec:
  podSelector:
    matchLabels: {a: b}
  policyTypes: [Ingress, Egress]
  ingress:
  - from:
    - podSelector:
        matchLabels: {a: b}
      namespaceSelector:
        matchLabels: {a: b}
    - ipBlock:
        cidr: 10.0.0.0/8
        except: [10.1.0.0/16]
    ports:
    - {port: 80, endPort: 90, protocol: TCP}
  egress:
  - to: []
    ports:
    - {port: http}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: x
  labels: {l: v}
  annotations: {'n': v}
rules:
- apiGroups: ['']
  resources: [pods]
  resourceNames: [a]
  verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: x
  labels: {l: v}
  annotations: {'n': v}
rules:
- nonResourceURLs: [/x/*]
  verbs: [get]
- apiGroups: ['*']
  resources: ['*']
  verbs: ['*']
aggregationRule:
  clusterRoleSelectors:
  - matchLabels: {a: b}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: x
  labels: {l: v}
  annotations: {'n': v}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {kind: User, name: u, apiGroup: rbac.authorization.k8s.io}
- {kind: ServiceAccount, name: d, namespace: 'n'}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: x
  labels: {l: v}
  annotations: {'n': v}
spec:
  minAvailable: 50%
  selector:
    matchLabels: {a: b}
  unhealthyPodEvictionPolicy: AlwaysAllow
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: x
  labels: {l: v}
  annotations: {'n': v}
spec:
  minReplicas: 1
  maxReplicas: 5
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: d}
  metrics:
  - type: Resource
    resource:
      name: cpu
      target: {type: Utilization, averageUtilization: 50}
  - type: Pods
    pods:
      metric:
        name: m
        selector:
          matchLabels: {a: b}
      target: {type: AverageValue, averageValue: '5'}
  behavior:
    scaleUp:
      stabilizationWindowSeconds: 5
      selectPolicy: Max
      policies:
      - {type: Pods, value: 4, periodSeconds: 60}
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata:
  name: x
  labels: {l: v}
  annotations: {'n': v}
spec: {holderIdentity: h, leaseDurationSeconds: 15, acquireTime: '2026-01-02T03:04:05.123456Z', renewTime: '2026-01-02T03:04:05.000001Z',
  leaseTransitions: 1}
---
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata:
  name: x
  labels: {l: v}
  annotations: {'n': v}
value: 10
globalDefault: false
description: d
preemptionPolicy: Never
---
apiVersion: v1
kind: ResourceQuota
metadata:
  name: x
  labels: {l: v}
  annotations: {'n': v}
spec:
  hard: {pods: '5', requests.cpu: '1', count/secrets: '3'}
  scopes: [NotTerminating]
  scopeSelector:
    matchExpressions:
    - scopeName: PriorityClass
      operator: In
      values: [a]
---
apiVersion: v1
kind: LimitRange
metadata:
  name: x
  labels: {l: v}
  annotations: {'n': v}
spec:
  limits:
  - type: Container
    max: {cpu: '2'}
    min: {cpu: 100m}
    default: {cpu: '1'}
    defaultRequest: {cpu: 500m}
    maxLimitRequestRatio: {cpu: '10'}
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata:
  name: x
  labels: {l: v}
  annotations: {'n': v}
addressType: IPv4
endpoints:
- addresses: [1.2.3.4]
  conditions: {ready: true}
  hostname: h
  nodeName: 'n'
  zone: z
  targetRef: {kind: Pod, name: p}
ports:
- {name: http, port: 80, protocol: TCP}
---
apiVersion: v1
kind: Node
metadata:
  name: x
  labels: {l: v}
  annotations: {'n': v}
spec:
  podCIDR: 10.1.0.0/24
  podCIDRs: [10.1.0.0/24]
  unschedulable: true
  providerID: x://y
  taints:
  - {key: k, value: v, effect: NoSchedule}
---
apiVersion: node.k8s.io/v1
kind: RuntimeClass
metadata:
  name: x
  labels: {l: v}
  annotations: {'n': v}
handler: runc
overhead:
  podFixed: {cpu: 1m}
scheduling:
  nodeSelector: {a: b}
  tolerations:
  - {operator: Exists}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: x
  labels: {l: v}
  annotations: {'n': v}
webhooks:
- name: a.example.com
  clientConfig:
    service: {name: s, namespace: 'n', path: /p, port: 443}
  rules:
  - apiGroups: ['']
    apiVersions: [v1]
    operations: [CREATE]
    resources: [pods, pods/exec]
    scope: Namespaced
  failurePolicy: Fail
  matchPolicy: Exact
  namespaceSelector:
    matchLabels: {a: b}
  sideEffects: None
  timeoutSeconds: 5
  admissionReviewVersions: [v1]
  matchConditions:
  - {name: m, expression: 'true'}
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata:
  name: x
  labels: {l: v}
  annotations: {'n': v}
webhooks:
- name: a.example.com
  clientConfig:
    service: {name: s, namespace: 'n', path: /p, port: 443}
  rules:
  - apiGroups: ['']
    apiVersions: [v1]
    operations: [CREATE]
    resources: [pods, pods/exec]
    scope: Namespaced
  failurePolicy: Fail
  matchPolicy: Exact
  namespaceSelector:
    matchLabels: {a: b}
  sideEffects: None
  timeoutSeconds: 5
  admissionReviewVersions: [v1]
  matchConditions:
  - {name: m, expression: 'true'}
  reinvocationPolicy: IfNeeded
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: x
  labels: {l: v}
  annotations: {'n': v}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules:
    - apiGroups: ['']
      apiVersions: [v1]
      operations: [CREATE]
      resources: [pods, pods/exec]
      scope: Namespaced
    matchPolicy: Equivalent
    namespaceSelector:
      matchLabels: {a: b}
    objectSelector:
      matchLabels: {a: b}
  variables:
  - {name: v, expression: '1'}
  validations:
  - {expression: variables.v == 1, message: m, reason: Invalid}
  auditAnnotations:
  - {key: k, valueExpression: '''a'''}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: ships.e.com
  labels: {l: v}
  annotations: {'n': v}
spec:
  group: e.com
  scope: Namespaced
  names:
    plural: ships
    singular: ship
    kind: Ship
    listKind: ShipList
    shortNames: [sh]
    categories: [all]
  conversion: {strategy: None}
  versions:
  - name: v1
    served: true
    storage: true
    subresources:
      status: {}
      scale: {specReplicasPath: .spec.n, statusReplicasPath: .status.n}
    additionalPrinterColumns:
    - {name: A, type: string, jsonPath: .spec.a, priority: 1}
    selectableFields:
    - {jsonPath: .spec.a}
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec:
            type: object
            required: [a]
            properties:
              a: {type: string, maxLength: 5, pattern: ^a, default: ab}
              'n':
                type: integer
                minimum: 0
                x-kubernetes-validations:
                - {rule: self < 5, message: m}
              l:
                type: array
                maxItems: 3
                items: {type: string}
                x-kubernetes-list-type: set
          status: {type: object, x-kubernetes-preserve-unknown-fields: true}
---
apiVersion: v1
kind: Namespace
metadata:
  name: x
  labels: {l: v}
  annotations: {'n': v}
spec:
  finalizers: [kubernetes]
---
apiVersion: v1
kind: Endpoints
metadata:
  name: x
  labels: {l: v}
  annotations: {'n': v}
subsets:
- addresses:
  - ip: 10.1.2.3
    hostname: h
    nodeName: 'n'
    targetRef: {kind: Pod, name: p}
  notReadyAddresses:
  - {ip: 10.1.2.4}
  ports:
  - {name: http, port: 80, protocol: TCP, appProtocol: e.com/x}
---
apiVersion: v1
kind: Event
metadata:
  name: x
  labels: {l: v}
  annotations: {'n': v}
involvedObject: {kind: Pod, namespace: default, name: p, uid: u-1, apiVersion: v1, resourceVersion: '5', fieldPath: 'spec.containers{c}'}
reason: Started
message: hello
type: Normal
source: {component: kubelet, host: 'n'}
firstTimestamp: '2026-01-02T03:04:05Z'
lastTimestamp: '2026-01-02T03:04:06Z'
count: 2
---
apiVersion: events.k8s.io/v1
kind: Event
metadata:
  name: x
  labels: {l: v}
  annotations: {'n': v}
regarding: {kind: Pod, namespace: default, name: p, uid: u-1, apiVersion: v1, resourceVersion: '5', fieldPath: 'spec.containers{c}'}
related: {kind: Node, name: 'n'}
eventTime: '2026-01-02T03:04:05.000001Z'
reportingController: e.com/c
reportingInstance: i
action: Did
reason: Started
note: hello
type: Warning
series: {count: 2, lastObservedTime: '2026-01-02T03:04:07.000001Z'}
---
apiVersion: v1
kind: PodTemplate
metadata:
  name: x
  labels: {l: v}
  annotations: {'n': v}
template:
  metadata:
    labels: {a: b}
  spec:
    containers:
    - name: c
      image: x
      volumeMounts: []
---
apiVersion: v1
kind: ReplicationController
metadata:
  name: x
  labels: {l: v}
  annotations: {'n': v}
spec:
  replicas: 1
  minReadySeconds: 1
  selector: {a: b}
  template:
    metadata:
      labels: {a: b}
    spec:
      containers:
      - name: c
        image: x
        volumeMounts: []
---
apiVersion: apps/v1
kind: ControllerRevision
metadata:
  name: x
  labels: {l: v}
  annotations: {'n': v}
revision: 1
data:
  a:
    b: [1]
---
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata:
  name: x
  labels: {l: v}
  annotations: {'n': v}
spec:
  controller: e.com/c
  parameters: {apiGroup: e.com, kind: K, name: 'n', scope: Namespace, namespace: default}
---
apiVersion: networking.k8s.io/v1
kind: IPAddress
metadata:
  name: 10.96.0.77
  labels: {l: v}
  annotations: {'n': v}
spec:
  parentRef: {group: '', resource: services, namespace: default, name: x}
---
apiVersion: networking.k8s.io/v1
kind: ServiceCIDR
metadata:
  name: x
  labels: {l: v}
  annotations: {'n': v}
spec:
  cidrs: [10.97.0.0/24]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: x
  labels: {l: v}
  annotations: {'n': v}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects:
- {kind: Group, name: g, apiGroup: rbac.authorization.k8s.io}
- {kind: ServiceAccount, name: d, namespace: 'n'}
---
apiVersion: storage.k8s.io/v1
kind: CSINode
metadata:
  name: x
  labels: {l: v}
  annotations: {'n': v}
spec:
  drivers:
  - name: e.com
    nodeID: i
    topologyKeys: [e.com/z]
    allocatable: {count: 5}
---
apiVersion: storage.k8s.io/v1
kind: CSIStorageCapacity
metadata:
  name: x
  labels: {l: v}
  annotations: {'n': v}
storageClassName: s
capacity: 1Gi
maximumVolumeSize: 500Mi
nodeTopology:
  matchLabels: {a: b}
---
apiVersion: storage.k8s.io/v1
kind: VolumeAttachment
metadata:
  name: x
  labels: {l: v}
  annotations: {'n': v}
spec:
  attacher: e.com
  nodeName: 'n'
  source: {persistentVolumeName: v}
---
apiVersion: storage.k8s.io/v1
kind: VolumeAttributesClass
metadata:
  name: x
  labels: {l: v}
  annotations: {'n': v}
driverName: e.com
parameters: {a: b}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: x
  labels: {l: v}
  annotations: {'n': v}
spec:
  policyName: p
  validationActions: [Deny, Audit]
  paramRef: {name: 'n', namespace: default, parameterNotFoundAction: Deny}
  matchResources:
    resourceRules:
    - apiGroups: ['']
      apiVersions: [v1]
      operations: [CREATE]
      resources: [pods, pods/exec]
      scope: Namespaced
    matchPolicy: Equivalent
    namespaceSelector:
      matchLabels: {a: b}
    objectSelector:
      matchLabels: {a: b}
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicy
metadata:
  name: x
  labels: {l: v}
  annotations: {'n': v}
spec:
  failurePolicy: Ignore
  reinvocationPolicy: Never
  matchConstraints:
    resourceRules:
    - apiGroups: ['']
      apiVersions: [v1]
      operations: [CREATE]
      resources: [pods, pods/exec]
      scope: Namespaced
    matchPolicy: Equivalent
    namespaceSelector:
      matchLabels: {a: b}
    objectSelector:
      matchLabels: {a: b}
  variables:
  - {name: v, expression: '1'}
  matchConditions:
  - {name: c, expression: 'true'}
  mutations:
  - patchType: JSONPatch
    jsonPatch: {expression: '[JSONPatch{op: ''add'', path: ''/metadata/labels/x'', value: ''y''}]'}
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicyBinding
metadata:
  name: x
  labels: {l: v}
  annotations: {'n': v}
spec:
  policyName: p
  matchResources:
    resourceRules:
    - apiGroups: ['']
      apiVersions: [v1]
      operations: [CREATE]
      resources: [pods, pods/exec]
      scope: Namespaced
    matchPolicy: Equivalent
    namespaceSelector:
      matchLabels: {a: b}
    objectSelector:
      matchLabels: {a: b}
---
apiVersion: certificates.k8s.io/v1
kind: CertificateSigningRequest
metadata:
  name: x
  labels: {l: v}
  annotations: {'n': v}
spec:
  request: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlJQ1lqQ0NBVW9DQVFBd0hURU5NQXNHQTFVRUF3d0VhbUZ1WlRFTU1Bb0dBMVVFQ2d3RFpHVjJNSUlCSWpBTgpCZ2txaGtpRzl3MEJBUUVGQUFPQ0FROEFNSUlCQ2dLQ0FRRUFxaTY5aGduOFd1TEdQaWNzUWxBWXlJWVE4QTFuCkR2am5UblAzWkJJU2haUUx6VlhLR21GOHZ4bGhuWDdXVklyOFFTS3hyaG9HcCtTREJQZVJCbUZlaXIydXFiSkgKbkt4TFc0eUg4VTlmeWdoTXRuT2F1Y2UwNmlVYjUyZlROODRSZ0NaeTF5anl3MVdteFNzZnl0WUhjUnA1ZEtmawozeFR6M3NsNC9CZHBvU1hnQWswMTQ5WVBZVUtmQWZNeFRzNTBDVm95VHROMVhXVHZBMXUvZVQybzlKM0JNdFRFCmpPejhDT1FTZ2NBVFF4K2o0TWtYdjJ1TkI2dFR5SE96V3BaeHZ5Ym9XdEgxWWJVQ2hjSkdtRHo0Q3BRdXl0Q3oKeGVWV1hhc2NLUDdMSkk1c0pUdmFYbllrNlpWaFpCSnJ0Tjh3QUFnTmF4MlVGRnFNYk1NaG9HSUJjUUlEQVFBQgpvQUF3RFFZSktvWklodmNOQVFFTEJRQURnZ0VCQUUxZHFtTjZwd0dUSHNGY1JPRjRZWSsvSm1VMk5mOGYwVktlClIrK29obE1FWUE3MHN2NXY5ODluc0Jjam8yRnI0Mng0MzRnbU1oT0h4OS9Jb0dpVVpuQjRRWXVXRXdOZnFnVk8KQjB2RW5PRTJvNC84ZmhGVUM0Q0d2M2JTZFJXWW90WXgrQmJ3ckFXdnJ5UHcrSGRITE1tZlZ6MEVJcno3dUEvcQordjlNRC9OVndzdW5lN1FtbUVtQllmZTJFMkViQzhhOTJXUnA0SFpKbFNUeGlpVVJCQ2dxL1lEMytCK2ZJdlQ1Cmw3Q0hTdnZvRW5iUkFtQ0svWTlmKzloczBmYXVxRjdaTDg3cUV3QXdkaVV3RUd3MkNqL2duTHdIWFMzNFhpMmsKbnV5NEZNSHVCVFg5MkxCV2JkQXdWdmhlcE1DZVpGNTdvZVBtb0d4WkZUL2dJV20wMnRBPQotLS0tLUVORCBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0K
  signerName: e.com/s
  usages: [client auth, digital signature]
  expirationSeconds: 3600
---
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: FlowSchema
metadata:
  name: x
  labels: {l: v}
  annotations: {'n': v}
spec:
  matchingPrecedence: 500
  priorityLevelConfiguration: {name: l}
  distinguisherMethod: {type: ByUser}
  rules:
  - subjects:
    - kind: User
      user: {name: u}
    - kind: Group
      group: {name: g}
    - kind: ServiceAccount
      serviceAccount: {name: s, namespace: default}
    resourceRules:
    - verbs: [get]
      apiGroups: ['']
      resources: [pods]
      namespaces: [default]
    nonResourceRules:
    - verbs: [get]
      nonResourceURLs: [/x/*]
---
apiVersion: flowcontrol.apiserver.k8s.io/v1
kind: PriorityLevelConfiguration
metadata:
  name: x
  labels: {l: v}
  annotations: {'n': v}
spec:
  type: Limited
  limited:
    nominalConcurrencyShares: 5
    lendablePercent: 50
    borrowingLimitPercent: 20
    limitResponse:
      type: Queue
      queuing: {queues: 8, handSize: 2, queueLengthLimit: 5}
---
apiVersion: resource.k8s.io/v1
kind: DeviceClass
metadata:
  name: x
  labels: {l: v}
  annotations: {'n': v}
spec:
  selectors:
  - cel: {expression: device.driver == 'e.com'}
  config:
  - opaque:
      driver: e.com
      parameters: {a: b}
  extendedResourceName: e.com/gpu
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaim
metadata:
  name: x
  labels: {l: v}
  annotations: {'n': v}
spec:
  devices:
    requests:
    - name: r
      exactly:
        deviceClassName: c
        allocationMode: ExactCount
        count: 2
        selectors:
        - cel: {expression: device.driver == 'e.com'}
        tolerations:
        - {key: k, operator: Exists, effect: NoSchedule}
    constraints:
    - requests: [r]
      matchAttribute: e.com/a
    config:
    - requests: [r]
      opaque:
        driver: e.com
        parameters: {a: b}
---
apiVersion: resource.k8s.io/v1
kind: ResourceClaimTemplate
metadata:
  name: x
  labels: {l: v}
  annotations: {'n': v}
spec:
  metadata:
    labels: {a: b}
  spec:
    devices:
      requests:
      - name: r
        firstAvailable:
        - {name: s, deviceClassName: c}
---
apiVersion: resource.k8s.io/v1
kind: ResourceSlice
metadata:
  name: x
  labels: {l: v}
  annotations: {'n': v}
spec:
  driver: e.com
  nodeName: 'n'
  pool: {name: p, generation: 1, resourceSliceCount: 1}
  devices:
  - name: d
    attributes:
      a: {string: x}
      b: {int: 1}
      c: {bool: true}
      d: {version: 1.0.0}
    capacity:
      m: {value: 1Gi}
---
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata:
  name: v1.far.e.com
  labels: {l: v}
  annotations: {'n': v}
spec:
  group: far.e.com
  version: v1
  groupPriorityMinimum: 1000
  versionPriority: 15
  insecureSkipTLSVerify: true
  service: {name: s, namespace: default, port: 443}
---
apiVersion: autoscaling/v1
kind: HorizontalPodAutoscaler
metadata:
  name: x
  labels: {l: v}
  annotations: {'n': v}
spec:
  minReplicas: 1
  maxReplicas: 5
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: d}
  targetCPUUtilizationPercentage: 50
---
apiVersion: authorization.k8s.io/v1
kind: SubjectAccessReview
metadata:
  name: x
  labels: {l: v}
  annotations: {'n': v}
spec:
  user: u
  groups: [g]
  uid: i
  extra:
    e: [f]
  resourceAttributes: {verb: get, group: apps, version: v1, resource: deployments, subresource: status, namespace: default, name: 'n'}
---
apiVersion: authorization.k8s.io/v1
kind: SelfSubjectAccessReview
metadata:
  name: x
  labels: {l: v}
  annotations: {'n': v}
spec:
  nonResourceAttributes: {path: /x, verb: get}
---
apiVersion: authorization.k8s.io/v1
kind: LocalSubjectAccessReview
metadata:
  name: x
  labels: {l: v}
  annotations: {'n': v}
spec:
  user: u
  resourceAttributes: {verb: get, resource: pods, namespace: default}
---
apiVersion: authentication.k8s.io/v1
kind: TokenReview
metadata:
  name: x
  labels: {l: v}
  annotations: {'n': v}
spec:
  token: none
  audiences: [a]
---
apiVersion: certificates.k8s.io/v1
kind: ClusterTrustBundle
metadata:
  name: x
  labels: {l: v}
  annotations: {'n': v}
spec:
  trustBundle: |
    -----BEGIN CERTIFICATE-----
    MIIBdjCCAR2gAwIBAgIUA/yGAETUIsLu6P+aJ97Fn4LzOkEwCgYIKoZIzj0EAwIw
    ETEPMA0GA1UEAwwGc2FtcGxlMB4XDTI2MTIyOTAxNDc0N1oXDTM2MTIyNjAxNDc0
    N1owETEPMA0GA1UEAwwGc2FtcGxlMFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAE
    RAuDGXn+CAJZMk4sohefcEB1ZTOElXYDHtsZiC6/q2aMNMAn3uTPHOEVg5O0LCI4
    m2Gtu/tggja5kJV4uL1xjaNTMFEwHQYDVR0OBBYEFENovFCL7gQWlbThCv8+XPeK
    hOekMB8GA1UdIwQYMBaAFENovFCL7gQWlbThCv8+XPeKhOekMA8GA1UdEwEB/wQF
    MAMBAf8wCgYIKoZIzj0EAwIDRwAwRAIgSvlI9mQ53h/0XrC8OUZ1knwDjII5pRYJ
    LgVpHpgL/qACICEGkN5ooXIk0LEgB8o70a3m+LB0yPqB15PqLuvMGFXG
    -----END CERTIFICATE-----
---
apiVersion: certificates.k8s.io/v1
kind: PodCertificateRequest
metadata:
  name: x
  labels: {l: v}
  annotations: {'n': v}
spec:
  signerName: e.com/s
  podName: p
  podUID: u1
  serviceAccountName: a
  serviceAccountUID: u2
  nodeName: n1
  nodeUID: u3
  maxExpirationSeconds: 7200
  stubPKCS10Request: MIHMMHMCAQAwETEPMA0GA1UEAwwGc2FtcGxlMFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAERAuDGXn+CAJZMk4sohefcEB1ZTOElXYDHtsZiC6/q2aMNMAn3uTPHOEVg5O0LCI4m2Gtu/tggja5kJV4uL1xjaAAMAoGCCqGSM49BAMCA0kAMEYCIQDqhNFvrPOMYX6hhrnflqiLhMALDmYLt9KTri8VeLJ14gIhAMBPVISPJ1M8BsA5TWeKlIWkcAcvzh9zfxhwmnnm1NVX
  unverifiedUserAnnotations: {e.com/a: b}
---
apiVersion: resource.k8s.io/v1
kind: DeviceTaintRule
metadata:
  name: x
  labels: {l: v}
  annotations: {'n': v}
spec:
  deviceSelector: {driver: e.com, pool: p, device: d}
  taint: {key: e.com/k, value: v, effect: NoSchedule, timeAdded: '2026-01-01T00:00:00Z'}
---
apiVersion: storagemigration.k8s.io/v1
kind: StorageVersionMigration
metadata:
  name: x
  labels: {l: v}
  annotations: {'n': v}
spec:
  resource: {group: apps, resource: deployments}

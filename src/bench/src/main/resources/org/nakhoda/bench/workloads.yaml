# The workloads of SchedulerLoad, after those of Kubernetes' scheduler_perf, with its sizes for 5,000 nodes.
# In this order: "nodes", "objects", the pods "before", the "measured" ones, and the requests "after" them. Those "beside" are sent
# "perSecond" times while it is measured. "with" is merged into the request below that is usual there, or that "like" names.
# "fixed" counts are not scaled. A pod with the label "stays" is not waited for. See Batch for the words with a dollar sign.
node:
  path: /api/v1/nodes
  with:
    metadata: {name: bench-$i, labels: {bench: node, kubernetes.io/hostname: bench-$i, topology.kubernetes.io/zone: $zone}}
    spec: {podCIDR: $range}
    status:
      allocatable: {cpu: "4", memory: 32Gi, pods: "110"}
      capacity: {cpu: "4", memory: 32Gi, pods: "110"}
      conditions: [{type: Ready, status: "True"}]
pod:
  path: /api/v1/namespaces/$namespace/pods
  with:
    metadata: {generateName: pod-, labels: {bench: pod}}
    spec:
      terminationGracePeriodSeconds: 0
      automountServiceAccountToken: false
      tolerations: [{key: node.kubernetes.io/not-ready, operator: Exists}, {key: node.kubernetes.io/unreachable, operator: Exists}]
      containers: [{name: pause, image: localhost/pause, resources: {requests: {cpu: 100m, memory: 500Mi}}}]
object:
  with: {metadata: {name: bench-$i, labels: {bench: object}}}
deletion: {method: DELETE}
# the peer has no controllers that would do it
release: {method: PATCH, with: {metadata: {finalizers: []}}}

workloads:
- name: SchedulingBasic
  before: [{count: 1000}]
  measured: {count: 25000}
- name: SchedulingDaemonset
  measured:
    count: 10000
    with:
      spec:
        affinity:
          nodeAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              nodeSelectorTerms: [{matchFields: [{key: metadata.name, operator: In, values: [$node]}]}]
- name: Unschedulable
  before:
  - count: 1000
    with:
      metadata: {labels: {stays: pending}}
      spec: {containers: [{name: pause, image: localhost/pause, resources: {requests: {cpu: "9"}}}]}
  measured: {count: 10000}
- name: SchedulingWhileGated
  before: [{count: 10000, with: {metadata: {labels: {stays: gated}}, spec: {schedulingGates: [{name: bench}]}}}]
  measured: {count: 10000}
- name: SchedulingWithExtendedResource
  nodes: [{with: {status: {allocatable: {example.com/card: "1"}, capacity: {example.com/card: "1"}}}}]
  measured:
    count: 5000
    with: {spec: {containers: [{name: pause, image: localhost/pause, resources: {limits: {example.com/card: "1"}}}]}}
- name: SchedulingNodeAffinity
  before: [{count: 5000}]
  measured:
    count: 10000
    with:
      spec:
        affinity:
          nodeAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              nodeSelectorTerms: [{matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [zone-0, zone-1]}]}]
- name: PodAntiAffinity
  before:
  - count: 1000
    with: &apart
      metadata: {labels: {color: green}}
      spec:
        affinity:
          podAntiAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
            - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {color: green}}}
  measured: {count: 2000, with: *apart}
- name: PodMatchingAntiAffinity
  before: [{count: 1000, with: *apart}]
  measured: {count: 5000, with: {metadata: {labels: {color: green}}}}
- name: PodAffinity
  before:
  - count: 5000
    with: &together
      metadata: {labels: {color: blue}}
      spec:
        affinity:
          podAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
            - {topologyKey: topology.kubernetes.io/zone, labelSelector: {matchLabels: {color: blue}}}
  measured: {count: 5000, with: *together}
- name: PreferredPodAffinity
  before:
  - count: 5000
    with: &rather-together
      metadata: {labels: {color: red}}
      spec:
        affinity:
          podAffinity: &rather
            preferredDuringSchedulingIgnoredDuringExecution:
            - {weight: 1, podAffinityTerm: {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {color: red}}}}
  measured: {count: 5000, with: *rather-together}
- name: PreferredPodAntiAffinity
  before: [{count: 5000, with: &rather-apart {metadata: {labels: {color: red}}, spec: {affinity: {podAntiAffinity: *rather}}}}]
  measured: {count: 5000, with: *rather-apart}
- name: TopologySpreading
  before: [{count: 5000}]
  measured:
    count: 5000
    with:
      metadata: {labels: {color: blue}}
      spec:
        topologySpreadConstraints:
        - {maxSkew: 5, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {color: blue}}}
- name: PreferredTopologySpreading
  before: [{count: 5000}]
  measured:
    count: 5000
    with:
      metadata: {labels: {color: blue}}
      spec:
        topologySpreadConstraints:
        - {maxSkew: 5, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {color: blue}}}
- name: DefaultTopologySpreading
  objects: [{path: /api/v1/namespaces/$namespace/services, count: 1, fixed: true, with: {spec: {selector: {color: blue}, ports: [{port: 80}]}}}]
  before: [{count: 5000}]
  measured: {count: 10000, with: {metadata: {labels: {color: blue}}}}
- name: NodeInclusionPolicy
  nodes: [{count: 4000}, {count: 1000, with: {spec: {taints: [{key: bench, effect: NoSchedule}]}}}]
  measured:
    count: 4000
    with:
      metadata: {labels: {color: blue}}
      spec:
        topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
          nodeTaintsPolicy: Honor
          labelSelector: {matchLabels: {color: blue}}
- name: PreemptionBasic
  nodes: [{count: 1000}]
  objects: [&urgency {path: /apis/scheduling.k8s.io/v1/priorityclasses, count: 1, fixed: true, with: {value: 10}}]
  before: [{count: 4000, with: &filling {spec: {containers: [{name: pause, image: localhost/pause, resources: {requests: {cpu: 900m}}}]}}}]
  measured:
    count: 1000
    with: {spec: {priorityClassName: bench-0, containers: [{name: pause, image: localhost/pause, resources: {requests: {cpu: "3"}}}]}}
- name: PreemptionAsync
  objects: [*urgency]
  before: [{count: 20000, with: *filling}]
  perSecond: 5
  beside:
  - with:
      metadata: {labels: {stays: beside}}
      spec: &urgent {priorityClassName: bench-0, containers: [{name: pause, image: localhost/pause, resources: {requests: {cpu: "3"}}}]}
  measured: {count: 5000}
- name: SchedulingWithMixedChurn
  objects: [*urgency, {path: /api/v1/namespaces/$namespace/services, count: 0}]
  beside:
  - {like: node, with: {metadata: {name: churn-$i}, spec: {podCIDR: null}, status: {allocatable: {pods: "0"}}}}
  - {like: deletion, path: /api/v1/nodes/churn-$last}
  - with:
      metadata: {name: churn-$i, labels: {stays: pending}}
      spec: {priorityClassName: bench-0, containers: [{name: pause, image: localhost/pause, resources: {requests: {cpu: "9"}}}]}
  - {like: deletion, path: /api/v1/namespaces/$namespace/pods/churn-$last}
  - {like: object, path: /api/v1/namespaces/$namespace/services, with: {spec: {selector: {color: none}, ports: [{port: 80}]}}}
  - {like: deletion, path: /api/v1/namespaces/$namespace/services/bench-$last}
  measured: {count: 10000}
- name: GatedPodsWithPodAffinityImpact
  before:
  - count: 10000
    with:
      metadata: {labels: {stays: gated}}
      spec: {schedulingGates: [{name: bench}], affinity: {podAffinity: *rather}}
  measured: {count: 10000, with: {metadata: {labels: {color: red}}}}
- name: DeletedPodsWithFinalizers
  before: [{count: 5000, with: {metadata: {name: held-$i, finalizers: [example.com/bench]}}}]
  perSecond: 100
  beside: [{like: deletion, path: /api/v1/namespaces/$namespace/pods/held-$i}]
  measured: {count: 5000}
  after: [{count: 5000, path: /api/v1/namespaces/$namespace/pods/held-$i}]
- name: MixedSchedulingBasePod
  before:
  - {count: 2000}
  - {count: 2000, with: *together}
  - {count: 2000, with: *apart}
  - {count: 2000, with: *rather-together}
  - {count: 2000, with: *rather-apart}
  measured: {count: 5000}
- name: RequiredAntiAffinityNSSelector
  nodes: [{count: 6000}]
  before: [&elsewhere {count: 4000, path: /api/v1/namespaces/$other/pods, with: {metadata: {labels: {color: green}}}}]
  measured:
    count: 2000
    with:
      metadata: {labels: {color: green}}
      spec:
        affinity:
          podAntiAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
            - &green-host
              topologyKey: kubernetes.io/hostname
              labelSelector: {matchLabels: {color: green}}
              namespaceSelector: &named {matchExpressions: [{key: kubernetes.io/metadata.name, operator: Exists}]}
- name: PreferredAntiAffinityNSSelector
  before: [*elsewhere]
  measured:
    count: 2000
    with:
      metadata: {labels: {color: green}}
      spec: {affinity: {podAntiAffinity: &rather-green {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, podAffinityTerm: *green-host}]}}}
- name: RequiredAffinityNSSelector
  before: [*elsewhere]
  measured:
    count: 2000
    with:
      spec:
        affinity:
          podAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
            - {topologyKey: topology.kubernetes.io/zone, labelSelector: {matchLabels: {color: green}}, namespaceSelector: *named}
- name: PreferredAffinityNSSelector
  before: [*elsewhere]
  measured: {count: 5000, with: {metadata: {labels: {color: green}}, spec: {affinity: {podAffinity: *rather-green}}}}
- name: Secrets
  before: [{count: 1000, with: &secretive {spec: {volumes: [{name: secret, secret: {secretName: bench}}]}}}]
  measured: {count: 10000, with: *secretive}
- name: InTreePVs
  objects:
  - count: 3000
    path: &volumes /api/v1/persistentvolumes
    with:
      spec:
        accessModes: [ReadOnlyMany]
        capacity: {storage: 1Gi}
        claimRef: {namespace: $namespace, name: bench-$i}
        awsElasticBlockStore: {volumeID: vol-$i}
  - count: 3000
    path: &claims /api/v1/namespaces/$namespace/persistentvolumeclaims
    with: &bound
      metadata: {annotations: {pv.kubernetes.io/bind-completed: "yes"}}
      spec: {accessModes: [ReadOnlyMany], resources: {requests: {storage: 1Gi}}, storageClassName: "", volumeName: bench-$i}
  before: [{count: 1000, with: &stored {spec: {volumes: [{name: data, persistentVolumeClaim: {claimName: bench-$i}}]}}}]
  measured: {count: 2000, with: *stored}
  after: &unprotected
  - {count: 10000, path: /api/v1/namespaces/$namespace/persistentvolumeclaims/bench-$i}
  - {count: 10000, path: /api/v1/persistentvolumes/bench-$i}
- name: CSIPVs
  objects:
  - {path: /apis/storage.k8s.io/v1/csinodes, with: {spec: {drivers: [{name: bench.example.com, nodeID: bench-$i, allocatable: {count: 39}}]}}}
  - count: 10000
    path: *volumes
    with:
      spec:
        accessModes: [ReadOnlyMany]
        capacity: {storage: 1Gi}
        claimRef: {namespace: $namespace, name: bench-$i}
        csi: {driver: bench.example.com, volumeHandle: vol-$i}
  - {count: 10000, path: *claims, with: *bound}
  before: [{count: 5000, with: *stored}]
  measured: {count: 5000, with: *stored}
  after: *unprotected
- name: ResourceClaims
  nodes: [{count: 1000}]
  objects:
  - &class
    path: /apis/resource.k8s.io/v1/deviceclasses
    count: 1
    fixed: true
    with: {spec: {selectors: [{cel: {expression: "device.driver == 'bench.example.com'"}}]}}
  - count: 1000
    path: &slices /apis/resource.k8s.io/v1/resourceslices
    with: &devices
      spec:
        driver: bench.example.com
        nodeName: bench-$i
        pool: {name: bench-$i, generation: 1, resourceSliceCount: 1}
        devices: [{name: a}, {name: b}, {name: c}, {name: d}, {name: e}, {name: f}, {name: g}, {name: h}, {name: i}, {name: j}]
  - count: 10000
    path: /apis/resource.k8s.io/v1/namespaces/$namespace/resourceclaims
    with: &one-device {spec: {devices: {requests: [{name: one, exactly: {deviceClassName: bench-0}}]}}}
  before: [{count: 5000, with: &equipped {spec: {resourceClaims: [{name: device, resourceClaimName: bench-$i}]}}}]
  measured: {count: 5000, with: *equipped}
  after: [{count: 10000, path: /apis/resource.k8s.io/v1/namespaces/$namespace/resourceclaims/bench-$i}]
- name: HostPortConflict
  measured:
    count: 5000
    with: {spec: {containers: [{name: pause, image: localhost/pause, ports: [{containerPort: 80, hostPort: 80}]}]}}
- name: ResourceSaturation
  measured: {count: 5000, with: {spec: {containers: [{name: pause, image: localhost/pause, resources: {requests: {cpu: "3"}}}]}}}

# What SchedulerChurn does in every round, of which $round is the number: the requests "beside" once, then the "measured" pods.
# The pods of the round $ended go; so does the oldest node, with what it runs.
churn:
  nodes: [{count: 100}]
  objects:
  - *urgency
  - *class
  - {count: 100, path: *slices, with: *devices}
  - {count: 1, path: /apis/resource.k8s.io/v1/namespaces/$namespace/resourceclaimtemplates, with: {spec: *one-device}}
  beside:
  - {like: deletion, path: "/api/v1/namespaces/$namespace/pods?gracePeriodSeconds=0&labelSelector=round%3D$ended"}
  - {like: deletion, path: /api/v1/nodes/bench-$round}
  - {like: deletion, path: /apis/resource.k8s.io/v1/resourceslices/bench-$round}
  - {like: node}
  - {like: object, path: *slices, with: *devices}
  measured:
  - {count: 100, with: {metadata: {labels: {round: $round}}}}
  - count: 40
    with:
      metadata: {labels: {round: $round, color: green}}
      spec:
        topologySpreadConstraints:
        - {maxSkew: 2, topologyKey: topology.kubernetes.io/zone, whenUnsatisfiable: DoNotSchedule, labelSelector: &same-round {matchLabels: {round: $round, color: green}}}
        affinity:
          podAntiAffinity:
            requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, labelSelector: *same-round}]
  - {count: 20, with: {metadata: {labels: {round: $round, color: red}}, spec: {affinity: {podAffinity: *rather}}}}
  - {count: 10, with: {metadata: {labels: {round: $round}}, spec: {resourceClaims: [{name: device, resourceClaimTemplateName: bench-0}]}}}
  - {count: 10, with: {metadata: {labels: {round: $round, stays: gated}}, spec: {schedulingGates: [{name: bench}]}}}
  - {count: 10, with: {metadata: {labels: {round: $round, stays: pending}}, spec: {nodeSelector: {color: none}}}}
  - {count: 2, with: {metadata: {labels: {round: $round}}, spec: *urgent}}

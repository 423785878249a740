# The workloads of SchedulerLoad, after those of Kubernetes' scheduler_perf, with its sizes for 5,000 nodes.
# "with" is merged into the node, pod or object below. "fixed" counts are not scaled. A pod with the label "stays" is not waited for.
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
    metadata: {generateName: pod-}
    spec:
      terminationGracePeriodSeconds: 0
      automountServiceAccountToken: false
      tolerations: [{key: node.kubernetes.io/not-ready, operator: Exists}, {key: node.kubernetes.io/unreachable, operator: Exists}]
      containers: [{name: pause, image: localhost/pause, resources: {requests: {cpu: 100m, memory: 500Mi}}}]
object:
  with: {metadata: {name: bench-$i, labels: {bench: object}}}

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
  objects: [{path: /apis/scheduling.k8s.io/v1/priorityclasses, count: 1, fixed: true, with: {value: 10}}]
  before: [{count: 4000, with: {spec: {containers: [{name: pause, image: localhost/pause, resources: {requests: {cpu: 900m}}}]}}}]
  measured:
    count: 1000
    with: {spec: {priorityClassName: bench-0, containers: [{name: pause, image: localhost/pause, resources: {requests: {cpu: "3"}}}]}}

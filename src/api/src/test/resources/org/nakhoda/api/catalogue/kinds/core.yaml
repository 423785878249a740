- kind: v1 ComponentStatus
  short: cs
  columns: Name, Status, Message, Error
  valid: {metadata: {name: scheduler}}
  faults:
    metadata.name: {metadata: {name: A_B}}
- kind: v1 ConfigMap
  short: cm
  columns: Name, Data, Age
  valid: {metadata: {name: a, namespace: team}, data: {key: value}}
  faults:
    "data[a b]": {data: {a b: value}}
    metadata.namespace: {metadata: {namespace: null}}
  frozen:
    - {before: {immutable: true}, patch: {data: {key: other}}, field: data}
- kind: v1 Endpoints
  short: ep
  columns: Name, Endpoints, Age
  valid: {metadata: {name: a, namespace: team}, subsets: [{addresses: [{ip: 10.1.2.3}], ports: [{port: 80}]}]}
  defaults: {subsets: [{addresses: [{ip: 10.1.2.3}], ports: [{port: 80, protocol: TCP}]}]}
  faults:
    "subsets[0]": {subsets: [{ports: [{port: 80}]}]}
    "subsets[0].addresses[0].ip": {subsets: [{addresses: [{ip: 10.1.2}]}]}
    "subsets[0].addresses[0].ip ": {subsets: [{addresses: [{ip: 127.0.0.1}]}]}
    "subsets[0].addresses[0].hostname": {subsets: [{addresses: [{ip: 10.1.2.3, hostname: A_B}]}]}
    "subsets[0].ports[0].appProtocol": {subsets: [{addresses: [{ip: 10.1.2.3}], ports: [{port: 80, appProtocol: "a b"}]}]}
    "subsets[0].ports[1].name": {subsets: [{addresses: [{ip: 10.1.2.3}], ports: [{name: a, port: 80}, {port: 81}]}]}
- kind: v1 Event
  short: ev
  columns: Last Seen, Type, Reason, Object, Subobject*, Source*, Message, First Seen*, Count*, Name*
  valid: {metadata: {name: a, namespace: team}, involvedObject: {kind: Pod, name: p, namespace: team}}
  faults:
    involvedObject.namespace: {involvedObject: {namespace: other}}
    metadata.name: {metadata: {name: A/B}}
- kind: events.k8s.io/v1 Event
  short: ev
  columns: Last Seen, Type, Reason, Object, Subobject*, Source*, Message, First Seen*, Count*, Name*
  valid:
    metadata: {name: a, namespace: team}
    regarding: {kind: Pod, name: p, namespace: team}
    eventTime: "2026-11-01T00:00:00.000000Z"
    reportingController: example.com/c
    reportingInstance: c-1
    action: Did
    reason: Done
    type: Normal
  faults:
    reportingController: {reportingController: null}
    reportingInstance: {reportingInstance: null}
    action: {action: null}
    reason: {reason: null}
    type: {type: Odd}
    note: {note: "${1025}"}
  frozen:
    - {patch: {reason: Other}, field: reason}
- kind: v1 LimitRange
  short: limits
  columns: Name, Created At
  valid: {metadata: {name: a, namespace: team}, spec: {limits: [{type: Container, max: {cpu: "1"}}]}}
  defaults:
    spec: {limits: [{type: Container, max: {cpu: "1"}, default: {cpu: "1"}, defaultRequest: {cpu: "1"}}]}
  faults:
    "spec.limits[0].type": {spec: {limits: [{max: {cpu: "1"}}]}}
    "spec.limits[0].min[cpu]": {spec: {limits: [{type: Pod, max: {cpu: "1"}, min: {cpu: "2"}}]}}
    "spec.limits[1].type": {spec: {limits: [{type: Pod, max: {cpu: "1"}}, {type: Pod, max: {cpu: "1"}}]}}
    "spec.limits[0].default": {spec: {limits: [{type: Pod, default: {cpu: "1"}}]}}
    "spec.limits[0].defaultRequest[cpu]": {spec: {limits: [{type: Container, default: {cpu: "1"}, defaultRequest: {cpu: "2"}}]}}
    "spec.limits[0].maxLimitRequestRatio[cpu]": {spec: {limits: [{type: Pod, maxLimitRequestRatio: {cpu: 500m}}]}}
    "spec.limits[0].limits": {spec: {limits: [{type: PersistentVolumeClaim}]}}
- kind: v1 Namespace
  short: ns
  columns: Name, Status, Age
  valid: {metadata: {name: a}}
  defaults: {metadata: {labels: {kubernetes.io/metadata.name: a}}, status: {phase: Active}, spec: {finalizers: [kubernetes]}}
  faults:
    metadata.name: {metadata: {name: a.b}}
- kind: v1 Node
  short: "no"
  columns: Name, Status, Roles, Age, Version, Internal-IP*, External-IP*, OS-Image*, Kernel-Version*, Container-Runtime*
  valid: {metadata: {name: a}}
  faults:
    "metadata.taints[0].effect": {spec: {taints: [{key: a}]}}
    "metadata.taints[0].key": {spec: {taints: [{effect: NoSchedule}]}}
    "spec.podCIDRs[0]": {spec: {podCIDR: 10.1.2.3, podCIDRs: [10.1.2.3]}}
    "metadata.taints[1]": {spec: {taints: [{key: a, effect: NoSchedule}, {key: a, value: b, effect: NoSchedule}]}}
  frozen:
    - {before: {spec: {podCIDR: 10.1.0.0/24, podCIDRs: [10.1.0.0/24]}}, patch: {spec: {podCIDR: 10.2.0.0/24, podCIDRs: [10.2.0.0/24]}}, field: spec.podCIDRs}
    - {before: {spec: {providerID: a}}, patch: {spec: {providerID: b}}, field: spec.providerID}
- kind: v1 PersistentVolume
  short: pv
  columns: Name, Capacity, Access Modes, Reclaim Policy, Status, Claim, StorageClass, VolumeAttributesClass, Reason, Age, VolumeMode*
  valid: {metadata: {name: a}, spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /x}}}
  defaults: {spec: {persistentVolumeReclaimPolicy: Retain, volumeMode: Filesystem, hostPath: {type: ""}}, status: {phase: Pending}}
  faults:
    spec.accessModes: {spec: {accessModes: null}}
    spec.capacity: {spec: {capacity: null}}
    "spec.capacity ": {spec: {capacity: {storage: 1Gi, cpu: "1"}}}
    "spec.capacity[storage]": {spec: {capacity: {storage: "0"}}}
    spec: {spec: {hostPath: null}}
    spec.nfs: {spec: {nfs: {server: s, path: /x}}}
    spec.hostPath.path: {spec: {hostPath: {path: ""}}}
    "spec.hostPath.path ": {spec: {hostPath: {path: /a/../b}}}
    spec.nodeAffinity: {spec: {hostPath: null, local: {path: /x}}}
    spec.csi.driver: {spec: {hostPath: null, csi: {volumeHandle: v}}}
    spec.csi.volumeHandle: {spec: {hostPath: null, csi: {driver: d.example.com}}}
    spec.persistentVolumeReclaimPolicy: {spec: {hostPath: {path: /}, persistentVolumeReclaimPolicy: Recycle}}
    spec.volumeMode: {spec: {volumeMode: Tape}}
    spec.storageClassName: {spec: {storageClassName: A_B}}
  frozen:
    - {patch: {spec: {volumeMode: Block}}, field: volumeMode}
    - {patch: {spec: {hostPath: {path: /y}}}, field: spec.persistentvolumesource}
  warnings:
    "spec.persistentVolumeReclaimPolicy: The Recycle reclaim policy is deprecated. Instead, the recommended approach is to use dynamic provisioning.": {spec: {persistentVolumeReclaimPolicy: Recycle}}
    "metadata.annotations[volume.beta.kubernetes.io/mount-options]: deprecated since v1.31; use \"mountOptions\" attribute instead": {metadata: {annotations: {volume.beta.kubernetes.io/mount-options: ro}}}
    "spec.cephfs: deprecated in v1.28, non-functional in v1.31+": {spec: {hostPath: null, cephfs: {monitors: [m]}}}
- kind: v1 PersistentVolumeClaim
  short: pvc
  columns: Name, Status, Volume, Capacity, Access Modes, StorageClass, VolumeAttributesClass, Age, VolumeMode*
  valid: {metadata: {name: a, namespace: team}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
  defaults: {spec: {volumeMode: Filesystem}, status: {phase: Pending}}
  faults:
    spec.accessModes: {spec: {accessModes: []}}
    "spec.accessModes ": {spec: {accessModes: [ReadWriteOnce, ReadWriteOncePod]}}
    "spec.resources[storage]": {spec: {resources: {requests: null}}}
    "spec.resources[storage] ": {spec: {resources: {requests: {storage: "0"}}}}
    spec.storageClassName: {spec: {storageClassName: A_B}}
    spec.dataSourceRef.kind: {spec: {dataSourceRef: {name: x, kind: ""}}}
    spec.dataSourceRef: {spec: {dataSourceRef: {name: x, kind: Snapshot}}}
    spec.volumeMode: {spec: {volumeMode: Tape}}
  frozen:
    - {patch: {spec: {accessModes: [ReadOnlyMany]}}, field: spec}
    - {before: {spec: {volumeName: v}, status: {phase: Bound, capacity: {storage: 1Gi}}}, patch: {spec: {resources: {requests: {storage: 1Mi}}}}, field: spec.resources.requests.storage}
    - {patch: {spec: {resources: {requests: {storage: 2Gi}}}}, field: spec}
  warnings:
    "metadata.annotations[volume.beta.kubernetes.io/storage-class]: deprecated since v1.8; use \"storageClassName\" attribute instead": {metadata: {annotations: {volume.beta.kubernetes.io/storage-class: s}}}
    "spec.resources.requests[storage]: fractional byte value \"1500m\" is invalid, must be an integer": {spec: {resources: {requests: {storage: 1500m}}}}
  free:
    - {patch: {spec: {volumeName: v}}}
    - {patch: {spec: {storageClassName: s}}}
    - {before: {spec: {volumeName: v}, status: {phase: Bound, capacity: {storage: 1Gi}}}, patch: {spec: {resources: {requests: {storage: 2Gi}}}}}
- kind: v1 Pod
  short: po
  categories: all
  columns: Name, Ready, Status, Restarts, Age, IP*, Node*, Nominated Node*, Readiness Gates*
  valid: {metadata: {name: a, namespace: team}, spec: {containers: [{name: c, image: "i:1"}]}}
  defaults:
    spec: {restartPolicy: Always, dnsPolicy: ClusterFirst, schedulerName: default-scheduler, terminationGracePeriodSeconds: 30}
    status: {phase: Pending, qosClass: BestEffort}
  faults:
    spec.containers: {spec: {containers: []}}
    "spec.containers[0].image": {spec: {containers: [{name: c}]}}
    "spec.containers[0].name": {spec: {containers: [{name: C, image: "i:1"}]}}
    spec.restartPolicy: {spec: {restartPolicy: Sometimes}}
    metadata.generateName: {metadata: {name: null, generateName: "A_"}}
    "spec.ephemeralContainers[0].ports": {spec: {ephemeralContainers: [{name: e, image: "i:1", ports: [{containerPort: 1}]}]}}
    "spec.ephemeralContainers[0].targetContainerName": {spec: {ephemeralContainers: [{name: e, image: "i:1", targetContainerName: x}]}}
    "spec.ephemeralContainers[0].volumeMounts[0].subPath": {spec: {volumes: [{name: v}], ephemeralContainers: [{name: e, image: "i:1", volumeMounts: [{name: v, mountPath: /x, subPath: file}]}]}}
    spec.ephemeralContainers: {spec: {ephemeralContainers: [{name: e, image: "i:1"}]}}
    spec.resourceClaims: {metadata: {annotations: {kubernetes.io/config.mirror: x}}, spec: {nodeName: host, resourceClaims: [{name: a, resourceClaimName: a}]}}
    spec.nodeName: {spec: {nodeName: host, schedulingGates: [{name: example.com/g}]}}
    "spec.schedulingGates[0]": {spec: {schedulingGates: [{name: "a b"}]}}
    "spec.schedulingGates[1]": {spec: {schedulingGates: [{name: g}, {name: g}]}}
    "spec.readinessGates[0].conditionType": {spec: {readinessGates: [{conditionType: "a b"}]}}
    spec.priorityClassName: {spec: {priorityClassName: A_B}}
    spec.runtimeClassName: {spec: {runtimeClassName: A_B}}
    spec.preemptionPolicy: {spec: {preemptionPolicy: Odd}}
    spec.dnsConfig: {spec: {dnsPolicy: None}}
    spec.dnsConfig.nameservers: {spec: {dnsPolicy: None, dnsConfig: {searches: [a]}}}
    "spec.dnsConfig.nameservers ": {spec: {dnsConfig: {nameservers: [1.1.1.1, 1.1.1.2, 1.1.1.3, 1.1.1.4]}}}
    "spec.dnsConfig.searches[0]": {spec: {dnsConfig: {searches: ["a b"]}}}
    "spec.dnsConfig.options[0]": {spec: {dnsConfig: {options: [{value: x}]}}}
    "spec.hostnameOverride": {spec: {hostnameOverride: A_B}}
    "spec.hostnameOverride ": {spec: {hostnameOverride: aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa.bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb}}
    "spec.hostnameOverride  ": {spec: {hostnameOverride: a, hostNetwork: true}}
    "spec.hostnameOverride   ": {spec: {hostnameOverride: a, setHostnameAsFQDN: true}}
    "spec.hostAliases[0].hostnames[0]": {spec: {hostAliases: [{ip: 10.1.2.3, hostnames: [A_B]}]}}
    spec.securityContext.runAsUser: {spec: {securityContext: {runAsUser: 4294967296}}}
    "spec.securityContext.supplementalGroups[0]": {spec: {securityContext: {supplementalGroups: [-1]}}}
    "spec.securityContext.sysctls[0].name": {spec: {securityContext: {sysctls: [{name: A, value: x}]}}}
    spec.securityContext.shareProcessNamespace: {spec: {hostPID: true, shareProcessNamespace: true}}
    spec.securityContext.fsGroupChangePolicy: {spec: {securityContext: {fsGroupChangePolicy: Odd}}}
    spec.securityContext.seccompProfile.type: {spec: {securityContext: {seccompProfile: {type: Odd}}}}
    spec.securityContext.seccompProfile.localhostProfile: {spec: {securityContext: {seccompProfile: {type: Localhost}}}}
    "spec.securityContext.seccompProfile.localhostProfile ": {spec: {securityContext: {seccompProfile: {type: Unconfined, localhostProfile: x}}}}
    spec.os.name: {spec: {os: {name: plan9}}}
    spec.securityContext.windowsOptions: {spec: {os: {name: linux}, securityContext: {windowsOptions: {}}}}
    spec.hostPID: {spec: {hostUsers: false, hostPID: true}}
    "spec.containers[0].securityContext": {spec: {containers: [{name: c, image: "i:1", securityContext: {privileged: true, allowPrivilegeEscalation: false}}]}}
    "spec.containers[0].securityContext.procMount": {spec: {containers: [{name: c, image: "i:1", securityContext: {procMount: Odd}}]}}
    "spec.containers[0].ports[1].hostPort": {spec: {containers: [{name: c, image: "i:1", ports: [{containerPort: 1, hostPort: 5}, {containerPort: 2, hostPort: 5}]}]}}
    "spec.containers[0].env[0].valueFrom.fieldRef.fieldPath": {spec: {containers: [{name: c, image: "i:1", env: [{name: A, valueFrom: {fieldRef: {fieldPath: spec.hostname}}}]}]}}
    "spec.containers[0].env[0].valueFrom.resourceFieldRef.resource": {spec: {containers: [{name: c, image: "i:1", env: [{name: A, valueFrom: {resourceFieldRef: {resource: cpu}}}]}]}}
    "spec.containers[0].env[0].valueFrom.configMapKeyRef.key": {spec: {containers: [{name: c, image: "i:1", env: [{name: A, valueFrom: {configMapKeyRef: {name: m, key: "a b"}}}]}]}}
    "spec.containers[0].envFrom[0].prefix": {spec: {containers: [{name: c, image: "i:1", envFrom: [{prefix: "a=", configMapRef: {name: m}}]}]}}
    "spec.containers[0].volumeMounts[0].mountPropagation": {spec: {volumes: [{name: v}], containers: [{name: c, image: "i:1", volumeMounts: [{name: v, mountPath: /x, mountPropagation: Bidirectional}]}]}}
    "spec.containers[0].volumeMounts[0].recursiveReadOnly": {spec: {volumes: [{name: v}], containers: [{name: c, image: "i:1", volumeMounts: [{name: v, mountPath: /x, recursiveReadOnly: Enabled}]}]}}
    "spec.containers[0].volumeDevices[0].name": {spec: {volumes: [{name: v}], containers: [{name: c, image: "i:1", volumeDevices: [{name: v, devicePath: /dev/x}]}]}}
    "spec.containers[0].resizePolicy[0].restartPolicy": {spec: {containers: [{name: c, image: "i:1", resizePolicy: [{resourceName: cpu, restartPolicy: Odd}]}]}}
    "spec.resources.requests[cpu]": {spec: {resources: {requests: {cpu: 100m}}, containers: [{name: c, image: "i:1", resources: {requests: {cpu: 200m}}}]}}
    "spec.volumes[0].secret": {spec: {volumes: [{name: v, emptyDir: {}, secret: {secretName: s}}]}}
    "spec.volumes[0].hostPath.type": {spec: {volumes: [{name: v, hostPath: {path: /x, type: Odd}}]}}
    "spec.volumes[0].nfs.path": {spec: {volumes: [{name: v, nfs: {server: s, path: x}}]}}
    "spec.volumes[0].configMap.defaultMode": {spec: {volumes: [{name: v, configMap: {name: m, defaultMode: 512}}]}}
    "spec.volumes[0].downwardAPI": {spec: {volumes: [{name: v, downwardAPI: {items: [{path: x}]}}]}}
    "spec.volumes[0].downwardAPI.fieldRef.fieldPath": {spec: {volumes: [{name: v, downwardAPI: {items: [{path: x, fieldRef: {fieldPath: status.podIP}}]}}]}}
    "spec.volumes[0].projected": {spec: {volumes: [{name: v, projected: {sources: [{serviceAccountToken: {path: x}}, {configMap: {name: m, items: [{key: k, path: x}]}}]}}]}}
    "spec.volumes[0].ephemeral.volumeClaimTemplate.spec.accessModes": {spec: {volumes: [{name: v, ephemeral: {volumeClaimTemplate: {spec: {resources: {requests: {storage: 1Gi}}}}}}]}}
    "spec.tolerations[0].operator": {spec: {tolerations: [{key: a, value: "a b"}]}}
    "spec.topologySpreadConstraints[1].{topologyKey, whenUnsatisfiable}": {spec: {topologySpreadConstraints: [{maxSkew: 1, topologyKey: z, whenUnsatisfiable: DoNotSchedule}, {maxSkew: 2, topologyKey: z, whenUnsatisfiable: DoNotSchedule}]}}
    "spec.topologySpreadConstraints[0].minDomains": {spec: {topologySpreadConstraints: [{maxSkew: 1, topologyKey: z, whenUnsatisfiable: ScheduleAnyway, minDomains: 2}]}}
    "spec.topologySpreadConstraints[0].matchLabelKeys": {spec: {topologySpreadConstraints: [{maxSkew: 1, topologyKey: z, whenUnsatisfiable: ScheduleAnyway, matchLabelKeys: [a]}]}}
  warnings:
    "spec.nodeSelector[beta.kubernetes.io/os]: deprecated since v1.14; use \"kubernetes.io/os\" instead": {spec: {nodeSelector: {beta.kubernetes.io/os: linux}}}
    "spec.affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[0].matchExpressions[0].key: beta.kubernetes.io/arch is deprecated since v1.14; use \"kubernetes.io/arch\" instead": {spec: {affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: beta.kubernetes.io/arch, operator: Exists}]}]}}}}}
    "metadata.name: this is used in the Pod's hostname, which can result in surprising behavior; a DNS label is recommended: [must be a lowercase RFC 1123 label: lower case letters, digits or '-', starting and ending with a letter or digit (e.g. 'my-name' or '123-abc')]": {metadata: {name: a.b}}
    "spec.containers[0].env[1]: hides previous definition of \"A\", which may be dropped when using apply": {spec: {containers: [{name: c, image: "i:1", env: [{name: A, value: x}, {name: A, value: y}]}]}}
    "spec.containers[0].ports[1]: duplicate port definition with spec.containers[0].ports[0]": {spec: {containers: [{name: c, image: "i:1", ports: [{containerPort: 80}, {containerPort: 80, name: b}]}]}}
    "spec.containers[0].ports[1]: overlapping port definition with spec.containers[0].ports[0]": {spec: {containers: [{name: c, image: "i:1", ports: [{containerPort: 80, hostPort: 80}, {containerPort: 80}]}]}}
    "spec.containers[0].resources.limits[memory]: fractional byte value \"100m\" is invalid, must be an integer": {spec: {containers: [{name: c, image: "i:1", resources: {limits: {memory: 100m}}}]}}
    "spec.imagePullSecrets[1].name: duplicate name \"s\"": {spec: {imagePullSecrets: [{name: s}, {name: s}]}}
    "spec.hostAliases[1].ip: duplicate ip \"10.1.2.3\"": {spec: {hostAliases: [{ip: 10.1.2.3}, {ip: 10.1.2.3}]}}
    "spec.topologySpreadConstraints[0].labelSelector: a null labelSelector results in matching no pod": {spec: {topologySpreadConstraints: [{maxSkew: 1, topologyKey: z, whenUnsatisfiable: ScheduleAnyway}]}}
    "spec.volumes[0].rbd: deprecated in v1.28, non-functional in v1.31+": {spec: {volumes: [{name: v, rbd: {monitors: [m], image: i}}]}}
    "metadata.annotations[seccomp.security.alpha.kubernetes.io/pod]: non-functional in v1.27+; use the \"seccompProfile\" field instead": {metadata: {annotations: {seccomp.security.alpha.kubernetes.io/pod: unconfined}}}
  free:
    - {patch: {spec: {containers: [{name: c, image: "i:2"}]}}}
    - {patch: {spec: {hostNetwork: null, tolerations: [{key: a, operator: Exists}]}}}
    - {before: {spec: {terminationGracePeriodSeconds: -5}}, patch: {spec: {terminationGracePeriodSeconds: 1}}}
    - {before: {spec: {schedulingGates: [{name: g}]}}, patch: {spec: {schedulingGates: null}}}
    - {before: {spec: {schedulingGates: [{name: g}], nodeSelector: {a: b}}}, patch: {spec: {nodeSelector: {c: d}}}}
    - {before: {spec: {schedulingGates: [{name: g}]}}, patch: {spec: {affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: a, operator: Exists}]}]}}}}}}
  frozen:
    - {patch: {spec: {dnsPolicy: Default}}, field: spec}
    - {patch: {spec: {containers: [{name: c, image: "i:1"}, {name: d, image: "i:1"}]}}, field: spec.containers}
    - {patch: {spec: {nodeSelector: {a: b}}}, field: spec}
    - {before: {spec: {schedulingGates: [{name: g}], nodeSelector: {a: b}}}, patch: {spec: {nodeSelector: {a: x}}}, field: spec.nodeSelector}
    - {before: {spec: {schedulingGates: [{name: g}]}}, patch: {spec: {schedulingGates: [{name: h}]}}, field: "spec.schedulingGates[0].name"}
    - {before: {spec: {activeDeadlineSeconds: 5}}, patch: {spec: {activeDeadlineSeconds: 6}}, field: spec.activeDeadlineSeconds}
    - {patch: {metadata: {annotations: {kubernetes.io/config.mirror: x}}}, field: "metadata.annotations[kubernetes.io/config.mirror]"}
- kind: v1 PodTemplate
  columns: Name, Containers, Images, Pod Labels
  valid: {metadata: {name: a, namespace: team}, template: {spec: {containers: [{name: c, image: "i:1"}]}}}
  defaults: {template: {spec: {restartPolicy: Always}}}
  faults:
    template.spec.containers: {template: {spec: {containers: []}}}
- kind: v1 ReplicationController
  short: rc
  categories: all
  columns: Name, Desired, Current, Ready, Age, Containers*, Images*, Selector*
  valid:
    metadata: {name: a, namespace: team}
    spec: {template: {metadata: {labels: {app: a}}, spec: {containers: [{name: c, image: "i:1"}]}}}
  defaults: {metadata: {generation: 1, labels: {app: a}}, spec: {replicas: 1, selector: {app: a}}}
  faults:
    spec.replicas: {spec: {replicas: -1}}
    spec.minReadySeconds: {spec: {minReadySeconds: -1}}
    spec.template.metadata.labels: {spec: {selector: {app: b}}}
    spec.template.spec.restartPolicy: {spec: {template: {spec: {restartPolicy: Never}}}}
    spec.template: {spec: {selector: {app: a}, template: null}}
- kind: v1 ResourceQuota
  short: quota
  columns: Name, Request, Limit, Age
  valid: {metadata: {name: a, namespace: team}, spec: {hard: {pods: "1000"}}}
  faults:
    "spec.hard[pods]": {spec: {hard: {pods: "-1"}}}
    "spec.hard[pods] ": {spec: {hard: {pods: 500m}}}
    "spec.hard[odd]": {spec: {hard: {odd: "1"}}}
    spec.scopes: {spec: {scopes: [Odd]}}
    "spec.scopes ": {spec: {scopes: [Terminating, NotTerminating]}}
    "spec.scopeSelector.matchExpressions.operator": {spec: {scopeSelector: {matchExpressions: [{scopeName: Terminating, operator: In, values: [a]}]}}}
    "spec.scopeSelector.matchExpressions.values": {spec: {scopeSelector: {matchExpressions: [{scopeName: PriorityClass, operator: In}]}}}
  frozen:
    - {patch: {spec: {scopes: [Terminating]}}, field: spec.scopes}
- kind: v1 Secret
  columns: Name, Type, Data, Age
  valid: {metadata: {name: a, namespace: team}, stringData: {key: value}}
  defaults: {type: Opaque, data: {key: dmFsdWU=}}
  faults:
    "data[a b]": {data: {a b: dmFsdWU=}}
    "data[tls.key]": {type: kubernetes.io/tls, data: {tls.crt: YQ==}}
    "data[.dockerconfigjson]": {type: kubernetes.io/dockerconfigjson, data: {.dockerconfigjson: YQ==}}
    "data[password]": {type: kubernetes.io/basic-auth}
    "metadata.annotations[kubernetes.io/service-account.name]": {type: kubernetes.io/service-account-token}
  frozen:
    - {patch: {type: other}, field: type}
- kind: v1 ServiceAccount
  short: sa
  columns: Name, Secrets, Age
  valid: {metadata: {name: a, namespace: team}}
  faults:
    metadata.name: {metadata: {name: A_B}}
  warnings:
    "metadata.annotations[kubernetes.io/enforce-mountable-secrets]: deprecated in v1.32+; prefer separate namespaces to isolate access to mounted secrets": {metadata: {annotations: {kubernetes.io/enforce-mountable-secrets: "true"}}}
- kind: v1 Service
  short: svc
  categories: all
  columns: Name, Type, Cluster-IP, External-IP, Port(s), Age, Selector*
  valid: {metadata: {name: a, namespace: team}, spec: {ports: [{port: 80}]}}
  defaults:
    spec: {type: ClusterIP, sessionAffinity: None, internalTrafficPolicy: Cluster, ports: [{port: 80, protocol: TCP, targetPort: 80}]}
  faults:
    metadata.name: {metadata: {name: a.b}}
    spec.ports: {spec: {ports: []}}
    "spec.ports[0].port": {spec: {ports: [{port: 0}]}}
    "spec.ports[0].name": {spec: {ports: [{port: 80}, {port: 81, name: b}]}}
    spec.type: {spec: {type: Odd}}
    spec.externalName: {spec: {type: ExternalName, ports: null}}
    spec.clusterIPs: {spec: {type: ExternalName, externalName: example.com, ports: null, clusterIP: 10.0.0.1}}
    "spec.clusterIPs[0]": {spec: {clusterIP: x}}
    "spec.externalIPs[0]": {spec: {externalIPs: [127.0.0.1]}}
    spec.externalTrafficPolicy: {spec: {externalTrafficPolicy: Local}}
    spec.healthCheckNodePort: {spec: {healthCheckNodePort: 30000}}
    spec.loadBalancerClass: {spec: {loadBalancerClass: example.com/lb}}
    spec.allocateLoadBalancerNodePorts: {spec: {allocateLoadBalancerNodePorts: true}}
    "spec.loadBalancerSourceRanges[0]": {spec: {type: LoadBalancer, loadBalancerSourceRanges: [x]}}
    "spec.ipFamilies[0]": {spec: {ipFamilies: [IPv5]}}
    "spec.ipFamilies[1]": {spec: {ipFamilyPolicy: RequireDualStack, ipFamilies: [IPv4, IPv4]}}
    spec.ipFamilyPolicy: {spec: {ipFamilyPolicy: Odd}}
    "spec.ports[0].appProtocol": {spec: {ports: [{port: 80, appProtocol: "a b"}]}}
    spec.trafficDistribution: {spec: {trafficDistribution: Odd}}
    spec.sessionAffinityConfig.clientIP.timeoutSeconds: {spec: {sessionAffinity: ClientIP, sessionAffinityConfig: {clientIP: {timeoutSeconds: 0}}}}
  frozen:
    - {before: {spec: {clusterIP: 10.0.0.1, clusterIPs: [10.0.0.1]}}, patch: {spec: {clusterIP: 10.0.0.2, clusterIPs: [10.0.0.2]}}, field: "spec.clusterIPs[0]"}
    - {before: {spec: {type: LoadBalancer, loadBalancerClass: a.example/x}}, patch: {spec: {loadBalancerClass: b.example/x}}, field: spec.loadBalancerClass}
  warnings:
    "spec.externalName is ignored when spec.type is not \"ExternalName\"": {spec: {externalName: example.com}}
    "spec.externalIPs is deprecated and may no longer be implemented in some clusters": {spec: {externalIPs: [10.1.2.3]}}
    "spec.trafficDistribution: \"PreferClose\" is deprecated; use \"PreferSameZone\"": {spec: {trafficDistribution: PreferClose}}
    "spec.SessionAffinity is ignored for headless services": {spec: {clusterIP: None, sessionAffinity: ClientIP}}
    "spec.externalIPs[0]: IPv6 address \"2001:DB8::1\" should be in RFC 5952 canonical format (\"2001:db8::1\")": {spec: {externalIPs: ["2001:DB8::1"]}}
  free:
    - {before: {spec: {type: NodePort}}, patch: {spec: {type: ClusterIP}}}

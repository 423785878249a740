- kind: apps/v1 ControllerRevision
  columns: Name, Controller, Revision, Age
  valid: {metadata: {name: a, namespace: team}, revision: 1, data: {}}
  faults:
    revision: {revision: -1}
  frozen:
    - {patch: {data: {a: b}}, field: data}
- kind: apps/v1 DaemonSet
  short: ds
  categories: all
  columns: Name, Desired, Current, Ready, Up-to-date, Available, Node Selector, Age, Containers*, Images*, Selector*
  valid: &workload
    metadata: {name: a, namespace: team}
    spec:
      selector: {matchLabels: {app: a}}
      template: {metadata: {labels: {app: a}}, spec: {containers: [{name: c, image: "i:1"}]}}
  defaults: {metadata: {generation: 1}, spec: {revisionHistoryLimit: 10, updateStrategy: {type: RollingUpdate, rollingUpdate: {maxUnavailable: 1, maxSurge: 0}}}}
  faults:
    "spec.template.metadata.labels ": {spec: {selector: null}}
    spec.template.metadata.labels: {spec: {selector: {matchLabels: {app: b}}}}
    spec.updateStrategy.rollingUpdate.maxUnavailable: {spec: {updateStrategy: {rollingUpdate: {maxUnavailable: 0}}}}
    spec.template.spec.restartPolicy: {spec: {template: {spec: {restartPolicy: Never}}}}
    spec.minReadySeconds: {spec: {minReadySeconds: -1}}
    spec.template.spec.activeDeadlineSeconds: {spec: {template: {spec: {activeDeadlineSeconds: 5}}}}
  frozen:
    - {patch: {spec: {selector: {matchExpressions: [{key: app, operator: Exists}]}}}, field: spec.selector}
- kind: apps/v1 Deployment
  short: deploy
  categories: all
  columns: Name, Ready, Up-to-date, Available, Age, Containers*, Images*, Selector*
  valid: {metadata: {name: a, namespace: team}, spec: {selector: {matchLabels: {app: a}}, template: {metadata: {labels: {app: a}}, spec: {containers: [{name: c, image: "i:1"}]}}}}
  defaults: {metadata: {generation: 1}, spec: {replicas: 1, revisionHistoryLimit: 10, progressDeadlineSeconds: 600, strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 25%, maxUnavailable: 25%}}}}
  faults:
    spec.selector: {spec: {selector: null}}
    spec.replicas: {spec: {replicas: -1}}
    spec.strategy.rollingUpdate: {spec: {strategy: {type: Recreate, rollingUpdate: {maxSurge: 1}}}}
    spec.strategy.rollingUpdate.maxUnavailable: {spec: {strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 0}}}}
    "spec.strategy.rollingUpdate.maxUnavailable ": {spec: {strategy: {rollingUpdate: {maxUnavailable: 101%}}}}
    spec.progressDeadlineSeconds: {spec: {progressDeadlineSeconds: 5, minReadySeconds: 5}}
  frozen:
    - {patch: {spec: {selector: {matchExpressions: [{key: app, operator: Exists}]}}}, field: spec.selector}
  warnings:
    "metadata.name: this is used in Pod names and hostnames, which can result in surprising behavior; a DNS label is recommended: [must be a lowercase RFC 1123 label: lower case letters, digits or '-', starting and ending with a letter or digit (e.g. 'my-name' or '123-abc')]": {metadata: {name: a.b}}
    "spec.template.metadata.annotations[container.apparmor.security.beta.kubernetes.io/c]: deprecated since v1.30; use the \"appArmorProfile\" field instead": {spec: {template: {metadata: {annotations: {container.apparmor.security.beta.kubernetes.io/c: unconfined}}}}}
    "spec.template.spec.volumes[0].gitRepo: deprecated in v1.11": {spec: {template: {spec: {volumes: [{name: v, gitRepo: {repository: r}}]}}}}
- kind: apps/v1 ReplicaSet
  short: rs
  categories: all
  columns: Name, Desired, Current, Ready, Age, Containers*, Images*, Selector*
  valid: {metadata: {name: a, namespace: team}, spec: {selector: {matchLabels: {app: a}}, template: {metadata: {labels: {app: a}}, spec: {containers: [{name: c, image: "i:1"}]}}}}
  defaults: {metadata: {generation: 1}, spec: {replicas: 1}}
  faults:
    spec.replicas: {spec: {replicas: -1}}
    spec.template.spec.containers: {spec: {template: null}}
  frozen:
    - {patch: {spec: {selector: {matchExpressions: [{key: app, operator: Exists}]}}}, field: spec.selector}
- kind: apps/v1 StatefulSet
  short: sts
  categories: all
  columns: Name, Ready, Age, Containers*, Images*
  valid: {metadata: {name: a, namespace: team}, spec: {serviceName: a, selector: {matchLabels: {app: a}}, template: {metadata: {labels: {app: a}}, spec: {containers: [{name: c, image: "i:1"}]}}}}
  defaults:
    metadata: {generation: 1}
    spec: {replicas: 1, podManagementPolicy: OrderedReady, revisionHistoryLimit: 10, updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 0}}, persistentVolumeClaimRetentionPolicy: {whenDeleted: Retain, whenScaled: Retain}}
  faults:
    spec.podManagementPolicy: {spec: {podManagementPolicy: Odd}}
    spec.updateStrategy.rollingUpdate.partition: {spec: {updateStrategy: {rollingUpdate: {partition: -1}}}}
    spec.updateStrategy.rollingUpdate: {spec: {updateStrategy: {type: OnDelete, rollingUpdate: {partition: 1}}}}
    spec.persistentVolumeClaimRetentionPolicy.whenDeleted: {spec: {persistentVolumeClaimRetentionPolicy: {whenDeleted: Odd}}}
    spec.ordinals.start: {spec: {ordinals: {start: -1}}}
    spec.serviceName: {spec: {serviceName: A_B}}
    metadata.name: {metadata: {name: a.b}}
    spec.updateStrategy.rollingUpdate.maxUnavailable: {spec: {updateStrategy: {rollingUpdate: {maxUnavailable: 0}}}}
  frozen:
    - {patch: {spec: {podManagementPolicy: Parallel}}, field: spec.podManagementPolicy}
    - {patch: {spec: {selector: {matchExpressions: [{key: app, operator: Exists}]}}}, field: spec.selector}
    - {patch: {spec: {volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce]}}]}}, field: spec.volumeClaimTemplates}
    - {patch: {spec: {serviceName: b}}, field: spec.serviceName}
  warnings:
    "spec.revisionHistoryLimit: a negative value retains all historical revisions; a value >= 0 is recommended": {spec: {revisionHistoryLimit: -1}}
- kind: batch/v1 CronJob
  short: cj
  categories: all
  columns: Name, Schedule, Timezone, Suspend, Active, Last Schedule, Age, Containers*, Images*, Selector*
  valid:
    metadata: {name: a, namespace: team}
    spec: {schedule: "*/5 0-6 * JAN,3 mon-fri/2", jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: "i:1"}]}}}}}
  defaults: {metadata: {generation: 1}, spec: {concurrencyPolicy: Allow, suspend: false, successfulJobsHistoryLimit: 3, failedJobsHistoryLimit: 1}}
  faults:
    spec.schedule: {spec: {schedule: null}}
    "spec.schedule ": {spec: {schedule: "* * * *"}}
    "spec.schedule  ": {spec: {schedule: "60 * * * *"}}
    "spec.schedule   ": {spec: {schedule: "@often"}}
    "spec.schedule    ": {spec: {schedule: "5-1 * * * *"}}
    "spec.schedule     ": {spec: {schedule: "TZ=UTC 1 * * * *"}}
    spec.timeZone: {spec: {timeZone: Moon/Crater}}
    spec.concurrencyPolicy: {spec: {concurrencyPolicy: Odd}}
    spec.startingDeadlineSeconds: {spec: {startingDeadlineSeconds: -1}}
    spec.successfulJobsHistoryLimit: {spec: {successfulJobsHistoryLimit: -1}}
    spec.jobTemplate.spec.template.spec.restartPolicy: {spec: {jobTemplate: {spec: {template: {spec: {restartPolicy: Always}}}}}}
    spec.jobTemplate.spec.manualSelector: {spec: {jobTemplate: {spec: {manualSelector: true}}}}
    metadata.name: {metadata: {name: "${53}"}}
- kind: batch/v1 Job
  categories: all
  columns: Name, Status, Completions, Duration, Age, Containers*, Images*, Selector*
  valid:
    metadata: {name: a, namespace: team, uid: 7c4a}
    spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: "i:1"}]}}}
  defaults:
    metadata: {generation: 1}
    spec: {completions: 1, parallelism: 1, backoffLimit: 6, completionMode: NonIndexed, suspend: false, podReplacementPolicy: TerminatingOrFailed, selector: {matchLabels: {batch.kubernetes.io/controller-uid: 7c4a}}}
  faults:
    spec.parallelism: {spec: {parallelism: -1}}
    "spec.parallelism ": {spec: {completionMode: Indexed, completions: 5, parallelism: 100001}}
    spec.selector: {spec: {selector: {matchLabels: {a: b}}}}
    spec.completions: {spec: {completionMode: Indexed, parallelism: 2}}
    spec.template.spec.restartPolicy: {spec: {template: {spec: {restartPolicy: Always}}}}
    spec.activeDeadlineSeconds: {spec: {activeDeadlineSeconds: -1}}
    spec.backoffLimitPerIndex: {spec: {backoffLimitPerIndex: 1}}
    "spec.backoffLimitPerIndex ": {spec: {completionMode: Indexed, completions: 5, maxFailedIndexes: 1}}
    spec.successPolicy: {spec: {successPolicy: {rules: [{succeededCount: 1}]}}}
    spec.successPolicy.rules: {spec: {completionMode: Indexed, completions: 5, successPolicy: {rules: []}}}
    "spec.podFailurePolicy.rules[0]": {spec: {podFailurePolicy: {rules: [{action: Ignore}]}}}
    "spec.podFailurePolicy.rules[0].action": {spec: {podFailurePolicy: {rules: [{action: Odd, onExitCodes: {operator: In, values: [1]}}]}}}
    "spec.podFailurePolicy.rules[0].onExitCodes.values": {spec: {podFailurePolicy: {rules: [{action: Ignore, onExitCodes: {operator: In, values: []}}]}}}
    "spec.podFailurePolicy.rules[0].onExitCodes.values[0]": {spec: {podFailurePolicy: {rules: [{action: Ignore, onExitCodes: {operator: In, values: [0]}}]}}}
    "spec.template.spec.restartPolicy ": {spec: {podFailurePolicy: {rules: []}, template: {spec: {restartPolicy: OnFailure}}}}
    spec.podReplacementPolicy: {spec: {podReplacementPolicy: TerminatingOrFailed, podFailurePolicy: {rules: []}}}
    spec.managedBy: {spec: {managedBy: odd}}
  frozen:
    - {patch: {spec: {completions: 3}}, field: spec.completions}
    - {patch: {spec: {template: {spec: {dnsPolicy: Default}}}}, field: spec.template}
    - {patch: {spec: {managedBy: example.com/x}}, field: spec.managedBy}
    - {patch: {spec: {selector: {matchLabels: {x: y}}}}, field: spec.selector}
    - {before: {spec: {completionMode: Indexed, completions: 3}}, patch: {spec: {completions: 4}}, field: spec.completions}
    - {before: {spec: {suspend: true}}, patch: {spec: {template: {spec: {dnsPolicy: Default}}}}, field: spec.template}
  free:
    - {before: {spec: {suspend: true}}, patch: {spec: {template: {spec: {nodeSelector: {a: b}}}}}}
    - {before: {spec: {suspend: true}}, patch: {spec: {template: {metadata: {labels: {a: b}}}}}}
    - {before: {spec: {suspend: true}}, patch: {spec: {template: {spec: {containers: [{name: c, image: "i:1", resources: {requests: {cpu: "1"}}}]}}}}}
    - {before: {spec: {completionMode: Indexed, completions: 3}}, patch: {spec: {completions: 4, parallelism: 4}}}
- kind: autoscaling/v2 HorizontalPodAutoscaler
  short: hpa
  categories: all
  columns: Name, Reference, Targets, MinPods, MaxPods, Replicas, Age
  valid: {metadata: {name: a, namespace: team}, spec: {maxReplicas: 3, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: a}, behavior: {scaleUp: {stabilizationWindowSeconds: 5}}}}
  defaults:
    spec:
      minReplicas: 1
      metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 80}}}]
      behavior:
        scaleUp: {stabilizationWindowSeconds: 5, selectPolicy: Max, policies: [{type: Pods, value: 4, periodSeconds: 15}, {type: Percent, value: 100, periodSeconds: 15}]}
        scaleDown: {selectPolicy: Max, policies: [{type: Percent, value: 100, periodSeconds: 15}]}
  faults:
    spec.maxReplicas: {spec: {maxReplicas: 0}}
    "spec.maxReplicas ": {spec: {minReplicas: 5}}
    spec.minReplicas: {spec: {minReplicas: -1}}
    spec.metrics: {spec: {minReplicas: 0}}
    spec.scaleTargetRef.kind: {spec: {scaleTargetRef: {kind: null}}}
    spec.scaleTargetRef.name: {spec: {scaleTargetRef: {name: null}}}
    "spec.metrics[0].type": {spec: {metrics: [{type: Odd}]}}
    "spec.metrics[0].resource": {spec: {metrics: [{type: Resource}]}}
    "spec.metrics[0].pods": {spec: {metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 1}}, pods: {}}]}}
    "spec.metrics[0].resource.target.averageUtilization": {spec: {metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization}}}]}}
    "spec.metrics[0].external.target.averageValue": {spec: {metrics: [{type: External, external: {metric: {name: m}, target: {type: Value}}}]}}
    "spec.metrics[0].pods.metric.name": {spec: {metrics: [{type: Pods, pods: {target: {type: AverageValue, averageValue: "1"}}}]}}
    spec.behavior.scaleUp.stabilizationWindowSeconds: {spec: {behavior: {scaleUp: {stabilizationWindowSeconds: 3601}}}}
    "spec.behavior.scaleDown.policies[0].periodSeconds": {spec: {behavior: {scaleDown: {policies: [{type: Pods, value: 1, periodSeconds: 1801}]}}}}
    spec.behavior.scaleUp.selectPolicy: {spec: {behavior: {scaleUp: {selectPolicy: Odd}}}}
- kind: autoscaling/v1 HorizontalPodAutoscaler
  short: hpa
  categories: all
  columns: Name, Reference, Targets, MinPods, MaxPods, Replicas, Age
  valid: {metadata: {name: a, namespace: team}, spec: {maxReplicas: 3, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: a}}}
  defaults: {spec: {minReplicas: 1, targetCPUUtilizationPercentage: 80}}
  faults:
    spec.maxReplicas: {spec: {maxReplicas: 0}}
    "spec.metrics[0].resource.target.averageUtilization": {spec: {targetCPUUtilizationPercentage: 0}}
- kind: policy/v1 PodDisruptionBudget
  short: pdb
  columns: Name, Min Available, Max Unavailable, Allowed Disruptions, Age
  valid: {metadata: {name: a, namespace: team}, spec: {minAvailable: 1, selector: {matchLabels: {app: a}}}}
  defaults: {metadata: {generation: 1}}
  faults:
    spec: {spec: {maxUnavailable: 1}}
    spec.minAvailable: {spec: {minAvailable: -1}}
    "spec.minAvailable ": {spec: {minAvailable: 101%}}
    spec.unhealthyPodEvictionPolicy: {spec: {unhealthyPodEvictionPolicy: Odd}}
- kind: scheduling.k8s.io/v1 PriorityClass
  short: pc
  columns: Name, Value, Global-Default, Age, PreemptionPolicy
  valid: {metadata: {name: a}, value: 5}
  defaults: {preemptionPolicy: PreemptLowerPriority, metadata: {generation: 1}}
  faults:
    value: {value: 1000000001}
    preemptionPolicy: {preemptionPolicy: Odd}
    metadata.name: {metadata: {name: system-x}}
  frozen:
    - {patch: {value: 6}, field: value}
    - {patch: {preemptionPolicy: Never}, field: preemptionPolicy}

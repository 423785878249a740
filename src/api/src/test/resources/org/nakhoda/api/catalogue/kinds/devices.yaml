- kind: resource.k8s.io/v1 DeviceClass
  columns: Name, Age
  valid: {metadata: {name: a}, spec: {selectors: [{cel: {expression: "true"}}]}}
  defaults: {metadata: {generation: 1}}
  faults:
    "spec.selectors[0].cel": {spec: {selectors: [{}]}}
    "spec.config[0].opaque.driver": {spec: {config: [{opaque: {parameters: {}}}]}}
    "spec.config[0].opaque.parameters": {spec: {config: [{opaque: {driver: d.example.com, parameters: text}}]}}
    spec.extendedResourceName: {spec: {extendedResourceName: gpu}}
    "spec.extendedResourceName ": {spec: {extendedResourceName: kubernetes.io/gpu}}
- kind: resource.k8s.io/v1 ResourceClaim
  columns: Name, State, Age
  valid: {metadata: {name: a, namespace: team}, spec: {devices: {requests: [{name: r, exactly: {deviceClassName: c}}]}}}
  defaults: {spec: {devices: {requests: [{name: r, exactly: {deviceClassName: c, allocationMode: ExactCount, count: 1}}]}}}
  faults:
    "spec.devices.requests[0].name": {spec: {devices: {requests: [{name: A_B, exactly: {deviceClassName: c}}]}}}
    "spec.devices.requests[0]": {spec: {devices: {requests: [{name: r}]}}}
    "spec.devices.requests[0].exactly.deviceClassName": {spec: {devices: {requests: [{name: r, exactly: {}}]}}}
    "spec.devices.requests[0].exactly.count": {spec: {devices: {requests: [{name: r, exactly: {deviceClassName: c, allocationMode: All, count: 2}}]}}}
    "spec.devices.constraints[0].requests[0]": {spec: {devices: {constraints: [{requests: [x], matchAttribute: example.com/a}]}}}
    "spec.devices.constraints[0]": {spec: {devices: {constraints: [{requests: [r]}]}}}
    "spec.devices.constraints[0].matchAttribute": {spec: {devices: {constraints: [{requests: [r], matchAttribute: model}]}}}
    "spec.devices.requests[1]": {spec: {devices: {requests: [{name: r, exactly: {deviceClassName: c}}, {name: r, exactly: {deviceClassName: c}}]}}}
    "spec.devices.requests[0].exactly.tolerations[0].effect": {spec: {devices: {requests: [{name: r, exactly: {deviceClassName: c, tolerations: [{key: k, operator: Exists, effect: Sometimes}]}}]}}}
    "spec.devices.config[0].requests[0]": {spec: {devices: {config: [{requests: [r/other], opaque: {driver: d.example.com, parameters: {}}}]}}}
  frozen:
    - {patch: {spec: {devices: {requests: [{name: s, exactly: {deviceClassName: c}}]}}}, field: spec}
- kind: resource.k8s.io/v1 ResourceClaimTemplate
  columns: Name, Age
  valid: {metadata: {name: a, namespace: team}, spec: {spec: {devices: {requests: [{name: r, exactly: {deviceClassName: c}}]}}}}
  defaults: {spec: {spec: {devices: {requests: [{name: r, exactly: {deviceClassName: c, allocationMode: ExactCount, count: 1}}]}}}}
  faults:
    "spec.spec.devices.requests[0]": {spec: {spec: {devices: {requests: [{name: r}]}}}}
  frozen:
    - {patch: {spec: {spec: {devices: {requests: []}}}}, field: spec}
- kind: resource.k8s.io/v1 ResourceSlice
  columns: Name, Node, Driver, Pool, Age
  valid: {metadata: {name: a}, spec: {driver: d.example.com, nodeName: host, pool: {name: host, generation: 1, resourceSliceCount: 1}, devices: [{name: g0, attributes: {model: {string: x}}}]}}
  defaults: {metadata: {generation: 1}}
  faults:
    spec.driver: {spec: {driver: null}}
    spec.pool.name: {spec: {pool: {name: null}}}
    spec.pool.resourceSliceCount: {spec: {pool: {resourceSliceCount: 0}}}
    spec: {spec: {nodeName: null}}
    "spec ": {spec: {allNodes: true}}
    "spec.devices[0].name": {spec: {devices: [{name: A}]}}
    "spec.devices[0].attributes[model]": {spec: {devices: [{name: a, attributes: {model: {}}}]}}
    "spec.devices[0].attributes[v].version": {spec: {devices: [{name: a, attributes: {v: {version: "1"}}}]}}
    "spec.devices[0].attributes[v]": {spec: {devices: [{name: a, attributes: {v: {int: 1, bool: true}}}]}}
    "spec.devices[0].attributes": {spec: {devices: [{name: a, attributes: {a-b: {bool: true}}}]}}
    "spec.devices[0].taints[0].effect": {spec: {devices: [{name: a, taints: [{key: k}]}]}}
    "spec.devices[0].capacity[m].requestPolicy": {spec: {devices: [{name: a, capacity: {m: {value: 1Gi, requestPolicy: {default: 1Gi}}}}]}}
    "spec.devices[0].bindingFailureConditions": {spec: {devices: [{name: a, bindingConditions: [ready]}]}}
    "spec.devices[0]": {spec: {devices: [{name: a, allNodes: true}]}}
    "spec.devices[1]": {spec: {devices: [{name: a}, {name: a}]}}
    spec.perDeviceNodeSelection: {spec: {perDeviceNodeSelection: false}}
  frozen:
    - {patch: {spec: {driver: e.example.com}}, field: spec.driver}
    - {patch: {spec: {nodeName: m}}, field: spec.nodeName}
- kind: resource.k8s.io/v1 DeviceTaintRule
  columns: Name, Key, Value, Effect, TimeAdded, Age
  valid: {metadata: {name: r}, spec: {taint: {key: example.com/hot, effect: NoSchedule}}}
  faults:
    spec.taint.key: {spec: {taint: {key: "a b"}}}
    spec.taint.effect: {spec: {taint: {effect: PreferNoSchedule}}}
    spec.deviceSelector.driver: {spec: {deviceSelector: {driver: ""}}}
    spec.deviceSelector.pool: {spec: {deviceSelector: {pool: A}}}
    spec.deviceSelector.device: {spec: {deviceSelector: {device: a.b}}}

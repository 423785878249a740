- kind: admissionregistration.k8s.io/v1 MutatingWebhookConfiguration
  categories: api-extensions
  columns: Name, Webhooks, Age
  valid:
    metadata: {name: a}
    webhooks: [{name: w.example.com, sideEffects: None, admissionReviewVersions: [v1], clientConfig: {service: {name: s, namespace: team}}, rules: [{operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [pods]}]}]
  defaults:
    metadata: {generation: 1}
    webhooks: [{name: w.example.com, sideEffects: None, admissionReviewVersions: [v1], clientConfig: {service: {name: s, namespace: team, port: 443}}, rules: [{operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [pods], scope: "*"}], failurePolicy: Fail, matchPolicy: Equivalent, namespaceSelector: {}, objectSelector: {}, timeoutSeconds: 10, reinvocationPolicy: Never}]
  faults:
    "webhooks[0].name": {webhooks: [{name: w, sideEffects: None, admissionReviewVersions: [v1], clientConfig: {url: "https://h"}}]}
    "webhooks[0].sideEffects": {webhooks: [{name: w.a.b, admissionReviewVersions: [v1], clientConfig: {url: "https://h"}}]}
    "webhooks[0].admissionReviewVersions": {webhooks: [{name: w.a.b, sideEffects: None, admissionReviewVersions: [v2], clientConfig: {url: "https://h"}}]}
    "webhooks[0].clientConfig": {webhooks: [{name: w.a.b, sideEffects: None, admissionReviewVersions: [v1], clientConfig: {}}]}
    "webhooks[0].clientConfig.url": {webhooks: [{name: w.a.b, sideEffects: None, admissionReviewVersions: [v1], clientConfig: {url: "http://h"}}]}
    "webhooks[0].timeoutSeconds": {webhooks: [{name: w.a.b, sideEffects: None, admissionReviewVersions: [v1], clientConfig: {url: "https://h"}, timeoutSeconds: 31}]}
    "webhooks[0].reinvocationPolicy": {webhooks: [{name: w.a.b, sideEffects: None, admissionReviewVersions: [v1], clientConfig: {url: "https://h"}, reinvocationPolicy: Odd}]}
    "webhooks[0].rules[0].operations": {webhooks: [{name: w.a.b, sideEffects: None, admissionReviewVersions: [v1], clientConfig: {url: "https://h"}, rules: [{apiGroups: [""], apiVersions: [v1], resources: [pods]}]}]}
    "webhooks[0].rules[0].resources[1]": {webhooks: [{name: w.a.b, sideEffects: None, admissionReviewVersions: [v1], clientConfig: {url: "https://h"}, rules: [{operations: ["*"], apiGroups: [""], apiVersions: [v1], resources: ["pods/*", pods/status]}]}]}
    "webhooks[1].name": {webhooks: [{name: w.a.b, sideEffects: None, admissionReviewVersions: [v1], clientConfig: {url: "https://h"}}, {name: w.a.b, sideEffects: None, admissionReviewVersions: [v1], clientConfig: {url: "https://h"}}]}
    "webhooks[0].matchConditions[0].expression": {webhooks: [{name: w.a.b, sideEffects: None, admissionReviewVersions: [v1], clientConfig: {url: "https://h"}, matchConditions: [{name: m}]}]}
- kind: admissionregistration.k8s.io/v1 ValidatingWebhookConfiguration
  categories: api-extensions
  columns: Name, Webhooks, Age
  valid:
    metadata: {name: a}
    webhooks: [{name: w.example.com, sideEffects: None, admissionReviewVersions: [v1], clientConfig: {url: "https://example.com/x"}}]
  defaults:
    webhooks: [{name: w.example.com, sideEffects: None, admissionReviewVersions: [v1], clientConfig: {url: "https://example.com/x"}, failurePolicy: Fail, matchPolicy: Equivalent, namespaceSelector: {}, objectSelector: {}, timeoutSeconds: 10}]
  faults:
    "webhooks[0].sideEffects": {webhooks: [{name: w.a.b, sideEffects: Some, admissionReviewVersions: [v1], clientConfig: {url: "https://h"}}]}
    "webhooks[0].failurePolicy": {webhooks: [{name: w.a.b, sideEffects: None, failurePolicy: Odd, admissionReviewVersions: [v1], clientConfig: {url: "https://h"}}]}
- kind: admissionregistration.k8s.io/v1 ValidatingAdmissionPolicy
  categories: api-extensions
  columns: Name, Validations, ParamKind, Age
  valid:
    metadata: {name: a}
    spec: {matchConstraints: {resourceRules: [{operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [pods]}]}, validations: [{expression: "true"}]}
  defaults: {metadata: {generation: 1}, spec: {failurePolicy: Fail, matchConstraints: {matchPolicy: Equivalent, namespaceSelector: {}, objectSelector: {}}}}
  faults:
    spec.matchConstraints: {spec: {matchConstraints: null}}
    spec.matchConstraints.resourceRules: {spec: {matchConstraints: {resourceRules: null}}}
    spec.validations: {spec: {validations: null}}
    "spec.validations[0].expression": {spec: {validations: [{expression: " "}]}}
    "spec.validations[0].reason": {spec: {validations: [{expression: a, reason: Odd}]}}
    spec.paramKind.kind: {spec: {paramKind: {apiVersion: v1}}}
    "spec.variables[1].name": {spec: {variables: [{name: a, expression: a}, {name: a, expression: a}]}}
- kind: admissionregistration.k8s.io/v1 ValidatingAdmissionPolicyBinding
  categories: api-extensions
  columns: Name, PolicyName, ParamRef, Age
  valid: {metadata: {name: a}, spec: {policyName: p, validationActions: [Deny], matchResources: {}}}
  defaults: {metadata: {generation: 1}, spec: {matchResources: {matchPolicy: Equivalent, namespaceSelector: {}, objectSelector: {}}}}
  faults:
    spec.policyName: {spec: {policyName: null}}
    spec.validationActions: {spec: {validationActions: [Deny, Warn]}}
    "spec.validationActions[1]": {spec: {validationActions: [Deny, Deny]}}
    spec.paramRef: {spec: {paramRef: {parameterNotFoundAction: Deny}}}
    spec.paramRef.parameterNotFoundAction: {spec: {paramRef: {name: x}}}
- kind: admissionregistration.k8s.io/v1 MutatingAdmissionPolicy
  categories: api-extensions
  columns: Name, Mutations, ParamKind, Age
  valid:
    metadata: {name: a}
    spec: {reinvocationPolicy: Never, matchConstraints: {resourceRules: [{operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [pods]}]}, mutations: [{patchType: JSONPatch, jsonPatch: {expression: '[JSONPatch{op: "add", path: "/spec/hostname", value: "a"}]'}}]}
  defaults: {metadata: {generation: 1}, spec: {failurePolicy: Fail}}
  faults:
    spec.mutations: {spec: {mutations: null}}
    spec.reinvocationPolicy: {spec: {reinvocationPolicy: null}}
    "spec.mutations[0].patchType": {spec: {mutations: [{patchType: Odd}]}}
    "spec.mutations[0].applyConfiguration": {spec: {mutations: [{patchType: ApplyConfiguration}]}}
- kind: admissionregistration.k8s.io/v1 MutatingAdmissionPolicyBinding
  categories: api-extensions
  columns: Name, PolicyName, ParamRef, Age
  valid: {metadata: {name: a}, spec: {policyName: p}}
  defaults: {metadata: {generation: 1}}
  faults:
    spec.policyName: {spec: {policyName: A_B}}
- kind: apiregistration.k8s.io/v1 APIService
  categories: api-extensions
  columns: Name, Service, Available, Age
  valid: {metadata: {name: v1.example.com}, spec: {group: example.com, version: v1, groupPriorityMinimum: 1000, versionPriority: 15, service: {name: s, namespace: team}}}
  defaults: {spec: {service: {port: 443}}}
  faults:
    metadata.name: {metadata: {name: v2.example.com}}
    spec.groupPriorityMinimum: {spec: {groupPriorityMinimum: 0}}
    spec.versionPriority: {spec: {versionPriority: 1001}}
    spec.service.name: {spec: {service: {name: null}}}
    spec.insecureSkipTLSVerify: {spec: {insecureSkipTLSVerify: true, caBundle: YQ==}}
    spec.caBundle: {spec: {service: null, caBundle: YQ==}}
- kind: node.k8s.io/v1 RuntimeClass
  columns: Name, Handler, Age
  valid: {metadata: {name: a}, handler: runc}
  faults:
    handler: {handler: A_B}
    "overhead.podFixed[cpu]": {overhead: {podFixed: {cpu: "-1"}}}
    "scheduling.tolerations[0].operator": {scheduling: {tolerations: [{operator: Equal}]}}
  frozen:
    - {patch: {handler: other}, field: handler}
- kind: flowcontrol.apiserver.k8s.io/v1 FlowSchema
  columns: Name, PriorityLevel, MatchingPrecedence, DistinguisherMethod, Age, MissingPL
  valid: {metadata: {name: a}, spec: {priorityLevelConfiguration: {name: p}, rules: [{subjects: [{kind: User, user: {name: u}}], nonResourceRules: [{verbs: ["*"], nonResourceURLs: ["*"]}]}]}}
  defaults: {metadata: {generation: 1}, spec: {matchingPrecedence: 1000}}
  faults:
    spec.matchingPrecedence: {spec: {matchingPrecedence: 10001}}
    "spec.matchingPrecedence ": {spec: {matchingPrecedence: 1}}
    spec.priorityLevelConfiguration.name: {spec: {priorityLevelConfiguration: {name: null}}}
    spec.distinguisherMethod.type: {spec: {distinguisherMethod: {type: Odd}}}
    "spec.rules[0].subjects": {spec: {rules: [{nonResourceRules: [{verbs: ["*"], nonResourceURLs: ["*"]}]}]}}
    "spec.rules[0].subjects[0].kind": {spec: {rules: [{subjects: [{kind: Odd}], nonResourceRules: [{verbs: ["*"], nonResourceURLs: ["*"]}]}]}}
    "spec.rules[0]": {spec: {rules: [{subjects: [{kind: User, user: {name: u}}]}]}}
    "spec.rules[0].nonResourceRules[0].verbs": {spec: {rules: [{subjects: [{kind: User, user: {name: u}}], nonResourceRules: [{verbs: [read], nonResourceURLs: ["*"]}]}]}}
    "spec.rules[0].nonResourceRules[0].nonResourceURLs[0]": {spec: {rules: [{subjects: [{kind: User, user: {name: u}}], nonResourceRules: [{verbs: [get], nonResourceURLs: [healthz]}]}]}}
    "spec.rules[0].subjects[0].serviceAccount.namespace": {spec: {rules: [{subjects: [{kind: ServiceAccount, serviceAccount: {name: "*", namespace: A_B}}], nonResourceRules: [{verbs: ["*"], nonResourceURLs: ["*"]}]}]}}
    "spec.rules[0].resourceRules[0].namespaces[0]": {spec: {rules: [{subjects: [{kind: User, user: {name: u}}], resourceRules: [{verbs: [get], apiGroups: [""], resources: [pods], namespaces: [A_B]}]}]}}
    "spec.rules[0].resourceRules[0].namespaces": {spec: {rules: [{subjects: [{kind: User, user: {name: u}}], resourceRules: [{verbs: [get], apiGroups: [""], resources: [pods]}]}]}}
- kind: flowcontrol.apiserver.k8s.io/v1 PriorityLevelConfiguration
  columns: Name, Type, NominalConcurrencyShares, Queues, HandSize, QueueLengthLimit, Age
  valid: {metadata: {name: a}, spec: {type: Limited, limited: {limitResponse: {type: Queue, queuing: {}}}}}
  defaults: {metadata: {generation: 1}, spec: {limited: {nominalConcurrencyShares: 30, lendablePercent: 0, limitResponse: {queuing: {queues: 64, handSize: 8, queueLengthLimit: 50}}}}}
  faults:
    spec.type: {spec: {type: Exempt, limited: null}}
    spec.limited: {spec: {limited: null}}
    spec.limited.lendablePercent: {spec: {limited: {lendablePercent: 101}}}
    spec.limited.limitResponse.type: {spec: {limited: {limitResponse: {type: Odd}}}}
    spec.limited.limitResponse.queuing: {spec: {limited: {limitResponse: {queuing: null}}}}
    spec.limited.limitResponse.queuing.handSize: {spec: {limited: {limitResponse: {queuing: {handSize: 65}}}}}
- kind: apiextensions.k8s.io/v1 CustomResourceDefinition
  short: crd, crds
  categories: api-extensions
  columns: Name, Scope, Versions, Created At, Group*, Kind*, ShortNames*, Established*
  valid:
    metadata: {name: ships.example.com}
    spec: {group: example.com, scope: Namespaced, names: {plural: ships, kind: Ship}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object}}}}}]}
  defaults:
    metadata: {generation: 1}
    spec: {names: {plural: ships, kind: Ship, singular: ship, listKind: ShipList}, conversion: {strategy: None}}
  faults:
    "metadata.name": {metadata: {name: other.example.com}}
- kind: nakhoda.org/v1 CertificateRevocation
  columns: Name, User, Reason, Age
  valid: {metadata: {name: serial-4a}, spec: {serialNumber: 4a, reason: lost}}
  faults:
    spec: {spec: {user: jane}}
    metadata.name: {metadata: {name: serial-4b}}
    spec.serialNumber: {metadata: {name: serial-04a}, spec: {serialNumber: 04a}}
- kind: nakhoda.org/v1 IssuedCertificate
  columns: Name, User, Expires, Master, Age
  valid: {metadata: {name: 4a}, spec: {user: jane, issuedAt: "2026-01-01T00:00:00Z", notAfter: "2036-01-01T00:00:00Z"}}
  faults:
    metadata.name: {metadata: {name: jane}}
    spec.user: {spec: {user: null}}
    spec.notAfter: {spec: {notAfter: null}}
- kind: nakhoda.org/v1 Master
  columns: Name, Role, Primary, Epoch, Lag, Contact, Address, Trouble*
  valid: {metadata: {name: m1}, spec: {address: 10.0.0.1, apiPort: 6443}, status: {role: Alone, epoch: 1}}
  faults:
    metadata.name: {metadata: {name: A_B}}
- kind: nakhoda.org/v1 NetworkPod
  columns: Name, Phase, IP, Node
  valid: {metadata: {name: nowhere, namespace: team}, spec: {nodeName: n1}, status: {phase: Running, podIPs: [{ip: 10.244.0.5}]}}
  faults:
    metadata.name: {metadata: {name: A_B}}
- kind: nakhoda.org/v1 WhatIf
  columns: Name, Phase, Waits, Age
  valid: {metadata: {name: a}, spec: {drain: n1}}
  faults:
    spec: {spec: {removeZone: a}}
    spec.scale.kind: {spec: {drain: null, scale: {kind: Job, namespace: team, name: a, replicas: 1}}}
    spec.scale.name: {spec: {drain: null, scale: {kind: Deployment, namespace: team, name: ../a, replicas: 1}}}
    spec.scale.replicas: {spec: {drain: null, scale: {kind: Deployment, namespace: team, name: a, replicas: -1}}}
- kind: metrics.k8s.io/v1beta1 NodeMetrics
  columns: Name, cpu, memory, Window
  valid: {metadata: {name: n1}, timestamp: "2026-01-01T00:00:00Z", window: 10s, usage: {cpu: 123456n, memory: 1000Ki}}
  faults:
    metadata.name: {metadata: {name: A_B}}
- kind: metrics.k8s.io/v1beta1 PodMetrics
  columns: Name, cpu, memory, Window
  valid: {metadata: {name: p1, namespace: a}, timestamp: "2026-01-01T00:00:00Z", window: 10s, containers: [{name: c, usage: {cpu: 123456n, memory: 1000Ki}}]}
  faults:
    metadata.name: {metadata: {name: A_B}}
- kind: metrics.k8s.io/v1 NodeMetrics
  columns: Name, cpu, memory, Window
  valid: {metadata: {name: n1}, timestamp: "2026-01-01T00:00:00Z", window: 10s, usage: {cpu: 123456n, memory: 1000Ki}}
  faults:
    metadata.name: {metadata: {name: A_B}}
- kind: metrics.k8s.io/v1 PodMetrics
  columns: Name, cpu, memory, Window
  valid: {metadata: {name: p1, namespace: a}, timestamp: "2026-01-01T00:00:00Z", window: 10s, containers: [{name: c, usage: {cpu: 123456n, memory: 1000Ki}}]}
  faults:
    metadata.name: {metadata: {name: A_B}}
- kind: storagemigration.k8s.io/v1 StorageVersionMigration
  columns: Name, Resource, Status
  valid: {metadata: {name: m}, spec: {resource: {group: example.com, resource: boats}}}
  faults:
    spec.resource.resource: {spec: {resource: {resource: Boats}}}
    spec.resource.group: {spec: {resource: {group: a_b}}}
  frozen:
    - {patch: {spec: {resource: {resource: ships}}}, field: spec}

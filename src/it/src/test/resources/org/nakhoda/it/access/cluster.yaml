# A custom resource, an aggregated API and two webhooks. Every authenticated caller may use them in the namespace "common".
---
{apiVersion: v1, kind: Namespace, metadata: {name: common}}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: widgets.example.test}
spec:
  group: example.test
  scope: Namespaced
  names: {plural: widgets, singular: widget, kind: Widget}
  versions:
  - name: v1
    served: true
    storage: true
    subresources: {status: {}}
    schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
---
apiVersion: v1
kind: Service
metadata: {name: extension, namespace: common}
spec: {type: ExternalName, externalName: '${host}'}
---
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: {name: v1.extension.example.test}
spec:
  group: extension.example.test
  version: v1
  groupPriorityMinimum: 100
  versionPriority: 100
  service: {namespace: common, name: extension, port: ${port}}
  caBundle: ${ca}
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata: {name: access}
webhooks:
- name: mutating.example.test
  admissionReviewVersions: [v1]
  sideEffects: None
  timeoutSeconds: 30
  clientConfig: {url: 'https://${host}:${port}/webhook/mutating', caBundle: '${ca}'}
  rules: [{apiGroups: [example.test], apiVersions: [v1], resources: [widgets], operations: [CREATE]}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: access}
webhooks:
- name: validating.example.test
  admissionReviewVersions: [v1]
  sideEffects: None
  timeoutSeconds: 30
  clientConfig: {url: 'https://${host}:${port}/webhook/validating', caBundle: '${ca}'}
  rules: [{apiGroups: [example.test], apiVersions: [v1], resources: [widgets], operations: [CREATE]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: extensions-view, labels: {rbac.authorization.k8s.io/aggregate-to-view: 'true'}}
rules:
- {apiGroups: [example.test, extension.example.test], resources: [widgets, echoes], verbs: [get, list, watch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: extensions-edit, labels: {rbac.authorization.k8s.io/aggregate-to-edit: 'true'}}
rules:
- {apiGroups: [example.test, extension.example.test], resources: [widgets, echoes], verbs: ['*']}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: everyone, namespace: common}
roleRef: {kind: ClusterRole, name: extensions-edit}
subjects: [{kind: Group, name: 'system:authenticated'}]
---
apiVersion: resource.k8s.io/v1
kind: ResourceSlice
metadata: {name: probe}
spec: {driver: example.test, allNodes: true, pool: {name: probe, generation: 1, resourceSliceCount: 1}}

# For RejectedValuesTest. "before" and "patch" are merge patches of the valid object. A patch with a status is a status update, unless "create" is set.
# "field" is the only field that must be rejected; a case without one must be accepted.
- kind: Service
  valid: {spec: {type: LoadBalancer, ports: [{port: 80}]}}
  cases:
  - {field: "spec.loadBalancerSourceRanges[0]", patch: {spec: {loadBalancerSourceRanges: [10.0.0.1/8]}}}
  - {field: "spec.loadBalancerSourceRanges[0]", patch: {spec: {loadBalancerSourceRanges: ["::ffff:10.0.0.0/104"]}}}
  - {patch: {spec: {loadBalancerSourceRanges: [" 10.0.0.0/8 ", "FD00::/8"]}}}
  - field: "metadata.annotations[service.beta.kubernetes.io/load-balancer-source-ranges]"
    patch: {metadata: {annotations: {service.beta.kubernetes.io/load-balancer-source-ranges: "10.0.0.0/8, 10.0.0.1/8"}}}
  - field: "metadata.annotations[service.beta.kubernetes.io/load-balancer-source-ranges]"
    before: {spec: {type: NodePort, allocateLoadBalancerNodePorts: null}}
    patch: {metadata: {annotations: {service.beta.kubernetes.io/load-balancer-source-ranges: 10.0.0.0/8}}}
  - {field: "spec.externalIPs[0]", patch: {spec: {externalIPs: ["::ffff:192.0.2.1"]}}}
  - {field: "spec.clusterIPs[0]", patch: {spec: {clusterIP: "::ffff:10.96.0.9", clusterIPs: ["::ffff:10.96.0.9"]}}}
  - {field: "status.loadBalancer.ingress[0].ip", patch: {status: {loadBalancer: {ingress: [{ip: "::ffff:192.0.2.1"}]}}}}
  - {field: "status.loadBalancer.ingress[0].hostname", patch: {status: {loadBalancer: {ingress: [{hostname: 010.0.0.1}]}}}}
  - {patch: {status: {loadBalancer: {ingress: [{ip: 192.0.2.1}]}}}}
  - field: status.loadBalancer.ingress
    before: {spec: {type: NodePort}}
    patch: {status: {loadBalancer: {ingress: [{ip: 192.0.2.1}]}}}
- kind: Endpoints
  cases:
  - {field: "subsets[0].addresses[0].ip", patch: {subsets: [{addresses: [{ip: "::ffff:10.0.0.1"}], ports: [{port: 80}]}]}}
  - {patch: {subsets: [{addresses: [{ip: "FD00:0::1"}], ports: [{port: 80}]}]}}
- kind: EndpointSlice
  group: discovery.k8s.io
  valid: {addressType: IPv6}
  cases:
  - {field: "endpoints[0].addresses[0]", patch: {endpoints: [{addresses: ["FD00:0::1"]}]}}
  - {field: "endpoints[0].addresses[0]", patch: {endpoints: [{addresses: ["::ffff:10.0.0.1"]}]}}
  - {patch: {endpoints: [{addresses: ["fd00::1"]}]}}
- kind: NetworkPolicy
  group: networking.k8s.io
  valid: {spec: {podSelector: {}}}
  cases:
  - {field: "spec.ingress[0].from[0].ipBlock.cidr", patch: {spec: {ingress: [{from: [{ipBlock: {cidr: 10.0.0.1/8}}]}]}}}
  - {field: "spec.ingress[0].from[0].ipBlock.except[0]", patch: {spec: {ingress: [{from: [{ipBlock: {cidr: 10.0.0.0/8, except: [10.1.0.1/16]}}]}]}}}
- kind: Ingress
  group: networking.k8s.io
  valid: {spec: {defaultBackend: {service: {name: s, port: {number: 80}}}}}
  cases:
  - {field: "spec.rules[0].host", patch: {spec: {rules: [{host: 010.0.0.1}]}}}
  - {field: "status.loadBalancer.ingress[0].ip", patch: {status: {loadBalancer: {ingress: [{ip: "::ffff:192.0.2.1"}]}}}}
- kind: ResourceClaim
  group: resource.k8s.io
  valid:
    spec: {devices: {requests: [{name: r, exactly: {deviceClassName: c}}]}}
    status: {allocation: {devices: {results: [{request: r, driver: d.example.com, pool: p, device: d}]}}}
  cases:
  - {field: "status.devices[0].networkData.ips[0]", patch: {status: {devices: [{driver: d.example.com, pool: p, device: d, networkData: {ips: ["FD00::1/64"]}}]}}}
  - {patch: {status: {devices: [{driver: d.example.com, pool: p, device: d, networkData: {ips: [10.0.0.1/8, "fd00::1/64"]}}]}}}
- kind: Node
  cluster: true
  cases:
  - {field: "spec.podCIDRs[0]", patch: {spec: {podCIDRs: [10.0.0.1/24]}}}
  - {field: status.nodeInfo.swap.capacity, create: true, patch: {status: {nodeInfo: {swap: {capacity: -1}}}}}
  - {field: spec.podCIDRs, patch: {spec: {podCIDRs: [10.0.0.0/24, 10.0.1.0/24]}}}
  - {field: "status.addresses[1]", patch: {status: {addresses: [{type: InternalIP, address: 10.0.0.1}, {type: InternalIP, address: 10.0.0.1}]}}}
  - {patch: {status: {addresses: [{type: InternalIP, address: 10.0.0.1}, {type: Hostname, address: 10.0.0.1}]}}}
  - {field: status.capacity.cpu, patch: {status: {capacity: {cpu: "-1"}, allocatable: {cpu: "1"}}}}
  - {field: status.allocatable.memory, patch: {status: {allocatable: {memory: "-1"}}}}
  - {field: status.allocatable.pods, patch: {status: {allocatable: {pods: 1500m}}}}
  - {field: "status.declaredFeatures[1]", patch: {status: {declaredFeatures: [B, A]}}}
  - {field: "status.declaredFeatures[1]", patch: {status: {declaredFeatures: [A, A]}}}
  - {field: metadata.annotations, patch: {metadata: {annotations: {scheduler.alpha.kubernetes.io/taints: "{"}}}}
  - field: "metadata.annotations[scheduler.alpha.kubernetes.io/preferAvoidPods]"
    patch: {metadata: {annotations: {scheduler.alpha.kubernetes.io/preferAvoidPods: '{"preferAvoidPods": [{}]}'}}, status: {}}
- kind: Pod
  valid: {spec: {containers: [{name: c, image: i}]}}
  cases:
  - {field: "spec.hostAliases[0].ip", patch: {spec: {hostAliases: [{ip: "::ffff:10.0.0.1", hostnames: [h]}]}}}
  - {field: "spec.dnsConfig.nameservers[0]", patch: {spec: {dnsConfig: {nameservers: ["::ffff:10.0.0.1"]}}}}
  - {field: "spec.containers[0].lifecycle.preStop.sleep", patch: {spec: {containers: [{name: c, image: i, lifecycle: {preStop: {sleep: {seconds: 31}}}}]}}}
  - {field: "spec.containers[0].lifecycle.postStart.sleep", patch: {spec: {containers: [{name: c, image: i, lifecycle: {postStart: {sleep: {seconds: -1}}}}]}}}
  - {patch: {spec: {containers: [{name: c, image: i, lifecycle: {preStop: {sleep: {seconds: 30}}}}]}}}
  - {field: "spec.tolerations[0].operator", patch: {spec: {tolerations: [{key: k, operator: Gt, value: "1"}]}}}
  - {field: "metadata.annotations[controller.kubernetes.io/pod-deletion-cost]", patch: {metadata: {annotations: {controller.kubernetes.io/pod-deletion-cost: "+1"}}}}
  - {field: "metadata.annotations[controller.kubernetes.io/pod-deletion-cost]", patch: {metadata: {annotations: {controller.kubernetes.io/pod-deletion-cost: "2147483648"}}, status: {}}}
  - {patch: {metadata: {annotations: {controller.kubernetes.io/pod-deletion-cost: "-5"}}}}
  - {field: metadata.annotations, patch: {metadata: {annotations: {scheduler.alpha.kubernetes.io/tolerations: "x"}}}}
  - {field: metadata.annotations.seccomp.security.alpha.kubernetes.io/pod, patch: {metadata: {annotations: {seccomp.security.alpha.kubernetes.io/pod: localhost/../x}}}}
  - {field: "metadata.annotations[container.apparmor.security.beta.kubernetes.io/c]", patch: {metadata: {annotations: {container.apparmor.security.beta.kubernetes.io/c: x}}}}
  - {field: "metadata.annotations[container.apparmor.security.beta.kubernetes.io/d]", patch: {metadata: {annotations: {container.apparmor.security.beta.kubernetes.io/d: unconfined}}}}
  - {field: "status.podIPs[0]", patch: {status: {podIP: "::ffff:10.0.0.1", podIPs: [{ip: "::ffff:10.0.0.1"}]}}}
  - {field: status.nominatedNodeName, before: {spec: {nodeName: m}}, patch: {status: {nominatedNodeName: m}}}
  - {patch: {status: {nominatedNodeName: m}}}
  - {field: "status.conditions[0].observedGeneration", patch: {status: {conditions: [{type: Ready, status: "True", observedGeneration: -1}]}}}
- kind: Deployment
  group: apps
  valid: {spec: {selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}}, spec: {containers: [{name: c, image: i}]}}}}
  cases:
  - field: spec.template.spec.securityContext.seccompProfile.type
    patch: {spec: {template: {metadata: {annotations: {seccomp.security.alpha.kubernetes.io/pod: unconfined}}, spec: {securityContext: {seccompProfile: {type: RuntimeDefault}}}}}}
  - field: "spec.template.annotations[controller.kubernetes.io/pod-deletion-cost]"
    patch: {spec: {template: {metadata: {annotations: {controller.kubernetes.io/pod-deletion-cost: x}}}}}
# A terminated container
- kind: Pod
  valid:
    spec: {restartPolicy: Never, containers: [{name: c, image: i}], initContainers: [{name: i, image: i}], ephemeralContainers: [{name: e, image: i}]}
    status:
      containerStatuses: [{name: c, state: {terminated: {exitCode: 1}}}]
      initContainerStatuses: [{name: i, state: {terminated: {exitCode: 0}}}]
      ephemeralContainerStatuses: [{name: e, state: {terminated: {exitCode: 1}}}]
  cases:
  - {field: "status.containerStatuses[0].state", patch: {status: {containerStatuses: [{name: c, state: {running: {}}}]}}}
  - {before: {spec: {restartPolicy: OnFailure}}, patch: {status: {containerStatuses: [{name: c, state: {running: {}}}]}}}
  - {field: "status.initContainerStatuses[0].state", before: {spec: {restartPolicy: OnFailure}}, patch: {status: {initContainerStatuses: [{name: i, state: {waiting: {}}}]}}}
  - {before: {spec: {restartPolicy: Always}}, patch: {status: {initContainerStatuses: [{name: i, state: {waiting: {}}}]}}}
  - {before: {spec: {initContainers: [{name: i, image: i, restartPolicy: Always}]}}, patch: {status: {initContainerStatuses: [{name: i, state: {waiting: {}}}]}}}
  - {field: "status.ephemeralContainerStatuses[0].state", before: {spec: {restartPolicy: Always}}, patch: {status: {ephemeralContainerStatuses: [{name: e, state: {running: {}}}]}}}
  - before: {spec: {containers: [{name: c, image: i, restartPolicy: Never, restartPolicyRules: [{action: Restart, exitCodes: {operator: In, values: [1]}}]}]}}
    patch: {status: {containerStatuses: [{name: c, state: {running: {}}}]}}
  - field: "status.containerStatuses[0].state"
    before: {spec: {containers: [{name: c, image: i, restartPolicy: Never, restartPolicyRules: [{action: Restart, exitCodes: {operator: NotIn, values: [1]}}]}]}}
    patch: {status: {containerStatuses: [{name: c, state: {running: {}}}]}}
  - before: {spec: {containers: [{name: c, image: i, restartPolicy: Never, restartPolicyRules: [{action: RestartAllContainers, exitCodes: {operator: In, values: [9]}}]}]}}
    patch: {status: {initContainerStatuses: [{name: i, state: {waiting: {}}}]}}
# Devices
- kind: Pod
  valid:
    spec:
      resourceClaims: [{name: gpu, resourceClaimTemplateName: t}]
      containers: [{name: c, image: i, resources: {limits: {a.example/b: "1"}, claims: [{name: gpu, request: r}]}}]
  cases:
  - {field: "status.resourceClaimStatuses[1].name", patch: {status: {resourceClaimStatuses: [{name: gpu}, {name: gpu}]}}}
  - {field: "status.resourceClaimStatuses[0].resourceClaimName", patch: {status: {resourceClaimStatuses: [{name: gpu, resourceClaimName: ../x}]}}}
  - {field: status.extendedResourceClaimStatus.requestMappings, patch: {status: {extendedResourceClaimStatus: {resourceClaimName: x}}}}
  - field: "status.extendedResourceClaimStatus.requestMappings[0].resourceName"
    patch: {status: {extendedResourceClaimStatus: {resourceClaimName: x, requestMappings: [{containerName: c, resourceName: a.example/c, requestName: r}]}}}
  - patch: {status: {extendedResourceClaimStatus: {resourceClaimName: x, requestMappings: [{containerName: c, resourceName: a.example/b, requestName: r}]}}}
  - {field: "status.containerStatuses[0].allocatedResourcesStatus[0].name", patch: {status: {containerStatuses: [{name: c, allocatedResourcesStatus: [{name: "claim:gpu"}]}]}}}
  - {patch: {status: {containerStatuses: [{name: c, allocatedResourcesStatus: [{name: "claim:gpu/r"}, {name: a.example/b}]}]}}}
  - field: "status.containerStatuses[0].allocatedResourcesStatus[0].resources[1].resourceID"
    patch: {status: {containerStatuses: [{name: c, allocatedResourcesStatus: [{name: a.example/b, resources: [{resourceID: x, health: Healthy}, {resourceID: x, health: Healthy}]}]}]}}

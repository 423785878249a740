# Why some answers are others than Kubernetes'. "where" are regular expressions, found in a difference as this program writes it:
#   KIND | TOPIC | PLACE | VARIANT || FIELD here …, there …
- why: A definition is accepted while it is written, not by a controller a moment later, and its status is told at once.
  where:
  - '^CustomResourceDefinition .*\|\| (items\[ships.e.com\]\.|rows.*|fault in )?(status\.|(object\.)?metadata\.managedFields\[kube-apiserver\])'
- why: Faults are named by the fields as they were sent; Kubernetes names some by its internal forms.
  where:
  - '^CustomResourceDefinition .*\|\| fault in spec\.(version |versions\[|subresources|validation|additionalPrinterColumns|selectableFields)'
  - '^Event\(events.* \|\| (group|fault in (involvedObject|regarding|message|note|series))'
  - '\|\| fault in metadata\.ownerReferences(\[\])?\.'
  - '^Service .*\|\| fault in spec\.[lL]oadBalancerSourceRanges'
  - '^Pod .*\|\| fault in spec\.overhead'
  - '^RuntimeClass .*\|\| fault in overhead\.'
  - '^Event\(events.* \|\| fault in reportingController'
  - '^CSIDriver .*\|\| fault in spec\.attach'
  - '^PodCertificateRequest .*\|\| fault in status\.conditions\.?\[\]\.type'
  - 'Policy(Binding)? .*\|\| fault in spec\.match(Constraints|Resources)\.resourceRules\.operations'
- why: >-
    What the API server writes into a status here, another program of Kubernetes does, which does not run beside the one that is
    compared.
  where:
  - '^(ValidatingAdmissionPolicy|ServiceCIDR|FlowSchema) .*\|\| (items\[x\]\.|rows.*object\.)?(status|metadata\.(finalizers|managedFields\[(kube-apiserver|api-priority)))'
  - '^ServiceCIDR \| delete '
- why: The administrators of both servers have other names, and the servers other addresses.
  where:
  - '^CertificateSigningRequest .*\|\| (items\[x\]\.)?spec\.(uid|username|groups)'
  - 'serverAddress here'
  - '^ServiceAccount \| token .*spec\.audiences'
- why: What can't be carried out is the client's fault (4xx), and no failure of the server (500).
  where:
  - '\|\| code here 4\d\d, there 5\d\d'
  - 'here accepted, there refused with 5\d\d'
- why: A value that can't be read is told before conflicts are looked for.
  where:
  - '^Deployment \| apply \| spec\.template\.spec\.containers \| another by another #0 \|\| (reason|fault)'
  - '\| apply \| .* another by another.*\|\| (code here 400, there 409|reason here BadRequest, there Conflict|fault in \..* there FieldManagerConflict)'
- why: An empty value that is the same as none has no manager, so that it is no conflict.
  where:
  - 'managedFields.*f:(rules|endpoints|ports|drivers|limits|requests) here nothing, there \{\}'
  - '\| apply .*managedFields\[(first|second)\].*f:(spec|group) here \{\}, there nothing'
  - '^IPAddress \| apply .*parentRef\.group'
  - '^Event\(v1\) \| .*managedFields\[fabric8'
  - '^HorizontalPodAutoscaler.* must specify at least one Policy'
  - '^(ResourceSlice|PodDisruptionBudget) .*(\| null #0|selector\.matchLabels\.a \| null) \|\| spec'
  - '^RuntimeClass \| apply .*\|\| overhead here nothing'
  - '^Ingress \| apply \| spec\.defaultBackend\.service'
  - '^(Deployment|PriorityClass) .*(\.spec\.paused|\.globalDefault|f:paused|/spec/paused|f:globalDefault)'
  - 'managedFields\[second\]\.time here nothing'
  - '^NetworkPolicy .*(egress|metadata.generation|managedFields\[fabric8)'
  - '^Deployment .*metadata\.generation'
- why: Warnings come with what is accepted, and not with a refusal.
  where:
  - '\|\| warnings here nothing, there \d'
- why: A trial shows no revision, because nothing was stored.
  where:
  - 'resourceVersion":"5"} \|\| metadata.resourceVersion here nothing'
- why: Reviews are answered and not stored, so that nobody manages their fields.
  where:
  - 'Review \| create .*\|\| (metadata|kind)'
  - '^ServiceAccount \| token .*\|\| metadata'
- why: Quantities have one notation however they were sent.
  where:
  - '\| (01|\+1|9e99)( #\d)* \|\| '
- why: Privileged containers are allowed, as installers of Kubernetes allow them.
  where:
  - 'securityContext\.privileged'
- why: A limit range needs a name, as everything else does.
  where:
  - '^LimitRange \| create \| metadata(\.name)? '
- why: The specification of a signing request has managers as any other has, though nobody can change it.
  where:
  - '^CertificateSigningRequest .*(managedFields|conflict with "first")'
- why: What a request to a subresource leaves out, or cannot write, is not taken from its managers.
  where:
  - '^(Namespace|ValidatingAdmissionPolicy|ServiceCIDR) .*managedFields'
  - '^(Pod|PersistentVolume|ServiceAccount) \| (ephemeralcontainers|resize|status) .*managedFields'
- why: The source of a claim's volume has two names and one manager.
  where:
  - '^PersistentVolumeClaim .*f:dataSource'
- why: An element of a list without the key that it needs has managers, too.
  where:
  - '^ServiceAccount .*secrets.*managedFields'
- why: Whoever applies or replaces a daemon set does not become the manager of an annotation that only the server writes.
  where:
  - '^DaemonSet .*managedFields\[fabric8'
- why: The generation is the server's.
  where:
  - '"generation":5'
- why: A scale tells its replicas though they are 0.
  where:
  - '\| scale \| .*\|\| spec'
- why: Some tables tell more.
  where:
  - '^(ServiceAccount|IPAddress|CSIStorageCapacity) .*\|\| (columnDefinitions|rows)'
  - '^DaemonSet .*deprecated\.daemonset\.template\.generation here 1, there nothing'
- why: Addresses, uids and names that a table shows are new each time.
  where:
  - '^(Service|Job|CertificateSigningRequest) \| (read|list) .*rows\[\]\.cells'
- why: More can be selected.
  where:
  - 'is not a known field selector'
  - '^PodCertificateRequest .*field label not supported: metadata\.namespace'
- why: Expressions, and what depends on other objects, are looked at when everything else is sound.
  where:
  - '^ResourceClaim .*adminAccess here nothing'
  - 'Policy .*\|\| fault in spec\.(validations|auditAnnotations|matchConditions)\[\]\.(e|valueE)xpression here nothing'
- why: The service of a webhook is called by its own names; Kubernetes confuses its name with its namespace.
  where:
  - 'WebhookConfiguration .*\|\| fault in webhooks\[\]\.clientConfig\.service\.name'
- why: A refusal names the object that it is about.
  where:
  - '\|\| (name|group|kind) here \S+, there nothing$'
- why: Names are made of sound beginnings only, whether or not one is given as well.
  where:
  - '"generateName":"G_"\} \|\| +here refused'
- why: No version in which objects are stored can be forgotten.
  where:
  - '^CustomResourceDefinition \| status .*status\.storedVersions'
- why: Below the items of a list, a definition's schema is kept as it was sent, and judged with the rest of it.
  where:
  - '^CustomResourceDefinition .*(l\.items|n\.minimum|versions\.subresources\.status)'
- why: Definitions and namespaces are deleted as everything else is, with a generation, a grace period and what becomes of dependents.
  where:
  - '^(CustomResourceDefinition|Namespace) \| delete .*(deletionGracePeriodSeconds|generation|finalizers|kind here)'
- why: Fields that no program fills in any more, or not yet, are kept.
  where:
  - '^Node \| status \| status\.config '
- why: What is wrong with the families of a service's addresses is told in another order.
  where:
  - '^Service .*\|\| fault in spec\.ipFamil'
- why: An update that changes what may not change is refused; which further faults are named differs.
  where:
  - '^Pod \| resize .*\|\| (fault in|reason|name|kind|group)'
  - '^PersistentVolume .*\|\| fault in nodeAffinity'
  - '^(Job|ResourceClaim|Pod|IngressClass|VolumeAttributesClass|PersistentVolumeClaim) \| (update|apply|JSON patch|merge patch|strategic patch) .*\|\| fault in'
- why: Bytes are text in base64, and no list of numbers.
  where:
  - 'expected base64-encoded bytes, found a list'
  - '^CertificateSigningRequest \| create \| spec\.request \| a list'
  - '^PodCertificateRequest \| create \| spec\.stubPKCS10Request \| a list'
- why: Nakhoda has resources, roles and flows of its own beside Kubernetes'.
  where:
  - '^\(start\) .*(nakhoda|\.version here v1, there nothing)'
- why: The rules of roles that gather others are there at once; Kubernetes' controller writes them a moment later.
  where:
  - '^\(start\) .*/clusterroles .*items\[(admin|edit|view)\]\.rules'
- why: The API server is the manager of its own defaults.
  where:
  - '^\(start\) .*managedFields'
- why: The hash is that of the version in which this server stores.
  where:
  - '^\(start\) .*storageVersionHash'
- why: OpenAPI v3 describes resources, and has no documents for discovery alone.
  where:
  - '^\(start\) .*serverRelativeURL'
- why: Parameters of features that are off by default are not described.
  where:
  - '^\(start\) .*parameters\.(shardSelector|ignoreStoreReadErrorWithClusterBreakingPotential)'
- why: Only the kinds are told in which options and events of watches are used; a union is told by its rules.
  where:
  - '^\(start\) .*(DeleteOptions|WatchEvent)\.x-kubernetes-group-version-kind'
  - '^\(start\) .*x-kubernetes-unions'
- why: Small things of the OpenAPI document that no client asks for.
  where:
  - '^\(start\) .*parameters\.(pretty|path) '
  - '^\(start\) .*(CustomResourceSubresources|version\.Info|caBundle|granular)'
  - '^\(start\) .*paths\./api/v1/namespaces/\{name\}\.delete\.responses'
- why: An autoscaler's use of processors, as the older version tells it, is not told again in an annotation.
  where:
  - '^HorizontalPodAutoscaler\(autoscaling/v1\) \| status .*current-metrics'
- why: Nakhoda also serves the resource metrics API, which Kubernetes leaves to metrics-server, and the subresource pods/scheduling.
  where:
  - '^\(start\) .*(metrics\.k8s\.io|io\.k8s\.metrics\.|pods/\{name\}/scheduling|groups\[\]\.versions\[\]\.version here v1beta1, there nothing)'
- why: An apply to an existing object may leave out the name, as it could until Kubernetes 1.36.
  where:
  - '\| apply \| metadata(\.name)? .*there refused with 400: the name of the object .* was undeterminable'
- why: The response to a binding or an eviction names the pod, as it did until Kubernetes 1.36.
  where:
  - '^Pod \| (binding|eviction) .*\|\| details\.(kind|name) here \S+, there nothing$'
- why: A required field that is missing also breaks a second rule, and the two errors are listed in another order.
  where:
  - '^HorizontalPodAutoscaler.*\|\| fault in spec\.maxReplicas here FieldValueInvalid, there FieldValueRequired'
  - '^RuntimeClass .*\|\| fault in handler here FieldValueInvalid, there FieldValueRequired'
- why: A value that the server sets or drops has no manager.
  where:
  - '^DeviceTaintRule \|[^|]*\| spec\.taint\.timeAdded .*\|\| metadata\.managedFields'
  - '^(PersistentVolumeClaim|CSINode) \| status \| status\.(healthStatus|storageHealth) .*\|\| metadata\.managedFields'
- why: Kubernetes fills this column only in wide output, so it is a wide column here.
  where:
  - '^PodCertificateRequest .*\|\| columnDefinitions\[\]\.priority here 1, there 0'
- why: A CSINode's status is always empty, and is left out because the official Java client for Kubernetes 1.36 rejects it.
  where:
  - '^CSINode .*\|\| \S*status here nothing, there \{\}$'
# As callers without full rights: KIND | access | REQUEST | as CALLER || MORE ALLOWED or less allowed, here CODE, there CODE
- why: >-
    The agent is also its node's service proxy, DNS server and NetworkPolicy enforcer, so a node may read what kube-proxy, CoreDNS
    and a network plugin read.
  where:
  - '^(Endpoints|EndpointSlice|Namespace|NetworkPolicy|Node|ServiceCIDR) \| access \| (list|watch|list all namespaces) \| as node \|\|'
  - '^(Node \| access \| get|\(guard\) \| access \| get the far node) \| as node \|\|'
  - '^\(path\) \| access \| GET /api/v1/watch/namespaces/default \| as node \|\|'
  - '^\(path\) \| access \| \w+ /api/v1/(watch/)?namespaces/default(/namespaces|/nodes|/nodes/far)? \| as node \|\| MORE ALLOWED here 40[45],'
- why: A path with an empty segment, a dot segment or an encoded slash is rejected with 400 before authentication.
  where:
  - '^\(path\) \| access \| \w+ \S*(//|/\.\.?[/ ]|%2[eF]|%00).* here 400,'
- why: A path that neither server has is denied here before it is looked up.
  where:
  - '^\(path\) \| access \| \w+ /api/v1/(watch|proxy/\S+) \|.* less allowed here 40[13], there (404|500)'
- why: /healthz/ is the same path as /healthz, which everyone may read.
  where:
  - '^\(path\) \| access \| GET /healthz/ \|'
- why: A list that selects two names is authorized for the first. It is empty, since no object has both.
  where:
  - '^\(guard\) \| access \| list Secrets by two names \| as node \|\|'
- why: An invalid object is rejected before admission can deny it.
  where:
  - '^\(guard\) \| access \| (create a mirror pod with a (token|resource claim)|evict a far pod under a near name) \|.* here (400|422), there 403'
- why: A certificate request with two common names is invalid here.
  where:
  - '^\(guard\) \| access \| request a certificate with two common names \|.* here 422,'
- why: A value of the wrong type is rejected by both. Kubernetes gives another reason for it, or reports a duplicate less often.
  where:
  - '^\(random\) .*\|\| fault in \S+ here FieldValueTypeInvalid, there FieldValue(Invalid|NotSupported)$'
  - '^\(random\) .*\|\| fault in \S+ here FieldValueDuplicate, there nothing$'
- why: Kubernetes truncates a fractional multipleOf when it validates a default that is an integer, and rejects the definition.
  where:
  - '^\(random\) \| define .* there refused with 422: .*factor MultipleOf declared for .* must be positive'
- why: An empty list, and an empty field named metadata, have other entries in managedFields. The stored values are the same.
  where:
  - '^\(random\) .*\|\| metadata\.managedFields\S*\.f:metadata(\.\.)? here nothing, there \{\}$'
  - '^\(random\) \| apply .* to .*\[\][^|]*\|\| metadata\.managedFields\[second\]'
- why: >-
    Known gap: server-side apply treats null in a custom resource as if the field were left out, unless it is nullable. Kubernetes
    removes the value, keeps it or rejects the request, depending on the field's type.
  where:
  - '^\(random\) \| apply .* to [^|]*null[^|]*\|\|'

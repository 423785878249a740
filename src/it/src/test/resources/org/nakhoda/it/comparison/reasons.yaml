# Why some responses differ from Kubernetes'. "where" has regular expressions, which are searched for in a difference of this form:
#   KIND | TOPIC | PLACE | VARIANT || FIELD here …, there …
- why: A CRD is accepted during the write, not by a controller afterwards, so the response already has its status.
  where:
  - '^CustomResourceDefinition .*\|\| (items\[ships.e.com\]\.|rows.*|fault in )?(status\.|(object\.)?metadata\.managedFields\[kube-apiserver\])'
- why: Errors name the fields as they were sent. Kubernetes uses the names of its internal types for some.
  where:
  - '^CustomResourceDefinition .*\|\| fault in spec\.(version |versions\[|subresources|validation|additionalPrinterColumns|selectableFields)'
  - '^Event\(events.* \|\| (group|fault in (involvedObject|regarding|message|note|series))'
  - '\|\| fault in metadata\.ownerReferences(\[\])?\.'
  - '^Service .*\|\| fault in spec\.[lL]oadBalancerSourceRanges'
  - '^RuntimeClass .*\|\| fault in overhead\.'
  - '^Event\(events.* \|\| fault in reportingController'
  - '^CSIDriver .*\|\| fault in spec\.attach'
  - '^PodCertificateRequest .*\|\| fault in status\.conditions\.?\[\]\.type'
  - 'Policy(Binding)? .*\|\| fault in spec\.match(Constraints|Resources)\.resourceRules\.operations'
- why: >-
    The API server writes this status or finalizer. In Kubernetes a controller does, and the reference server runs without
    controllers.
  where:
  - '^(ValidatingAdmissionPolicy|ServiceCIDR|FlowSchema) .*\|\| (items\[x\]\.|rows.*object\.)?(status|metadata\.(finalizers|managedFields\[(kube-apiserver|api-priority)))'
  - '^ServiceCIDR \| delete '
- why: The two servers have different administrators, addresses and token audiences.
  where:
  - '^CertificateSigningRequest .*\|\| (items\[x\]\.)?spec\.(uid|username|groups)'
  - 'serverAddress here'
  - '^ServiceAccount \| token .*spec\.audiences'
- why: Kubernetes fails with 500. Here the request succeeds, or is a client error (4xx).
  where:
  - '\|\| code here 4\d\d, there 5\d\d'
  - 'here accepted, there refused with 5\d\d'
- why: An invalid value is reported before conflicts are.
  where:
  - '^Deployment \| apply \| spec\.template\.spec\.containers \| another by another #0 \|\| (reason|fault)'
  - '\| apply \| .* another by another.*\|\| (code here 400, there 409|reason here BadRequest, there Conflict|fault in \..* there FieldManagerConflict)'
- why: An empty value that equals an absent one has no manager, causes no conflict, and is no change.
  where:
  - 'managedFields.*f:(rules|endpoints|ports|drivers|limits|requests) here nothing, there \{\}'
  - '\| apply .*managedFields\[(first|second)\].*f:(spec|group) here \{\}, there nothing'
  - '^IPAddress \| apply .*parentRef\.group'
  - '^Event\(v1\) \| .*managedFields\[fabric8'
  - '^HorizontalPodAutoscaler.* must specify at least one Policy'
  - '^(ResourceSlice|PodDisruptionBudget) .*(\| null #0|selector\.matchLabels\.a \| null) \|\| spec'
  - '^RuntimeClass \| apply .*\|\| overhead here nothing'
  - '^Ingress \| apply \| spec\.defaultBackend\.service \| another \|\|  here accepted'
  - '^(Deployment|PriorityClass) .*\|\| .*(\.spec\.paused|\.globalDefault|f:paused|f:globalDefault)'
  - 'managedFields\[second\]\.time here nothing'
  - '^NetworkPolicy .*\|\| metadata\.(generation here 1, there 2|managedFields\[(fabric8|\w+\]\.fieldsV1\.f:spec\.f:egress))'
- why: A rejection has no warnings.
  where:
  - '\|\| warnings of a rejection here nothing, there \d'
- why: A dry run has no resourceVersion, because nothing was stored.
  where:
  - 'resourceVersion":"5"} \|\| metadata.resourceVersion here nothing'
- why: Reviews are not stored, so they have no managedFields.
  where:
  - 'Review \| create .*\|\| (metadata|kind)'
  - '^ServiceAccount \| token .*\|\| metadata'
- why: Quantities are always stored in canonical form.
  where:
  - '\| (01|\+1|9e99)( #\d)* \|\| \S+ here [\d.e]+, there (01|\+1|9e99)$'
- why: Kubernetes' ratio of limits overflows for a quantity this large.
  where:
  - '^LimitRange \| create \| [^|]* \| 9e99 #0 \|\| .*maxLimitRequestRatio'
- why: An index has only digits. Go also accepts a plus sign.
  where:
  - '^Job \| create \| spec\.successPolicy\.rules\.succeededIndexes \| \+1 #0 \|\|  here refused'
- why: Kubernetes validates the volumes of a StatefulSet's claim templates in random order, so their indexes vary between requests.
  where:
  - '^StatefulSet \| [^|]* \| spec\.volumeClaimTemplates .*\|\| fault in spec\.template\.spec\.volumes\[\]\.\S+ here (nothing, there FieldValueRequired|FieldValueRequired, there nothing)$'
- why: Privileged containers are allowed, as with kubeadm. The reference server runs without --allow-privileged.
  where:
  - '\|\| fault in \S+\.securityContext\.privileged here nothing, there FieldValueForbidden$'
- why: A LimitRange needs a name. Kubernetes generates one.
  where:
  - '^LimitRange \| create \| metadata(\.name)? .*here refused with 422, there accepted: .*metadata\.name: Required'
- why: A CertificateSigningRequest's spec has managers, although it is immutable.
  where:
  - '^CertificateSigningRequest .*(managedFields|conflict with "first")'
- why: A write to a subresource does not change the managers of fields that it omits or cannot write.
  where:
  - '^(Namespace|ValidatingAdmissionPolicy|ServiceCIDR) .*managedFields'
  - '^(Pod|PersistentVolume|ServiceAccount) \| (ephemeralcontainers|resize|status) .*managedFields'
- why: A claim's dataSource and dataSourceRef have the same manager.
  where:
  - '^PersistentVolumeClaim .*f:dataSource'
- why: An object keeps its managedFields although a list element lacks its key.
  where:
  - '^ServiceAccount .*secrets.*managedFields'
- why: A client does not become the manager of a DaemonSet's template generation annotation, which the server writes.
  where:
  - '^DaemonSet .*managedFields\[fabric8'
- why: A client cannot set metadata.generation.
  where:
  - '"generation":5\} \|\| metadata\.generation here nothing, there 5$'
- why: A Scale has spec.replicas even if it is 0.
  where:
  - '\| scale \| .*\|\| spec( here nothing, there \{\}|\.replicas here 0, there nothing)$'
- why: Some tables have more columns.
  where:
  - '^(ServiceAccount|IPAddress|CSIStorageCapacity) .*\|\| (columnDefinitions|rows)'
  - '^DaemonSet .*deprecated\.daemonset\.template\.generation here 1, there nothing'
- why: These table cells have generated addresses, UIDs or user names.
  where:
  - '^(Service|Job|CertificateSigningRequest) \| (read|list) .*rows\[\]\.cells'
- why: More field selectors are supported.
  where:
  - 'is not a known field selector'
  - '^PodCertificateRequest .*field label not supported: metadata\.namespace'
- why: CEL expressions and references to other objects are checked only if the rest is valid.
  where:
  - '^ResourceClaim .*adminAccess here nothing'
  - 'Policy .*\|\| fault in spec\.(validations|auditAnnotations|matchConditions)\[\]\.(e|valueE)xpression here nothing'
- why: Kubernetes swaps the name and the namespace in errors about a webhook's Service.
  where:
  - 'WebhookConfiguration .*\|\| fault in webhooks\[\]\.clientConfig\.service\.name'
- why: An error's details name the object.
  where:
  - '\|\| (name|group|kind) here \S+, there nothing$'
- why: generateName is validated even if name is set.
  where:
  - '"generateName":"G_"\} \|\| +here refused'
- why: status.storedVersions cannot be set to null.
  where:
  - '^CustomResourceDefinition \| status .*status\.storedVersions'
- why: Parts of a CRD's schema are stored as they were sent, and validated with the rest.
  where:
  - '^CustomResourceDefinition .*(l\.items|n\.minimum|versions\.subresources\.status)'
- why: CRDs and namespaces are deleted like other objects, with a generation, a grace period and a propagation policy.
  where:
  - '^(CustomResourceDefinition|Namespace) \| delete .*(deletionGracePeriodSeconds|generation|finalizers|kind here)'
- why: A Node's obsolete status.config is kept.
  where:
  - '^Node \| status \| status\.config '
- why: Errors in a Service's IP families are reported in another order.
  where:
  - '^Service .*\|\| fault in spec\.ipFamil'
- why: Both reject a change of an immutable field, but list different further errors.
  where:
  - '^Pod \| resize .*\|\| (fault in|reason|name|kind|group)'
  - '^PersistentVolume .*\|\| fault in nodeAffinity'
  - '^(Job|ResourceClaim|Pod|IngressClass|VolumeAttributesClass|PersistentVolumeClaim) \| (update|apply|JSON patch|merge patch|strategic patch) .*\|\| fault in'
- why: Bytes must be a base64 string. Go also accepts a list of numbers.
  where:
  - 'expected base64-encoded bytes, found a list'
  - '^CertificateSigningRequest \| create \| spec\.request \| a list'
  - '^PodCertificateRequest \| create \| spec\.stubPKCS10Request \| a list'
- why: Nakhoda has additional resources, roles and FlowSchemas.
  where:
  - '^\(start\) .*(nakhoda|\.version here v1, there nothing)'
- why: Aggregated ClusterRoles have their rules at once. In Kubernetes a controller writes them.
  where:
  - '^\(start\) .*/clusterroles .*items\[(admin|edit|view)\]\.rules'
- why: The API server is the manager of its own defaults.
  where:
  - '^\(start\) .*managedFields'
- why: storageVersionHash is that of the version that this server stores.
  where:
  - '^\(start\) .*storageVersionHash'
- why: OpenAPI v3 describes resources, and has no documents for discovery alone.
  where:
  - '^\(start\) .*serverRelativeURL'
- why: Parameters of features that are off by default are not described.
  where:
  - '^\(start\) .*parameters\.(shardSelector|ignoreStoreReadErrorWithClusterBreakingPotential)'
- why: OpenAPI lists DeleteOptions and WatchEvent for fewer groups, and has no x-kubernetes-unions.
  where:
  - '^\(start\) .*(DeleteOptions|WatchEvent)\.x-kubernetes-group-version-kind'
  - '^\(start\) .*x-kubernetes-unions'
- why: Minor details of the OpenAPI document differ.
  where:
  - '^\(start\) .*parameters\.(pretty|path) '
  - '^\(start\) .*(CustomResourceSubresources|version\.Info|caBundle|granular)'
  - '^\(start\) .*paths\./api/v1/namespaces/\{name\}\.delete\.responses'
- why: In autoscaling/v1, the current CPU utilization is not repeated in an annotation.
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
- why: A value of the wrong type is rejected by both. Kubernetes lists other errors for it.
  where:
  - '^\(random\) .*\|\| fault in \S+ here FieldValueTypeInvalid, there FieldValue(Invalid|NotSupported)$'
  - '^\(random\) .*\|\| fault in \S+ here FieldValueDuplicate, there nothing$'
  - '^\(random\) .*\|\| fault in (<nil>|\S+\[\]) here (nothing|FieldValueDuplicate), there FieldValueInvalid$'
  - '^\(random\) .*"format":"duration".*\[null\].*\|\| fault in \S+ here FieldValueTypeInvalid, there nothing$'
- why: Kubernetes truncates a fractional multipleOf when it validates an integer, and rejects it. It also loses precision at 1e20.
  where:
  - '^\(random\) \| define .* there refused with 422: .*factor MultipleOf declared for .* must be positive'
  - '^\(random\) .*"multipleOf":0\.5.*\|\| ( here accepted, .*(factor MultipleOf declared|1e\+20.*multiple of)|fault in \S+ here nothing, there FieldValueInvalid$)'
- why: An empty list, an emptied spec and an empty field named metadata have other entries in managedFields. The stored values are the same.
  where:
  - '^\(random\) .*\|\| metadata\.managedFields\S*\.f:metadata(\.\.)? here nothing, there \{\}$'
  - '^\(random\) \| merge patch .*null\} \|\| metadata\.managedFields\S*\.f:spec(\.\.)? '
  - '^\(random\) \| apply .* to .*\[\][^|]*\|\| metadata\.managedFields\[second\]'
- why: >-
    Known gap: server-side apply treats null in a custom resource as if the field were left out, unless it is nullable. Kubernetes
    removes the value, keeps it or rejects the request, depending on the field's type.
  where:
  - '^\(random\) \| apply .* to [^|]*null[^|]*\|\|'

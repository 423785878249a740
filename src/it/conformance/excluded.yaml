# Kubernetes' e2e tests that `run-conformance --wide` and `--dra` do not run. "tests" are regular expressions, found in a test's name.
# They must be valid in both Go and Java. A test counts towards the first reason that matches it.
- why: Not enabled on a default cluster
  tests: ['\[(Alpha|BetaOffByDefault|Feature:OffByDefault|Feature:CBOR|Feature:StorageVersionAPI|Feature:CoordinatedLeaderElection)\]', '\[DRA\] .*with v1beta[12] API']
- why: Node ports on 127.0.0.1 are an alpha feature of kube-proxy's nftables mode too
  tests: ['\[Feature:(LocalhostNodePorts|KubeProxyNFAcct)\]']
- why: Marked as flaky or as an example by Kubernetes
  tests: ['\[(Flaky|Feature:Example)\]']
- why: Needs Windows
  tests: ['\[sig-windows\]', '\[Feature:Windows']
- why: Needs a cloud provider or one of its add-ons
  tests:
  - '\[Driver: (pd\.csi\.storage\.gke\.io|azure-disk|azure-file|vsphere|cinder|aws|gcepd)\]'
  - '\[Provider:'
  - '\[Feature:(LoadBalancer|StorageProvider|KubeDNSAutoscaler|KubeletCredentialProviders|NodeProblemDetector|GPUDevicePlugin|Kind)\]'
- why: Needs SSH to the nodes, mostly to restart their programs
  tests: ['\[Disruptive\]']
- why: Enters the namespaces of the host's process 1, which belongs to the test machine and not to a node
  tests:
  - '\[Driver: local\]'
  - 'PersistentVolumes-(local|expansion)'
  - 'Mount propagation should'
  - 'SCTP (HostPort|service)'
  - '\[Feature:(RuntimeHandler|KubeletInUserNamespace)\]'
  - 'RuntimeClass should run a Pod requesting a RuntimeClass with scheduling'
- why: Needs a route to the internet
  tests: ['\[Feature:Networking-(IPv4|IPv6|DNS)\]']
- why: Needs SELinux, AppArmor, NFS, iSCSI, SCTP, XFS or huge pages in the test machine's kernel
  tests:
  - '\[Feature:(SELinux|SCTPConnectivity|VolumeSourceXFS|DownwardAPIHugePages)\]'
  - 'AppArmor load'
  - '\[Driver: (nfs|nfs3|iscsi)\]'
  - 'PersistentVolumes NFS'
  - 'DynamicProvisioner External'
- why: Needs the image of the CSI host-path driver, whose source is not available as a Go module
  tests: ['\[Driver: csi-hostpath\]', 'CSI Mock', 'Volume metrics (PVC|Ephemeral) ', 'MutableCSINodeAllocatableCount']
- why: Needs CoreDNS, as the cluster's DNS server or in a test image
  tests: ['DNS configMap nameserver', 'DNS should support configurable pod resolv\.conf']
- why: Needs the image of Kubernetes' sample device plugin, which run-conformance does not build
  tests:
  - 'must prefer device plugin over DRA|on dra nodes and device plugin nodes|after device plugin uninstall'
  - 'supports extended resources together with ResourceClaim'
- why: Needs the image of CockroachDB
  tests: ['should creating a working CockroachDB cluster']
- why: Needs a lowered oom_score_adj or a dummy link, which the test machine does not allow
  tests: ['Resize .*[gG]uaranteed qos', 'PrivilegedPod .*should enable privileged commands']
- why: Expects the names of Kubernetes' own programs and start-up hooks in a response
  tests: ['health handlers should contain necessary checks', '\[Feature:NodeLogQuery\] should return the kubelet logs']
- why: Load tests that need more than two cores
  tests:
  - '\[Feature:(HPA|Networking-Performance|PerformanceDNS|RegularResourceUsageTracking|ExperimentalResourceUsageTracking)\]'
  - '\[Feature:(ComprehensiveNamespaceDraining|PodGarbageCollector)\]'

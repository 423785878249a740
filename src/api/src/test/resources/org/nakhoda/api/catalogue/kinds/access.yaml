- kind: rbac.authorization.k8s.io/v1 ClusterRole
  columns: Name, Created At
  valid: {metadata: {name: "a:b"}, rules: [{verbs: [get], apiGroups: [""], resources: [pods]}]}
  faults:
    "rules[0].verbs": {rules: [{apiGroups: [""], resources: [pods]}]}
    "rules[0].nonResourceURLs": {rules: [{verbs: [get], apiGroups: [""], resources: [pods], nonResourceURLs: [/x]}]}
    aggregationRule.clusterRoleSelectors: {aggregationRule: {clusterRoleSelectors: []}}
- kind: rbac.authorization.k8s.io/v1 Role
  columns: Name, Created At
  valid: {metadata: {name: a, namespace: team}, rules: [{verbs: [get], apiGroups: [""], resources: [pods]}]}
  faults:
    "rules[0].resources": {rules: [{verbs: [get], apiGroups: [""]}]}
    "rules[0].nonResourceURLs": {rules: [{verbs: [get], nonResourceURLs: [/x]}]}
- kind: rbac.authorization.k8s.io/v1 ClusterRoleBinding
  columns: Name, Role, Age, Users*, Groups*, ServiceAccounts*
  valid: {metadata: {name: a}, roleRef: {kind: ClusterRole, name: r}, subjects: [{kind: User, name: u}]}
  defaults: {roleRef: {apiGroup: rbac.authorization.k8s.io}, subjects: [{kind: User, name: u, apiGroup: rbac.authorization.k8s.io}]}
  faults:
    roleRef.kind: {roleRef: {kind: Role}}
    roleRef.name: {roleRef: {name: null}}
    "subjects[0].namespace": {subjects: [{kind: ServiceAccount, name: s}]}
    "subjects[0].kind": {subjects: [{kind: Odd, name: s}]}
  frozen:
    - {patch: {roleRef: {name: other}}, field: roleRef}
- kind: rbac.authorization.k8s.io/v1 RoleBinding
  columns: Name, Role, Age, Users*, Groups*, ServiceAccounts*
  valid: {metadata: {name: a, namespace: team}, roleRef: {kind: Role, name: r}}
  defaults: {roleRef: {apiGroup: rbac.authorization.k8s.io}}
  faults:
    roleRef.kind: {roleRef: {kind: Odd}}
  frozen:
    - {patch: {roleRef: {name: other}}, field: roleRef}
- kind: certificates.k8s.io/v1 CertificateSigningRequest
  short: csr
  columns: Name, Age, SignerName, Requestor, RequestedDuration, Condition
  valid: &csr
    metadata: {name: a}
    spec:
      request: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlIR01HNENBUUF3RERFS01BZ0dBMVVFQXd3QllUQlpNQk1HQnlxR1NNNDlBZ0VHQ0NxR1NNNDlBd0VIQTBJQQpCSzJVdjhhUTBQYmZzU0MzRXBYekxJaW9CVXRMZW9qOGlwZ2hWSkNKMDlzQ29sbnAzb0l0TStiVVZPdkE0SWY2CjYzVlRMWU1NR09rUHV2ZWN1MFNrMkthZ0FEQUtCZ2dxaGtqT1BRUURBZ05JQURCRkFpQm84dEtrZklDeUxTOFIKb295cFp6Q0ZndWwyMlN2ZUlleGdCSFJuUWdlUGR3SWhBSlkzTmdSK3VLOEdKMkpyNVo4UVFmcE8xeXE1NnhOdQpJYklDazFsUmVRYmsKLS0tLS1FTkQgQ0VSVElGSUNBVEUgUkVRVUVTVC0tLS0tCg==
      signerName: example.com/signer
      usages: [client auth]
  faults:
    spec.request: {spec: {request: YWJj}}
    "spec.request ": {spec: {request: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUEwR0NTcUdTSWIzRFFFQgotLS0tLUVORCBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0K}}
    "spec.signerName  ": {spec: {signerName: kubernetes.io/legacy-unknown}}
    spec.usages: {spec: {usages: []}}
    "spec.usages[0]": {spec: {usages: [odd]}}
    "spec.usages[1]": {spec: {usages: [any, any]}}
    spec.signerName: {spec: {signerName: signer}}
    "spec.signerName ": {spec: {signerName: local/signer}}
    spec.expirationSeconds: {spec: {expirationSeconds: 599}}
- kind: certificates.k8s.io/v1 ClusterTrustBundle
  columns: Name, SignerName
  valid:
    metadata: {name: "example.com:s:a"}
    spec:
      signerName: example.com/s
      trustBundle: |
        -----BEGIN CERTIFICATE-----
        MIIBdjCCAR2gAwIBAgIUA/yGAETUIsLu6P+aJ97Fn4LzOkEwCgYIKoZIzj0EAwIw
        ETEPMA0GA1UEAwwGc2FtcGxlMB4XDTI2MTIyOTAxNDc0N1oXDTM2MTIyNjAxNDc0
        N1owETEPMA0GA1UEAwwGc2FtcGxlMFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAE
        RAuDGXn+CAJZMk4sohefcEB1ZTOElXYDHtsZiC6/q2aMNMAn3uTPHOEVg5O0LCI4
        m2Gtu/tggja5kJV4uL1xjaNTMFEwHQYDVR0OBBYEFENovFCL7gQWlbThCv8+XPeK
        hOekMB8GA1UdIwQYMBaAFENovFCL7gQWlbThCv8+XPeKhOekMA8GA1UdEwEB/wQF
        MAMBAf8wCgYIKoZIzj0EAwIDRwAwRAIgSvlI9mQ53h/0XrC8OUZ1knwDjII5pRYJ
        LgVpHpgL/qACICEGkN5ooXIk0LEgB8o70a3m+LB0yPqB15PqLuvMGFXG
        -----END CERTIFICATE-----
  faults:
    metadata.name: {metadata: {name: a}}
    spec.signerName: {spec: {signerName: example/s}}
    spec.trustBundle: {spec: {trustBundle: text}}
  frozen:
    - {patch: {spec: {signerName: example.com/t}}, field: spec.signerName}
    - {patch: {spec: {trustBundle: text}}, field: spec.trustBundle}
- kind: certificates.k8s.io/v1 PodCertificateRequest
  columns: Name, PodName, ServiceAccountName, NodeName, SignerName, State, UnverifiedUserAnnotations*
  valid:
    metadata: {name: r, namespace: team}
    spec:
      signerName: example.com/s
      podName: p
      podUID: u1
      serviceAccountName: a
      serviceAccountUID: u2
      nodeName: n1
      nodeUID: u3
      stubPKCS10Request: MIHMMHMCAQAwETEPMA0GA1UEAwwGc2FtcGxlMFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAERAuDGXn+CAJZMk4sohefcEB1ZTOElXYDHtsZiC6/q2aMNMAn3uTPHOEVg5O0LCI4m2Gtu/tggja5kJV4uL1xjaAAMAoGCCqGSM49BAMCA0kAMEYCIQDqhNFvrPOMYX6hhrnflqiLhMALDmYLt9KTri8VeLJ14gIhAMBPVISPJ1M8BsA5TWeKlIWkcAcvzh9zfxhwmnnm1NVX
  defaults: {spec: {maxExpirationSeconds: 86400}}
  faults:
    spec.podUID: {spec: {podUID: ""}}
    spec.maxExpirationSeconds: {spec: {maxExpirationSeconds: 3599}}
    "spec.maxExpirationSeconds ": {spec: {signerName: kubernetes.io/s, maxExpirationSeconds: 86401}}
    spec.stubPKCS10Request: {spec: {stubPKCS10Request: AAAA}}
    spec.unverifiedUserAnnotations: {spec: {unverifiedUserAnnotations: {plain: b}}}
  frozen:
    - {patch: {spec: {podName: q}}, field: spec}

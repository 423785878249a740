# What each team has. Requests for one object name "probe".
---
{apiVersion: v1, kind: Namespace, metadata: {name: '${team}'}}
---
{apiVersion: v1, kind: ServiceAccount, metadata: {name: probe, namespace: '${team}'}}
---
{apiVersion: v1, kind: Secret, metadata: {name: probe, namespace: '${team}'}, data: {value: '${secret}'}}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: probe, namespace: '${team}', labels: {owner: '${marker}'}}
data: {index.html: '${marker}'}
---
apiVersion: v1
kind: Pod
metadata: {name: probe, namespace: '${team}', labels: {app: probe}}
spec:
  nodeName: ${node}
  serviceAccountName: probe
  tolerations: [{operator: Exists}]
  volumes:
  - {name: page, configMap: {name: probe}}
  - {name: secret, secret: {secretName: probe}}
  containers:
  - name: web
    image: localhost/nakhoda/demo:1
    command: [httpd, -f, -p, '80', -h, /page]
    ports: [{containerPort: 80}]
    volumeMounts: [{name: page, mountPath: /page}, {name: secret, mountPath: /secret}]
---
apiVersion: v1
kind: Service
metadata: {name: probe, namespace: '${team}'}
spec: {selector: {app: probe}, ports: [{port: 80}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: probe, namespace: '${team}'}
spec:
  replicas: 0
  selector: {matchLabels: {app: idle}}
  template:
    metadata: {labels: {app: idle}}
    spec: {containers: [{name: idle, image: 'localhost/nakhoda/demo:1'}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: '${marker}', namespace: '${team}'}
spec:
  replicas: 0
  selector: {matchLabels: {app: marked}}
  template:
    metadata: {labels: {app: marked}}
    spec: {containers: [{name: idle, image: 'localhost/nakhoda/demo:1'}]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: probe, namespace: '${team}'}
rules: [{apiGroups: [''], resources: [configmaps], verbs: [get]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: probe, namespace: '${team}'}
roleRef: {kind: Role, name: probe}
---
apiVersion: certificates.k8s.io/v1
kind: PodCertificateRequest
metadata: {name: probe, namespace: '${team}'}
spec:
  signerName: example.test/probe
  podName: elsewhere
  podUID: p
  serviceAccountName: default
  serviceAccountUID: a
  nodeName: elsewhere
  nodeUID: e
  stubPKCS10Request: MIHMMHMCAQAwETEPMA0GA1UEAwwGc2FtcGxlMFkwEwYHKoZIzj0CAQYIKoZIzj0DAQcDQgAERAuDGXn+CAJZMk4sohefcEB1ZTOElXYDHtsZiC6/q2aMNMAn3uTPHOEVg5O0LCI4m2Gtu/tggja5kJV4uL1xjaAAMAoGCCqGSM49BAMCA0kAMEYCIQDqhNFvrPOMYX6hhrnflqiLhMALDmYLt9KTri8VeLJ14gIhAMBPVISPJ1M8BsA5TWeKlIWkcAcvzh9zfxhwmnnm1NVX

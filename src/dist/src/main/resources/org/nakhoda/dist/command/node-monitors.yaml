# Finds the nodes by the Service that the Prometheus Operator keeps for kubelets.
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: nakhoda-nodes
  labels: {app.kubernetes.io/part-of: nakhoda}
spec:
  namespaceSelector: {matchNames: [kube-system]}
  selector:
    matchLabels: {app.kubernetes.io/name: kubelet}
  endpoints:
  - port: https-metrics
    scheme: http
    relabelings:
    - {sourceLabels: [__address__], regex: '(.+):\d+', targetLabel: __address__, replacement: '${1}:10249'}
    - {targetLabel: job, replacement: kube-proxy}
  - port: https-metrics
    scheme: http
    relabelings:
    - {sourceLabels: [__address__], regex: '(.+):\d+', targetLabel: __address__, replacement: '${1}:9153'}
    - {targetLabel: job, replacement: coredns}

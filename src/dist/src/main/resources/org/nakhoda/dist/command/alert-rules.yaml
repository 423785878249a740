apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: nakhoda
  labels: {app.kubernetes.io/part-of: nakhoda}
spec:
  groups:
  - name: nakhoda
    rules:
    - alert: NakhodaNoLeader
      expr: |-
        max by (cluster) (nakhoda_store_epoch) == 0
      for: 1m
      labels: {severity: critical}
      annotations:
        summary: No master is the leader, so the API rejects all writes.
        description: "Start a majority of the masters, and check them with `nakhoda masters`."
    - alert: NakhodaMasterUnreachable
      expr: |-
        nakhoda_master_contact_seconds > 30
        and on (instance) nakhoda_store_epoch > 0
      for: 2m
      labels: {severity: warning}
      annotations:
        summary: The leader has lost contact with a master.
        description: "Master {{ $labels.member }} has been silent for {{ $value | humanizeDuration }}. Run `nakhoda status` on it."
    - alert: NakhodaQuorumAtRisk
      expr: |-
        count by (cluster, instance) (nakhoda_master_contact_seconds > 30)
          >= floor((count by (cluster, instance) (nakhoda_master_epoch) - 1) / 2)
        and on (instance) nakhoda_store_epoch > 0
      for: 10m
      labels: {severity: critical}
      annotations:
        summary: The loss of one more master would stop all writes.
        description: "Restore or replace the masters that `nakhoda masters` shows as unreachable."
    - alert: NakhodaReplicationLag
      expr: |-
        nakhoda_master_lag_bytes > 64 * 1024 * 1024
        and on (instance) nakhoda_store_epoch > 0
      for: 10m
      labels: {severity: warning}
      annotations:
        summary: A master's database is falling behind.
        description: "Master {{ $labels.member }} lacks {{ $value | humanize1024 }}B of the write-ahead log. Check its disk and network."
    - alert: NakhodaDataLoss
      expr: |-
        increase(nakhoda_store_data_losses_total[1h]) > 0
      labels: {severity: critical}
      annotations:
        summary: The database has lost acknowledged writes.
        description: "The log of master {{ $labels.instance }} names the revisions. Check the external database's failover."
    - alert: NakhodaDiskFull
      expr: |-
        nakhoda_store_disk_low == 1
      for: 1m
      labels: {severity: critical}
      annotations:
        summary: The leader rejects writes because its disk is nearly full.
        description: "Free space in the data directory of {{ $labels.instance }}, or lower history-size."
    - alert: NakhodaObjectMemoryHigh
      expr: |-
        nakhoda_store_object_bytes / (nakhoda_store_object_limit_bytes > 0) > 0.8
      for: 15m
      labels: {severity: warning}
      annotations:
        summary: The leader will soon reject new objects.
        description: "Objects use {{ $value | humanizePercentage }} of their memory. Delete some, or raise master-heap."
    - alert: NakhodaHistoryShortened
      expr: |-
        increase(nakhoda_store_history_trims_total[1h]) > 0
      labels: {severity: info}
      annotations:
        summary: The history has reached its size limit.
        description: "The busiest namespaces have less history than history-age. Raise history-size to keep it."
    - alert: NakhodaCertificateExpiring
      expr: |-
        nakhoda_certificate_expiration_timestamp_seconds - time() < 14 * 86400
      for: 15m
      labels: {severity: warning}
      annotations:
        summary: A certificate of a master has not been renewed.
        description: "{{ $labels.file }} on {{ $labels.instance }} expires in {{ $value | humanizeDuration }}. Run `nakhoda doctor` there."
    - alert: NakhodaAuditEventsLost
      expr: |-
        increase(apiserver_audit_error_total[15m]) > 0
      labels: {severity: warning}
      annotations:
        summary: Audit events are being lost.
        description: "The log of master {{ $labels.instance }} says why the {{ $labels.plugin }} backend failed."
    - alert: NakhodaConfigReloadFailed
      expr: |-
        max by (cluster, instance) ({__name__=~"apiserver_auth.*_automatic_reload_last_timestamp_seconds", status="failure"})
          > time() - 3600
      labels: {severity: warning}
      annotations:
        summary: A changed configuration file is invalid.
        description: "Master {{ $labels.instance }} keeps its previous authentication or authorization configuration, and would not start again. Its log names the errors."

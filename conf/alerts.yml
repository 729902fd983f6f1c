# Alert rules for Prometheus, which prometheus.yml reads. The node's documentation says what to do about each, under
# "Monitor a node".

groups:
  - name: parley
    rules:
      - alert: ParleyDown
        expr: up{job="parley"} == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} does not respond."
      - alert: ParleyNotWritable
        expr: parley_store_writable == 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "{{ $labels.instance }} rejects writes: parley doctor says why."
      - alert: ParleyWarning
        expr: parley_warnings > 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} shows the warning {{ $labels.code }}."
      - alert: ParleyDiskLow
        expr: parley_store_disk_free < 4 * parley_store_disk_free_min and parley_store_disk_free > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "The disk of {{ $labels.instance }} is nearly full."
      - alert: ParleyDiskFilling
        expr: predict_linear(parley_store_disk_free[6h], 7 * 86400) < parley_store_disk_free_min and parley_store_disk_free offset 6h > 0
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: "The disk of {{ $labels.instance }} is full within a week."
      - alert: ParleyCertificateExpiring
        expr: parley_certificate_remaining_seconds < clamp_max(parley_certificate_lifetime_seconds / 6, 14 * 86400)
        for: 10m
        labels: { severity: critical }
        annotations:
          summary: "The certificate of {{ $labels.instance }} expires soon: parley doctor says why it is not renewed."
      - alert: ParleyBackupOld
        expr: time() - (parley_survival_timestamp_seconds{fact="backup"} > 0) > 2 * 86400
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "The last backup of {{ $labels.instance }} is more than two days old."
      - alert: ParleyNetworkAtRisk
        expr: parley_survival_risk == 2
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: "The network of {{ $labels.instance }} has a single point of failure ({{ $labels.fact }}): parley doctor says what to do."
      - alert: ParleyInternalErrors
        expr: increase(parley_http_refusals_total{code="internal"}[5m]) > 0
        labels: { severity: warning }
        annotations:
          summary: "Requests to {{ $labels.instance }} failed by a fault of the node. Please report it."
      - alert: ParleyOverloaded
        expr: increase(parley_http_refusals_total{code="overloaded"}[5m]) > 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} is too small, or its disk too slow."
      - alert: ParleyMemoryShort
        expr: parley_http_memory_waiting > 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "Clients of {{ $labels.instance }} ask for more than the Java heap has room for."
      - alert: ParleyWriterBehind
        expr: parley_store_queued > 8192
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "The writer of {{ $labels.instance }} does not keep up."
      - alert: ParleyEventLoopLate
        expr: max without (loop) (parley_event_loop_delay_seconds) > 0.1
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "The cores of {{ $labels.instance }} have too much to do."
      - alert: ParleyAlone
        expr: sum without (direction) (parley_network_peers) == 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} has no peers. Remove this rule for a node that is meant to be alone."
      - alert: ParleyDiffers
        expr: max without (domain) (min without (peer) (parley_sync_equal_age_seconds)) > 300
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "No peer is in sync with {{ $labels.instance }}."
      - alert: ParleyNotReplicated
        expr: sum without (outcome) (increase(parley_replication_records_total{outcome!="replicated"}[5m])) > 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "Clients of {{ $labels.instance }} wait for a second node, and none confirms their writes."
      - alert: ParleySilentPeers
        expr: parley_network_silent_peers > 0
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "A peer of {{ $labels.instance }} does not respond, though it was connected again."
      - alert: ParleyCatchingUp
        expr: parley_network_catching_up == 1
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} has fetched messages for an hour and is not done."
      - alert: ParleyForgedRecords
        expr: increase(parley_sync_records_total{outcome="refused"}[15m]) > 0
        labels: { severity: info }
        annotations:
          summary: "A peer of {{ $labels.instance }} sends forged records. It is banned if it continues."
      - alert: ParleySlowCommits
        expr: max without (quantile) (parley_store_commit_seconds{quantile="0.99"}) > 1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "Records wait for a second and more until {{ $labels.instance }} has stored them."
      - alert: ParleyClock
        expr: increase(parley_http_refusals_total{code="stale_timestamp"}[15m]) > 100
        labels: { severity: warning }
        annotations:
          summary: "Many requests to {{ $labels.instance }} have a wrong time: look at its clock."

# Each alert rule with series that set it off, and with others that do not:
# promtool test rules src/test/prometheus/alerts_test.yml

rule_files:
  - ../../../conf/alerts.yml

evaluation_interval: 1m

tests:
  - interval: 1m
    input_series:
      - series: 'up{job="parley",instance="a"}'
        values: '0x10'
    alert_rule_test:
      - eval_time: 2m
        alertname: ParleyDown
        exp_alerts:
          - exp_labels: { instance: "a", job: "parley", severity: "critical" }
            exp_annotations:
              summary: "a does not respond."
  - interval: 1m
    input_series:
      - series: 'up{job="parley",instance="a"}'
        values: '1x10'
    alert_rule_test:
      - eval_time: 2m
        alertname: ParleyDown
        exp_alerts: []
  - interval: 1m
    input_series:
      - series: 'parley_store_writable{instance="a"}'
        values: '0x10'
    alert_rule_test:
      - eval_time: 2m
        alertname: ParleyNotWritable
        exp_alerts:
          - exp_labels: { instance: "a", severity: "critical" }
            exp_annotations:
              summary: "a rejects writes: parley doctor says why."
  - interval: 1m
    input_series:
      - series: 'parley_store_writable{instance="a"}'
        values: '1x10'
    alert_rule_test:
      - eval_time: 2m
        alertname: ParleyNotWritable
        exp_alerts: []
  - interval: 1m
    input_series:
      - series: 'parley_warnings{instance="a",code="no_peers"}'
        values: '1x20'
    alert_rule_test:
      - eval_time: 11m
        alertname: ParleyWarning
        exp_alerts:
          - exp_labels: { code: "no_peers", instance: "a", severity: "warning" }
            exp_annotations:
              summary: "a shows the warning no_peers."
  - interval: 1m
    input_series:
      - series: 'parley_warnings{instance="a",code="no_peers"}'
        values: '0x20'
    alert_rule_test:
      - eval_time: 11m
        alertname: ParleyWarning
        exp_alerts: []
  - interval: 1m
    input_series:
      - series: 'parley_store_disk_free{instance="a"}'
        values: '300x10'
      - series: 'parley_store_disk_free_min{instance="a"}'
        values: '100x10'
    alert_rule_test:
      - eval_time: 6m
        alertname: ParleyDiskLow
        exp_alerts:
          - exp_labels: { instance: "a", severity: "warning" }
            exp_annotations:
              summary: "The disk of a is nearly full."
  - interval: 1m
    input_series:
      - series: 'parley_store_disk_free{instance="a"}'
        values: '500x10'
      - series: 'parley_store_disk_free_min{instance="a"}'
        values: '100x10'
    alert_rule_test:
      - eval_time: 6m
        alertname: ParleyDiskLow
        exp_alerts: []
  - interval: 1m
    input_series:
      - series: 'parley_store_disk_free{instance="a"}'
        values: '1000000-200x500'
      - series: 'parley_store_disk_free_min{instance="a"}'
        values: '100x500'
    alert_rule_test:
      - eval_time: 8h
        alertname: ParleyDiskFilling
        exp_alerts:
          - exp_labels: { instance: "a", severity: "warning" }
            exp_annotations:
              summary: "The disk of a is full within a week."
  - interval: 1m
    input_series:
      - series: 'parley_store_disk_free{instance="a"}'
        values: '1000000-1x500'
      - series: 'parley_store_disk_free_min{instance="a"}'
        values: '100x500'
    alert_rule_test:
      - eval_time: 8h
        alertname: ParleyDiskFilling
        exp_alerts: []
  - interval: 1m
    input_series:
      - series: 'parley_survival_timestamp_seconds{fact="backup",instance="a"}'
        values: '3600x3100'
      - series: 'parley_survival_timestamp_seconds{fact="backup",instance="never"}'
        values: '0x3100'
    alert_rule_test:
      - eval_time: 48h
        alertname: ParleyBackupOld
        exp_alerts: []
      - eval_time: 50h
        alertname: ParleyBackupOld
        exp_alerts:
          - exp_labels: { instance: "a", fact: "backup", severity: "warning" }
            exp_annotations:
              summary: "The last backup of a is more than two days old."
  - interval: 1m
    input_series:
      - series: 'parley_survival_risk{instance="a",fact="root_key"}'
        values: '2x90'
      - series: 'parley_survival_risk{instance="a",fact="admins"}'
        values: '1x90'
    alert_rule_test:
      - eval_time: 30m
        alertname: ParleyNetworkAtRisk
        exp_alerts: []
      - eval_time: 70m
        alertname: ParleyNetworkAtRisk
        exp_alerts:
          - exp_labels: { instance: "a", fact: "root_key", severity: "warning" }
            exp_annotations:
              summary: "The network of a has a single point of failure (root_key): parley doctor says what to do."
  - interval: 1m
    input_series:
      - series: 'parley_http_refusals_total{instance="a",code="internal"}'
        values: '0+1x10'
    alert_rule_test:
      - eval_time: 5m
        alertname: ParleyInternalErrors
        exp_alerts:
          - exp_labels: { code: "internal", instance: "a", severity: "warning" }
            exp_annotations:
              summary: "Requests to a failed by a fault of the node. Please report it."
  - interval: 1m
    input_series:
      - series: 'parley_http_refusals_total{instance="a",code="internal"}'
        values: '7x10'
    alert_rule_test:
      - eval_time: 5m
        alertname: ParleyInternalErrors
        exp_alerts: []
  - interval: 1m
    input_series:
      - series: 'parley_http_refusals_total{instance="a",code="overloaded"}'
        values: '0+1x20'
    alert_rule_test:
      - eval_time: 10m
        alertname: ParleyOverloaded
        exp_alerts:
          - exp_labels: { code: "overloaded", instance: "a", severity: "warning" }
            exp_annotations:
              summary: "a is too small, or its disk too slow."
  - interval: 1m
    input_series:
      - series: 'parley_http_refusals_total{instance="a",code="overloaded"}'
        values: '7x20'
    alert_rule_test:
      - eval_time: 10m
        alertname: ParleyOverloaded
        exp_alerts: []
  - interval: 1m
    input_series:
      - series: 'parley_http_memory_waiting{instance="a"}'
        values: '3x10'
    alert_rule_test:
      - eval_time: 2m
        alertname: ParleyMemoryShort
        exp_alerts:
          - exp_labels: { instance: "a", severity: "warning" }
            exp_annotations:
              summary: "Clients of a ask for more than the Java heap has room for."
  - interval: 1m
    input_series:
      - series: 'parley_http_memory_waiting{instance="a"}'
        values: '0x10'
    alert_rule_test:
      - eval_time: 2m
        alertname: ParleyMemoryShort
        exp_alerts: []
  - interval: 1m
    input_series:
      - series: 'parley_store_queued{instance="a"}'
        values: '9000x10'
    alert_rule_test:
      - eval_time: 2m
        alertname: ParleyWriterBehind
        exp_alerts:
          - exp_labels: { instance: "a", severity: "warning" }
            exp_annotations:
              summary: "The writer of a does not keep up."
  - interval: 1m
    input_series:
      - series: 'parley_store_queued{instance="a"}'
        values: '8000x10'
    alert_rule_test:
      - eval_time: 2m
        alertname: ParleyWriterBehind
        exp_alerts: []
  - interval: 1m
    input_series:
      - series: 'parley_event_loop_delay_seconds{instance="a",loop="0"}'
        values: '0.2x10'
    alert_rule_test:
      - eval_time: 2m
        alertname: ParleyEventLoopLate
        exp_alerts:
          - exp_labels: { instance: "a", severity: "warning" }
            exp_annotations:
              summary: "The cores of a have too much to do."
  - interval: 1m
    input_series:
      - series: 'parley_event_loop_delay_seconds{instance="a",loop="0"}'
        values: '0.05x10'
    alert_rule_test:
      - eval_time: 2m
        alertname: ParleyEventLoopLate
        exp_alerts: []
  - interval: 1m
    input_series:
      - series: 'parley_network_peers{instance="a",direction="inbound"}'
        values: '0x10'
    alert_rule_test:
      - eval_time: 6m
        alertname: ParleyAlone
        exp_alerts:
          - exp_labels: { instance: "a", severity: "warning" }
            exp_annotations:
              summary: "a has no peers. Remove this rule for a node that is meant to be alone."
  - interval: 1m
    input_series:
      - series: 'parley_network_peers{instance="a",direction="inbound"}'
        values: '1x10'
    alert_rule_test:
      - eval_time: 6m
        alertname: ParleyAlone
        exp_alerts: []
  - interval: 1m
    input_series:
      - series: 'parley_sync_equal_age_seconds{instance="a",domain="message",peer="x"}'
        values: '400x10'
      - series: 'parley_sync_equal_age_seconds{instance="a",domain="message",peer="y"}'
        values: '500x10'
    alert_rule_test:
      - eval_time: 6m
        alertname: ParleyDiffers
        exp_alerts:
          - exp_labels: { instance: "a", severity: "warning" }
            exp_annotations:
              summary: "No peer is in sync with a."
  - interval: 1m
    input_series:
      - series: 'parley_sync_equal_age_seconds{instance="a",domain="message",peer="x"}'
        values: '400x10'
      - series: 'parley_sync_equal_age_seconds{instance="a",domain="message",peer="y"}'
        values: '5x10'
    alert_rule_test:
      - eval_time: 6m
        alertname: ParleyDiffers
        exp_alerts: []
  - interval: 1m
    input_series:
      - series: 'parley_replication_records_total{instance="a",outcome="timeout"}'
        values: '0+1x20'
    alert_rule_test:
      - eval_time: 12m
        alertname: ParleyNotReplicated
        exp_alerts:
          - exp_labels: { instance: "a", severity: "warning" }
            exp_annotations:
              summary: "Clients of a wait for a second node, and none confirms their writes."
  - interval: 1m
    input_series:
      - series: 'parley_replication_records_total{instance="a",outcome="replicated"}'
        values: '0+100x20'
      - series: 'parley_replication_records_total{instance="a",outcome="timeout"}'
        values: '0 3x20'
    alert_rule_test:
      - eval_time: 12m
        alertname: ParleyNotReplicated
        exp_alerts: []
  - interval: 1m
    input_series:
      - series: 'parley_network_silent_peers{instance="a"}'
        values: '1x20'
    alert_rule_test:
      - eval_time: 11m
        alertname: ParleySilentPeers
        exp_alerts:
          - exp_labels: { instance: "a", severity: "warning" }
            exp_annotations:
              summary: "A peer of a does not respond, though it was connected again."
  - interval: 1m
    input_series:
      - series: 'parley_network_silent_peers{instance="a"}'
        values: '0x20'
    alert_rule_test:
      - eval_time: 11m
        alertname: ParleySilentPeers
        exp_alerts: []
  - interval: 1m
    input_series:
      - series: 'parley_network_catching_up{instance="a"}'
        values: '1x100'
    alert_rule_test:
      - eval_time: 61m
        alertname: ParleyCatchingUp
        exp_alerts:
          - exp_labels: { instance: "a", severity: "warning" }
            exp_annotations:
              summary: "a has fetched messages for an hour and is not done."
  - interval: 1m
    input_series:
      - series: 'parley_network_catching_up{instance="a"}'
        values: '0x100'
    alert_rule_test:
      - eval_time: 61m
        alertname: ParleyCatchingUp
        exp_alerts: []
  - interval: 1m
    input_series:
      - series: 'parley_sync_records_total{instance="a",outcome="refused"}'
        values: '0+1x10'
    alert_rule_test:
      - eval_time: 5m
        alertname: ParleyForgedRecords
        exp_alerts:
          - exp_labels: { instance: "a", outcome: "refused", severity: "info" }
            exp_annotations:
              summary: "A peer of a sends forged records. It is banned if it continues."
  - interval: 1m
    input_series:
      - series: 'parley_sync_records_total{instance="a",outcome="refused"}'
        values: '7x10'
    alert_rule_test:
      - eval_time: 5m
        alertname: ParleyForgedRecords
        exp_alerts: []
  - interval: 1m
    input_series:
      - series: 'parley_store_commit_seconds{instance="a",quantile="0.99"}'
        values: '2x10'
    alert_rule_test:
      - eval_time: 6m
        alertname: ParleySlowCommits
        exp_alerts:
          - exp_labels: { instance: "a", severity: "warning" }
            exp_annotations:
              summary: "Records wait for a second and more until a has stored them."
  - interval: 1m
    input_series:
      - series: 'parley_store_commit_seconds{instance="a",quantile="0.99"}'
        values: '0.01x10'
    alert_rule_test:
      - eval_time: 6m
        alertname: ParleySlowCommits
        exp_alerts: []
  - interval: 1m
    input_series:
      - series: 'parley_http_refusals_total{instance="a",code="stale_timestamp"}'
        values: '0+20x20'
    alert_rule_test:
      - eval_time: 15m
        alertname: ParleyClock
        exp_alerts:
          - exp_labels: { code: "stale_timestamp", instance: "a", severity: "warning" }
            exp_annotations:
              summary: "Many requests to a have a wrong time: look at its clock."
  - interval: 1m
    input_series:
      - series: 'parley_http_refusals_total{instance="a",code="stale_timestamp"}'
        values: '0+1x20'
    alert_rule_test:
      - eval_time: 15m
        alertname: ParleyClock
        exp_alerts: []
  - interval: 1m
    input_series:
      - series: 'parley_certificate_remaining_seconds{instance="a"}'
        values: '864000x20'
      - series: 'parley_certificate_lifetime_seconds{instance="a"}'
        values: '7776000x20'
    alert_rule_test:
      - eval_time: 15m
        alertname: ParleyCertificateExpiring
        exp_alerts:
          - exp_labels: { instance: "a", severity: "critical" }
            exp_annotations:
              summary: "The certificate of a expires soon: parley doctor says why it is not renewed."
  - interval: 1m
    input_series:
      - series: 'parley_certificate_remaining_seconds{instance="a"}'
        values: '259200x20'
      - series: 'parley_certificate_lifetime_seconds{instance="a"}'
        values: '576000x20'
    alert_rule_test:
      - eval_time: 15m
        alertname: ParleyCertificateExpiring
        exp_alerts: []
  - interval: 1m
    input_series:
      - series: 'parley_certificate_remaining_seconds{instance="a"}'
        values: 'NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN'
      - series: 'parley_certificate_lifetime_seconds{instance="a"}'
        values: 'NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN NaN'
    alert_rule_test:
      - eval_time: 15m
        alertname: ParleyCertificateExpiring
        exp_alerts: []

# Each alert rule with series that set it off, and with others that do not:
# promtool test rules src/test/deployment/prometheus/alerts_test.yml

rule_files:
  - ../../../../conf/alerts.yml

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
      - eval_time: 6m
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

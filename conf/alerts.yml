# Alert rules for Prometheus, which prometheus.yml reads. They are few, because a node checks its own health. Its
# documentation says what to do about each, under "Monitoring".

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
        # Less than the ten minutes for which a node shows an incident.
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "{{ $labels.instance }} shows the warning {{ $labels.code }}."
      - alert: ParleyNetworkAtRisk
        expr: parley_survival_risk == 2
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: "The network of {{ $labels.instance }} has a single point of failure ({{ $labels.fact }}): parley doctor says what to do."

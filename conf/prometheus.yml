global:
  scrape_interval: 10s

rule_files: [alerts.yml]

scrape_configs:
  - job_name: parley
    static_configs:
      # The address in the node's http.metrics_listen, as in compose.yaml. Without that setting a node serves no metrics.
      - targets: ["node:9464"]

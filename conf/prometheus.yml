global:
  scrape_interval: 10s

rule_files: [alerts.yml]

scrape_configs:
  - job_name: parley
    static_configs:
      # A node with metrics on their own listener, as in compose.yaml. Without one, use its HTTP port.
      - targets: ["node:9464"]

global:
  scrape_interval: 10s

rule_files: [alerts.yml]

scrape_configs:
  - job_name: parley
    static_configs:
      # A node with metrics on their own listener, as in compose.yaml. The HTTP port serves them only to the
      # node's own machine, and not at all behind a proxy.
      - targets: ["node:9464"]

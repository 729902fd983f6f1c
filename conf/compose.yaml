# A node with monitoring: docker compose -f conf/compose.yaml up --build
# Node http://localhost:3000, Prometheus http://localhost:9090, Grafana http://localhost:3001 (admin / admin).
# The node founds a private network. `docker compose -f conf/compose.yaml logs node` shows the link for its first admin.

services:
  node:
    build:
      context: ..
      dockerfile: conf/Dockerfile
    ports:
      - "127.0.0.1:3000:3000"
      # For other nodes, together with the settings below:
      # - "4001:4001"
    environment:
      # Reachable for Prometheus inside this network; the port is not published.
      PARLEY_HTTP_METRICS_LISTEN: "0.0.0.0:9464"
      # Where people reach the node; links begin with it.
      PARLEY_HTTP_URL: "http://localhost:3000"
      # To join a private network instead of founding one: see src/main/resources/docs/run/private.md.
      # PARLEY_JOIN: "https://other.example.org/#join=…"
      # To let the network's other nodes connect:
      # PARLEY_P2P_LISTEN: "/ip4/0.0.0.0/tcp/4001"
      # In a container the node does not know its public address:
      # PARLEY_P2P_ANNOUNCE: "/dns4/node.example.org/tcp/4001"
    volumes:
      - node-data:/data
    read_only: true
    tmpfs:
      # Without exec, native libraries are unpacked in the data directory.
      - /tmp:exec,mode=1777
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    stop_grace_period: 60s
    restart: unless-stopped

  prometheus:
    image: prom/prometheus:v3.5.0
    ports:
      - "127.0.0.1:9090:9090"
    volumes:
      - ./prometheus.yml:/etc/prometheus/prometheus.yml:ro
      - ./alerts.yml:/etc/prometheus/alerts.yml:ro
      - prometheus-data:/prometheus
    restart: unless-stopped

  grafana:
    image: grafana/grafana:12.1.0
    ports:
      - "127.0.0.1:3001:3000"
    configs:
      - source: datasource
        target: /etc/grafana/provisioning/datasources/parley.yaml
      - source: dashboards
        target: /etc/grafana/provisioning/dashboards/parley.yaml
    volumes:
      - ./grafana/parley.json:/var/lib/grafana/dashboards/parley.json:ro
      - grafana-data:/var/lib/grafana
    depends_on: [prometheus]
    restart: unless-stopped

configs:
  datasource:
    content: |
      apiVersion: 1
      datasources:
        - name: Prometheus
          uid: prometheus
          type: prometheus
          access: proxy
          url: http://prometheus:9090
          isDefault: true
  dashboards:
    content: |
      apiVersion: 1
      providers:
        - name: Parley
          type: file
          options:
            path: /var/lib/grafana/dashboards

volumes:
  node-data:
  prometheus-data:
  grafana-data:

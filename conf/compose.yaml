# One node with HTTPS, and a TURN relay for calls. In this directory:
#   echo PARLEY_DOMAIN=chat.example.org > .env
#   docker compose up --build -d
#   docker compose logs node       # shows the link for the first admin
# `docker compose --profile monitoring up -d` adds Prometheus (http://localhost:9090) and Grafana
# (http://localhost:3001, admin / admin).

name: parley

services:
  node:
    build:
      context: ..
      dockerfile: conf/Dockerfile
    ports:
      - "80:80"
      - "443:443"
    # Any other setting can go there too, such as PARLEY_JOIN=LINK to join a network instead of founding one.
    env_file:
      - path: .env
        required: false
    environment:
      PARLEY_DOMAIN: ${PARLEY_DOMAIN:?write PARLEY_DOMAIN=chat.example.org, with your own name, into conf/.env}
      PARLEY_BACKUP_DIRECTORY: /backups
      # Reachable for Prometheus inside this network; the port is not published.
      PARLEY_HTTP_METRICS_LISTEN: "0.0.0.0:9464"
      PARLEY_TURN_BACKEND: ${PARLEY_TURN_BACKEND-turn:${TURN_PORT:-3478}}
      PARLEY_TURN_SECRET_FILE: ${PARLEY_TURN_SECRET_FILE-/turn/secret}
    # The node does not wait for the relay: chat works without it.
    depends_on:
      turn-secret:
        condition: service_completed_successfully
    networks: [default, turn]
    volumes:
      - turn-secret:/turn:ro
      - node-data:/data
      - node-backups:/backups
      - node-cache:/var/cache/parley
    # The node is not root. Docker allows it ports 80 and 443 by default, other engines do not.
    sysctls:
      net.ipv4.ip_unprivileged_port_start: 0
    ulimits:
      nofile: 65536
    read_only: true
    tmpfs:
      # Without exec, native libraries are unpacked in the data directory.
      - /tmp:exec,mode=1777
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    stop_grace_period: 60s
    restart: unless-stopped

  # See docs/run/calls.md. Relayed packets stay on the loopback interface of this container. Never give it the host's
  # network: members could then reach the host's UDP services.
  turn:
    build:
      context: ..
      dockerfile: conf/Dockerfile
    entrypoint: [sh, -c]
    command:
      - exec /usr/lib/parley/start-turn /tmp --listening-port=${TURN_PORT:-3478} ${TURN_OPTIONS:-} </turn/secret
    ports:
      - "${TURN_PORT:-3478}:${TURN_PORT:-3478}/udp"
    depends_on:
      turn-secret:
        condition: service_completed_successfully
    networks: [turn]
    volumes:
      - turn-secret:/turn:ro
    tmpfs:
      - /tmp:mode=1777
    ulimits:
      nofile: 16384
    mem_limit: 512m
    healthcheck:
      disable: true
    read_only: true
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    # As process 1, coturn ignores SIGTERM. It has no state to save.
    stop_signal: SIGKILL
    restart: unless-stopped

  # Generates the secret that the node and the relay share, and exits.
  turn-secret:
    build:
      context: ..
      dockerfile: conf/Dockerfile
    entrypoint: [sh, -c]
    command:
      - test -s /turn/secret || od -An -N32 -tx1 /dev/urandom | tr -dc 0-9a-f >/turn/secret
    network_mode: none
    volumes:
      - turn-secret:/turn
    healthcheck:
      disable: true
    read_only: true
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]

  # See docs/build/gateway.md. Other services reach it at http://bot:8081.
  bot:
    profiles: [bot]
    build:
      context: ..
      dockerfile: conf/Dockerfile
    command: >-
      bot --key /data/bot.json --listen 0.0.0.0:8081 --quiet ${BOT_OPTIONS:-}
    ports:
      - "127.0.0.1:8081:8081"
    volumes:
      - bot-data:/data
    # The check of the image is for a node.
    healthcheck:
      disable: true
    read_only: true
    tmpfs:
      - /tmp:exec,mode=1777
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    restart: unless-stopped

  prometheus:
    profiles: [monitoring]
    image: prom/prometheus:v3.5.0
    ports:
      - "127.0.0.1:9090:9090"
    volumes:
      - ./prometheus.yml:/etc/prometheus/prometheus.yml:ro
      - ./alerts.yml:/etc/prometheus/alerts.yml:ro
      - prometheus-data:/prometheus
    restart: unless-stopped

  grafana:
    profiles: [monitoring]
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

networks:
  turn:

volumes:
  node-data:
  node-backups:
  node-cache:
  turn-secret:
  bot-data:
  prometheus-data:
  grafana-data:

# One node behind a reverse proxy that you already run. It has no relay for calls. In this directory:
#   echo PARLEY_HTTP_URL=https://chat.example.org > .env
#   docker compose -f compose.proxy.yaml up --build -d
#   docker compose -f compose.proxy.yaml logs node       # shows the link for the first admin

name: parley

services:
  node:
    build:
      context: ..
      dockerfile: conf/Dockerfile
    # Only the proxy may reach this port, since the node trusts its X-Forwarded-For.
    ports:
      - "127.0.0.1:3000:3000"
    env_file:
      - path: .env
        required: false
    environment:
      PARLEY_HTTP_URL: ${PARLEY_HTTP_URL:?write PARLEY_HTTP_URL=https://chat.example.org, with your own name, into conf/.env}
      PARLEY_HTTP_TRUST_FORWARDED_FOR: "true"
      PARLEY_BACKUP_DIRECTORY: /backups
    volumes:
      - node-data:/data
      - node-backups:/backups
    read_only: true
    tmpfs:
      - /tmp:exec,mode=1777
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    stop_grace_period: 60s
    restart: unless-stopped

volumes:
  node-data:
  node-backups:

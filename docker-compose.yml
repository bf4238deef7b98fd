# One node: its six services, each in a container of its own. Only the gateway meets the outside.
#
#   docker compose up -d                       starts the node, and compiles it on first use
#   docker compose exec gateway mesh status    runs a mesh command
#
# COMPOSE_PROFILES=observability in .env adds Prometheus and Grafana, and the profile "web" adds Caddy.
# The node's settings go into settings/mesh.properties. docs/compose.md is the guide. Compose 1.29 and later can read this file.

x-service: &service
  # Our images are built or loaded here. In a public registry, these names could belong to anybody.
  pull_policy: never
  restart: unless-stopped
  user: "10001:10001"
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  pids_limit: 512
  # A stopping gateway drains its relay for up to six seconds.
  stop_grace_period: 30s
  # Native libraries are unpacked to /tmp and run from there.
  tmpfs: ["/tmp:exec,nosuid,nodev,size=128m,mode=1777"]
  logging: &logging
    driver: json-file
    options: {max-size: 10m, max-file: "3"}

# Docker forwards the name of a stopped service to the host's DNS, which an internal network cannot reach.
x-quick-lookups: &quick-lookups ["timeout:1", "attempts:1"]

x-after-files: &after-files
  files: {condition: service_healthy}

x-build: &build
  context: .
  dockerfile: Dockerfile

x-settings: &settings
  MESH_SETTINGSFILE: /etc/nonos-mesh/mesh.properties
  SERVER_ADDRESS: 0.0.0.0
  MESH_REALM: ${MESH_REALM:-nonos}
  MESH_CYCLESECONDS: ${MESH_CYCLE_SECONDS:-60}
  MESH_LOCAL_MODE: network
  MESH_LOCAL_HOST: 0.0.0.0
  MESH_LOCAL_TARGETS_GATEWAY: gateway:9640
  MESH_LOCAL_TARGETS_DISCOVERY: discovery:9641
  MESH_LOCAL_TARGETS_TRUST: trust:9642
  MESH_LOCAL_TARGETS_ROUTING: routing:9643
  MESH_LOCAL_TARGETS_GOSSIP: gossip:9644
  MESH_LOCAL_TARGETS_STATE: state:9645

# For the three services that prove or verify receipts: the others refuse a setting that is not theirs.
x-proof-settings: &proof-settings
  MESH_PROOF_GROTH16_ENABLED: ${MESH_GROTH16:-false}
  MESH_PROOF_GROTH16_DEPTH: ${MESH_GROTH16_DEPTH:-20}

services:
  gateway:
    <<: *service
    depends_on: *after-files
    image: sovereign-mesh/gateway:${MESH_VERSION:-0.7.0}
    build:
      <<: *build
      args: &build-args
        BUILD_IMAGE: ${MESH_BUILD_IMAGE:-maven:3-eclipse-temurin-25-noble}
        SERVICE: gateway
    mem_limit: 832m
    environment:
      <<: *settings
      # Published on the host's loopback address only, see below; Prometheus asks for it by name.
      MESH_GATEWAY_ADMINADDRESS: 0.0.0.0
      MESH_GATEWAY_ADMINHOSTS: gateway
      MESH_GATEWAY_ADMINNETWORKTRUSTED: "true"
      # This port serves only metrics and health. docs/monitoring.md shows how to publish it.
      MESH_GATEWAY_METRICSADDRESS: 0.0.0.0
      MESH_GATEWAY_METRICSPORT: ${MESH_METRICS_PORT:-0}
      MESH_GATEWAY_HEALTHMINPEERS: ${MESH_MIN_PEERS:-0}
      # Sites and SOCKS. Their URLs contain the port, so it is the same on the host.
      MESH_GATEWAY_SOCKSPORT: ${MESH_SITE_PORT:-40513}
      MESH_GATEWAY_SOCKSFORHOST: "true"
      # A site listens on all addresses of the container, even if the host publishes it only on loopback.
      MESH_GATEWAY_CHECKSITEHOSTS: "true"
      MESH_GATEWAY_RUNTIMESOCKET: /run/nonos-mesh-runtime/socket
      MESH_GATEWAY_ADVERTISEDENDPOINTS: ${MESH_ADVERTISED:-}
      MESH_GATEWAY_PUBLISHEDPORT: ${MESH_LINK_PORT:-40511}
      MESH_GATEWAY_ZONES_OPENQUOTABYTES: ${MESH_MIRROR_QUOTA:-0}
      # The node follows these labels (docs/rollouts.md).
      MESH_GATEWAY_FOLLOWS: ${MESH_FOLLOWS:-}
      # With /run/mesh-secrets/NAME here, the keys in the file secrets/NAME close the mesh.
      MESH_REALM_KEY_FILE: ${MESH_REALM_KEY_FILE:-}
      # Listens only if there is a URL, and is not published: Caddy forwards to it.
      MESH_GATEWAY_WEB_URL: ${MESH_WEB_URL:-}
      MESH_GATEWAY_WEB_CONTACT: ${MESH_WEB_CONTACT:-}
      MESH_GATEWAY_WEB_ADDRESS: 0.0.0.0
    networks: [local, peers]
    ports:
      - "${MESH_LINK_PORT:-40511}:40511/tcp"
      - "${MESH_BEACON_PORT:-40512}:40512/udp"
      - "127.0.0.1:${MESH_ADMIN_PORT:-8640}:8640/tcp"
      - "127.0.0.1:${MESH_SITE_PORT:-40513}:${MESH_SITE_PORT:-40513}/tcp"
    volumes:
      - gateway:/var/lib/nonos-mesh
      - local-token:/run/nonos-mesh
      - settings:/etc/nonos-mesh:ro
      - runtime:/run/nonos-mesh-runtime:ro
      - secrets:/run/mesh-secrets:ro
      - releases:/releases

  # Runs capsules: no key, no token, no network.
  runtime:
    <<: *service
    image: sovereign-mesh/runtime:${MESH_VERSION:-0.7.0}
    build:
      <<: *build
      args: *build-args
    entrypoint: [/opt/mesh/runtime]
    network_mode: none
    mem_limit: 1g
    healthcheck:
      test: ["CMD", "/opt/mesh/runtime", "check"]
      interval: 15s
      timeout: 15s
      retries: 3
    volumes:
      - runtime:/run/nonos-mesh-runtime

  discovery:
    <<: *service
    depends_on: *after-files
    image: sovereign-mesh/discovery:${MESH_VERSION:-0.7.0}
    build:
      <<: *build
      args: {<<: *build-args, SERVICE: discovery}
    mem_limit: 384m
    environment:
      <<: *settings
      MESH_DISCOVERY_UNICASTTARGETS: ${MESH_UNICAST_TARGETS:-}
    networks: [local]
    dns_opt: *quick-lookups
    volumes:
      - discovery:/var/lib/nonos-mesh
      - local-token:/run/nonos-mesh:ro
      - settings:/etc/nonos-mesh:ro

  trust:
    <<: *service
    depends_on: *after-files
    image: sovereign-mesh/trust:${MESH_VERSION:-0.7.0}
    build:
      <<: *build
      args: {<<: *build-args, SERVICE: trust}
    mem_limit: 384m
    environment:
      <<: [*settings, *proof-settings]
    networks: [local]
    dns_opt: *quick-lookups
    volumes:
      - trust:/var/lib/nonos-mesh
      - local-token:/run/nonos-mesh:ro
      - settings:/etc/nonos-mesh:ro

  routing:
    <<: *service
    depends_on: *after-files
    image: sovereign-mesh/routing:${MESH_VERSION:-0.7.0}
    build:
      <<: *build
      args: {<<: *build-args, SERVICE: routing}
    mem_limit: 384m
    environment:
      <<: *settings
    networks: [local]
    dns_opt: *quick-lookups
    volumes:
      - routing:/var/lib/nonos-mesh
      - local-token:/run/nonos-mesh:ro
      - settings:/etc/nonos-mesh:ro

  gossip:
    <<: *service
    depends_on: *after-files
    image: sovereign-mesh/gossip:${MESH_VERSION:-0.7.0}
    build:
      <<: *build
      args: {<<: *build-args, SERVICE: gossip}
    mem_limit: 384m
    environment:
      <<: [*settings, *proof-settings]
    networks: [local]
    dns_opt: *quick-lookups
    volumes:
      - gossip:/var/lib/nonos-mesh
      - local-token:/run/nonos-mesh:ro
      - settings:/etc/nonos-mesh:ro

  state:
    <<: *service
    depends_on: *after-files
    image: sovereign-mesh/state:${MESH_VERSION:-0.7.0}
    build:
      <<: *build
      args: {<<: *build-args, SERVICE: state}
    mem_limit: 640m
    environment:
      <<: [*settings, *proof-settings]
    networks: [local]
    dns_opt: *quick-lookups
    volumes:
      - state:/var/lib/nonos-mesh
      - local-token:/run/nonos-mesh:ro
      - settings:/etc/nonos-mesh:ro

  # The other containers run as users that may not be allowed to read your files, so this one keeps copies for them.
  files:
    <<: *service
    image: sovereign-mesh/files:${MESH_VERSION:-0.7.0}
    build: docker/files
    user: "0:0"
    cap_add: [CHOWN, DAC_OVERRIDE]
    network_mode: none
    mem_limit: 64m
    environment:
      # If this is empty, the container generates a password.
      MESH_GRAFANA_PASSWORD: ${MESH_GRAFANA_PASSWORD:-}
    # Each word names a folder below /from, a volume below /to, and the user who reads the copies.
    command:
      - settings:settings:10001
      - secrets:secrets:10001
      - observability/prometheus:prometheus-settings:65534
      - observability/grafana/dashboards:grafana-dashboards:472
      - observability/grafana/provisioning/dashboards:grafana-providers:472
      - observability/grafana/provisioning/datasources:grafana-datasources:472
    volumes:
      - ./settings:/from/settings:ro,z
      - ./secrets:/from/secrets:ro,z
      - ./observability:/from/observability:ro,z
      - settings:/to/settings
      - secrets:/to/secrets
      - prometheus-settings:/to/prometheus-settings
      - grafana-dashboards:/to/grafana-dashboards
      - grafana-providers:/to/grafana-providers
      - grafana-datasources:/to/grafana-datasources
      - grafana-password:/to/grafana-password

  # Backs up and restores the six volumes. It runs only for "docker compose run".
  volumes:
    <<: *service
    image: sovereign-mesh/gateway:${MESH_VERSION:-0.7.0}
    profiles: [tools]
    restart: "no"
    entrypoint: [/opt/mesh/volumes]
    network_mode: none
    healthcheck: {disable: true}
    # Its output contains the identity key.
    logging: {driver: none}
    volumes:
      - gateway:/data/gateway
      - discovery:/data/discovery
      - trust:/data/trust
      - routing:/data/routing
      - gossip:/data/gossip
      - state:/data/state

  caddy:
    image: caddy:2.11.9
    profiles: [web]
    restart: unless-stopped
    read_only: true
    cap_drop: [ALL]
    # The second lets Caddy read its file in a clone that is closed to other users.
    cap_add: [NET_BIND_SERVICE, DAC_OVERRIDE]
    security_opt: ["no-new-privileges:true"]
    mem_limit: 256m
    logging: *logging
    tmpfs: ["/config:nosuid,nodev,size=1m"]
    environment:
      MESH_WEB_URL: ${MESH_WEB_URL:-}
      MESH_WEB_LISTENER: gateway:8650
    networks: [peers]
    ports: ["${MESH_HTTP_PORT:-80}:80/tcp", "${MESH_HTTPS_PORT:-443}:443/tcp"]
    volumes:
      - ./packaging/Caddyfile:/etc/caddy/Caddyfile:ro
      - caddy:/data

  prometheus:
    # A release with long-term support.
    image: prom/prometheus:v3.13.7
    profiles: [observability]
    depends_on: *after-files
    restart: unless-stopped
    user: "65534:65534"
    read_only: true
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    mem_limit: 512m
    logging: *logging
    command:
      - --config.file=/etc/prometheus/${MESH_PROMETHEUS_CONFIG:-prometheus.yml}
      - --storage.tsdb.path=/prometheus
      - --storage.tsdb.retention.time=15d
    # No port is published, because Prometheus has no login and answers to any host name. Grafana shows its data.
    networks: [local, operator]
    volumes:
      - prometheus-settings:/etc/prometheus:ro,nocopy
      - prometheus:/prometheus
    healthcheck:
      test: ["CMD", "wget", "-q", "-O", "/dev/null", "http://127.0.0.1:9090/-/ready"]
      interval: 10s
      timeout: 5s
      retries: 3

  grafana:
    # From 13.2 on, the Prometheus data source is a plugin that replaces itself, which a read-only file system refuses.
    image: grafana/grafana:12.4.15
    profiles: [observability]
    depends_on: *after-files
    restart: unless-stopped
    user: "472:472"
    read_only: true
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    mem_limit: 512m
    logging: *logging
    tmpfs: ["/tmp:nosuid,nodev,size=64m,mode=1777"]
    environment:
      GF_SECURITY_ADMIN_PASSWORD__FILE: /run/password/admin
      GF_ANALYTICS_REPORTING_ENABLED: "false"
      GF_ANALYTICS_CHECK_FOR_UPDATES: "false"
      GF_ANALYTICS_CHECK_FOR_PLUGIN_UPDATES: "false"
      GF_PLUGINS_PREINSTALL_DISABLED: "true"
      GF_NEWS_NEWS_FEED_ENABLED: "false"
      GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH: /etc/nonos-mesh/dashboards/fleet.json
    networks: [operator]
    ports: ["127.0.0.1:${MESH_GRAFANA_PORT:-3000}:3000/tcp"]
    volumes:
      - grafana-providers:/etc/grafana/provisioning/dashboards:ro
      - grafana-datasources:/etc/grafana/provisioning/datasources:ro
      - grafana-dashboards:/etc/nonos-mesh/dashboards:ro
      - grafana-password:/run/password:ro
      - grafana:/var/lib/grafana
    healthcheck:
      test: ["CMD", "wget", "-q", "-O", "/dev/null", "http://127.0.0.1:3000/api/health"]
      interval: 10s
      timeout: 5s
      retries: 3

networks:
  # The node's own: no way out of it.
  local:
    internal: true
  # Where peers are met. Without IPv6 here, Docker would show all IPv6 peers and visitors under one address.
  peers:
    enable_ipv6: true
    ipam:
      config:
        # Docker chooses no IPv6 subnet by itself before version 27.
        - subnet: ${MESH_IPV6_SUBNET:-fd6d:6573:6800::/64}
  # Prometheus and Grafana.
  operator: {}

volumes:
  gateway: {}
  discovery: {}
  trust: {}
  routing: {}
  gossip: {}
  state: {}
  local-token: {}
  runtime: {}
  caddy: {}
  prometheus: {}
  grafana: {}
  # Follows with the option "folder" write here, and your own containers read it (docs/compose.md#serve-releases).
  releases: {}
  # The service "files" fills these.
  settings: {}
  secrets: {}
  prometheus-settings: {}
  grafana-dashboards: {}
  grafana-providers: {}
  grafana-datasources: {}
  grafana-password: {}

# This file starts a publisher, three followers and Prometheus, and optionally Grafana. README.md says what to try.
# To fit a laptop, each node is one process in one container.

x-container: &container
  image: sovereign-mesh/node:${MESH_VERSION:-fleet}
  pull_policy: never
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  tmpfs: ["/tmp:exec,nosuid,nodev,size=128m,mode=1777"]
  mem_limit: 768m
  stop_grace_period: 30s

x-settings: &settings
  MESH_REALM: fleet-example
  MESH_REALMKEYFILE: /key/realm-key
  MESH_DISCOVERY_UNICASTTARGETS: publisher:40512
  MESH_GATEWAY_ADMINADDRESS: 0.0.0.0
  MESH_GATEWAY_ADMINHOSTS: publisher,berlin,lagos,tokyo
  MESH_GATEWAY_ADMINNETWORKTRUSTED: "true"
  # The dashboards show the names of members and labels instead of pseudonyms.
  MESH_GATEWAY_METRICSSHOWNAMES: "true"

x-follower: &follower
  <<: *container
  depends_on:
    setup: {condition: service_completed_successfully}
  environment:
    <<: *settings
    MESH_GATEWAY_CHECKSITEHOSTS: "true"
    MESH_GATEWAY_FOLLOWS: start stable.shop link-file=/setup/link listen=0.0.0.0:8080 probe=/checkout.html listed direct report replica
  healthcheck:
    test: [CMD, /opt/mesh/healthcheck, "8080"]

# These containers run the mesh command against the publisher. They are root so that they can read your files whatever their modes are.
x-command: &command
  <<: *container
  user: "0:0"
  cap_add: [DAC_OVERRIDE]
  working_dir: /fleet
  healthcheck: {disable: true}
  network_mode: service:publisher
  depends_on:
    publisher: {condition: service_healthy}
  volumes:
    - .:/fleet:ro,z
    - ../../observability:/observability:ro,z
    - publisher:/publisher:ro
    - setup:/setup
    - dashboards:/dashboards

services:
  # The key closes the mesh, so the four nodes trust each other from the start.
  key:
    <<: *container
    build:
      context: ../..
      args: {SERVICE: node}
    user: "0:0"
    cap_add: [CHOWN]
    network_mode: none
    healthcheck: {disable: true}
    entrypoint: [sh, -c, "[ -s /key/realm-key ] || { umask 077; od -An -N32 -tx1 /dev/urandom | tr -d ' \\n' >/key/realm-key; }; chown 10001 /key/realm-key"]
    volumes: ["key:/key"]

  publisher:
    <<: *container
    depends_on:
      key: {condition: service_completed_successfully}
    environment: *settings
    ports: ["127.0.0.1:8080:8640"]
    volumes: ["publisher:/var/lib/nonos-mesh", "key:/key:ro"]

  setup:
    <<: *command
    entrypoint: [sh, setup]

  mesh:
    <<: *command
    profiles: [tools]
    entrypoint: [sh, mesh]

  berlin:
    <<: *follower
    hostname: berlin
    ports: ["127.0.0.1:8081:8080"]
    volumes: ["berlin:/var/lib/nonos-mesh", "setup:/setup:ro", "key:/key:ro"]

  lagos:
    <<: *follower
    hostname: lagos
    ports: ["127.0.0.1:8082:8080"]
    volumes: ["lagos:/var/lib/nonos-mesh", "setup:/setup:ro", "key:/key:ro"]

  tokyo:
    <<: *follower
    hostname: tokyo
    ports: ["127.0.0.1:8083:8080"]
    volumes: ["tokyo:/var/lib/nonos-mesh", "setup:/setup:ro", "key:/key:ro"]

  prometheus:
    image: prom/prometheus:v3.13.7
    depends_on:
      setup: {condition: service_completed_successfully}
    command: [--config.file=/setup/prometheus.yml, --storage.tsdb.path=/prometheus]
    ports: ["127.0.0.1:8084:9090"]
    volumes: ["setup:/setup:ro"]

  grafana:
    image: grafana/grafana:12.4.15
    profiles: [grafana]
    depends_on:
      setup: {condition: service_completed_successfully}
    environment:
      GF_AUTH_ANONYMOUS_ENABLED: "true"
      GF_SECURITY_DISABLE_INITIAL_ADMIN_CREATION: "true"
      GF_ANALYTICS_REPORTING_ENABLED: "false"
      GF_PATHS_PROVISIONING: /setup/provisioning
      GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH: /etc/nonos-mesh/dashboards/fleet.json
    ports: ["127.0.0.1:8085:3000"]
    volumes: ["setup:/setup:ro", "dashboards:/etc/nonos-mesh/dashboards:ro"]

volumes:
  key: {}
  dashboards: {}
  publisher: {}
  berlin: {}
  lagos: {}
  tokyo: {}
  setup: {}

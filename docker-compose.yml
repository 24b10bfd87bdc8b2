# Three nodes, two gateways behind a proxy, and a relay on one machine. docs/operations/compose.md also shows a restore.
#
#   docker compose up --build --detach
#   docker compose run --rm ctl ctl status --wait
#   docker compose run --rm ctl ctl sell --token "$(docker compose run --rm -T ctl ctl token)"    # a sample show
#   docker compose run --rm ctl ctl sign-in   # a link to the back office
#   docker compose run --rm ctl ctl backup --out /data/monday
#   VESTIBULE_BACKUP_ENCRYPT_TO=age1… docker compose up --detach backup    # continuous backup
#   docker compose run --rm add-node-4        # a fourth node, with its share of the groups
#   docker compose up --detach gateway-3      # a third gateway; the proxy finds it
#   deploy/replace                            # a rolling upgrade
#   docker compose restart proxy              # after a change of deploy/haproxy.cfg
#   docker compose --profile '*' down         # stops all, and keeps the data
#
# For the profile `monitoring` with tracing, run `cat deploy/monitoring/compose.env >>.env` before `up`. It serves Grafana at
# http://127.0.0.1:3000, Prometheus on port 9090 and Jaeger on port 16686, all without a login.
#
# After `down`, start the fourth node and the third gateway with their commands again.
# Buyers are served at http://127.0.0.1:8080, without TLS: see docs/operations/proxy.md. Port 8081 leads to the same proxy.
# For trying things out, all certificates are in one volume. On separate machines each process gets only its own key.

name: vestibule

x-container: &container
  restart: unless-stopped
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  # Long enough to let in-flight requests finish and to flush changes.
  stop_grace_period: 30s
  logging:
    driver: json-file
    options: { max-size: 10m, max-file: "3" }

x-program: &program
  <<: *container
  image: vestibule:local
  # Only the service `certs` builds it, because concurrent builds of one tag can fail.
  pull_policy: never

# Without a value, Compose passes a variable on only if the shell or `.env` sets it. Tracing is off otherwise.
x-tracing-environment: &tracing-environment
  VESTIBULE_OTLP_ENDPOINT:
  VESTIBULE_TRACE_SAMPLE_RATIO:

x-node: &node
  <<: *program
  networks: [cluster]
  # A node reads its limit, and warns before it is reached. docs/operations/run.md says how much memory to allow.
  mem_limit: 2g
  depends_on:
    certs: { condition: service_completed_successfully }
  healthcheck:
    test: ["CMD", "/usr/local/bin/vestibule", "ctl", "health", "http://127.0.0.1:9100/health/ready"]
    interval: 5s
    timeout: 3s
    retries: 6
    start_period: 60s

x-node-environment: &node-environment
  <<: *tracing-environment
  VESTIBULE_LISTEN: 0.0.0.0:7100
  VESTIBULE_DATA: /data/node
  # A restore needs a new name.
  VESTIBULE_CLUSTER: ${VESTIBULE_COMPOSE_CLUSTER:-compose}
  VESTIBULE_METRICS: 0.0.0.0:9100
  # Metrics only, and only within the network of the cluster.
  VESTIBULE_INSECURE_METRICS: "true"
  VESTIBULE_LOG_FORMAT: json
  VESTIBULE_TLS_CA: /certs/ca.pem

# The nodes that form the cluster. Later ones are added to it.
x-founder-environment: &founder-environment
  <<: *node-environment
  VESTIBULE_PEERS: 1=node-1:7100,2=node-2:7100,3=node-3:7100

x-gateway: &gateway
  <<: *program
  command: [gateway]
  environment:
    <<: *tracing-environment
    VESTIBULE_HTTP: 0.0.0.0:8080
    # Neither the proxy nor a published port leads here.
    VESTIBULE_GATEWAY_METRICS: 0.0.0.0:9100
    VESTIBULE_INSECURE_METRICS: "true"
    VESTIBULE_PUBLIC_URL: http://127.0.0.1:8080
    # The network `front`.
    VESTIBULE_TRUSTED_PROXIES: 10.213.80.0/24
    # For trying things out: no money moves. For real money, remove this, mount a file with the accounts, and name it in
    # VESTIBULE_PAYMENTS: see docs/operations/payments.md.
    VESTIBULE_SANDBOX_PAYMENTS: "true"
    # Everybody on this machine has one address here, that of Docker's bridge, so its request quota is too high to reach.
    # Guesses are still limited. Remove this when the proxy serves other machines.
    VESTIBULE_ADDRESS_LIMIT: "1000000000"
    VESTIBULE_NODES: node-1:7100,node-2:7100,node-3:7100
    VESTIBULE_LOG_FORMAT: json
    VESTIBULE_TLS_CA: /certs/ca.pem
    VESTIBULE_TLS_CERT: /certs/gateway.pem
    VESTIBULE_TLS_KEY: /certs/gateway.key
  volumes: ["certs:/certs:ro"]
  networks:
    cluster: {}
    # The proxy looks this name up, and gets the addresses of all gateways that run.
    front: { aliases: [gateways] }
    public: {}
  depends_on:
    certs: { condition: service_completed_successfully }
  healthcheck:
    test: ["CMD", "/usr/local/bin/vestibule", "ctl", "health", "http://127.0.0.1:8080/health/ready"]
    interval: 5s
    timeout: 3s
    retries: 6
    start_period: 60s

x-ctl: &ctl
  <<: *program
  networks: [cluster]
  restart: "no"
  environment: &ctl-environment
    VESTIBULE_NODES: node-1:7100,node-2:7100,node-3:7100
    VESTIBULE_TLS_CA: /certs/ca.pem
    VESTIBULE_TLS_CERT: /certs/operator.pem
    VESTIBULE_TLS_KEY: /certs/operator.key
    VESTIBULE_URL: http://gateway-1:8080
  # Its files, such as backups, outlive the container.
  volumes: ["certs:/certs:ro", "backups:/data"]

services:
  # Makes the certificates that are missing, and keeps the others.
  certs:
    <<: *program
    build: .
    command:
      [ctl, certs, /certs, --node, "1", --node, "2", --node, "3", --node, "4", --gateway, gateway, --operator, operator]
    restart: "no"
    network_mode: none
    volumes: ["certs:/certs"]

  # Renews them before they expire. Nodes and gateways take the new files without a restart.
  certs-renewal:
    <<: *program
    command:
      [ctl, certs, /certs, --node, "1", --node, "2", --node, "3", --node, "4", --gateway, gateway, --operator, operator,
       --keep-renewing]
    network_mode: none
    volumes: ["certs:/certs"]
    depends_on:
      certs: { condition: service_completed_successfully }

  node-1:
    <<: *node
    command: [node]
    environment:
      <<: *founder-environment
      VESTIBULE_NODE_ID: "1"
      VESTIBULE_TLS_CERT: /certs/node-1.pem
      VESTIBULE_TLS_KEY: /certs/node-1.key
    volumes: ["data-1:/data", "certs:/certs:ro"]

  node-2:
    <<: *node
    command: [node]
    environment:
      <<: *founder-environment
      VESTIBULE_NODE_ID: "2"
      VESTIBULE_TLS_CERT: /certs/node-2.pem
      VESTIBULE_TLS_KEY: /certs/node-2.key
    volumes: ["data-2:/data", "certs:/certs:ro"]

  node-3:
    <<: *node
    command: [node]
    environment:
      <<: *founder-environment
      VESTIBULE_NODE_ID: "3"
      VESTIBULE_TLS_CERT: /certs/node-3.pem
      VESTIBULE_TLS_KEY: /certs/node-3.key
    volumes: ["data-3:/data", "certs:/certs:ro"]

  # Started by `add-node-4`. It waits until it is added.
  node-4:
    <<: *node
    profiles: [more]
    command: [node]
    environment:
      <<: *node-environment
      VESTIBULE_NODE_ID: "4"
      VESTIBULE_ADVERTISE: node-4:7100
      VESTIBULE_TLS_CERT: /certs/node-4.pem
      VESTIBULE_TLS_KEY: /certs/node-4.key
    volumes: ["data-4:/data", "certs:/certs:ro"]

  # The node gets its share by itself once it is added. `--rebalance` starts that at once and waits. It may be run again.
  add-node-4:
    <<: *ctl
    profiles: [more]
    command: [ctl, add-node, "4", "node-4:7100", --rebalance]
    depends_on:
      # Not `service_healthy`: a node is ready only after it was added.
      node-4: { condition: service_started }

  gateway-1:
    <<: *gateway

  gateway-2:
    <<: *gateway

  gateway-3:
    <<: *gateway
    profiles: [more]

  proxy:
    <<: *container
    image: haproxy:3.2
    ports: ["127.0.0.1:8080:8080", "127.0.0.1:8081:8080"]
    volumes: ["./deploy/haproxy.cfg:/usr/local/etc/haproxy/haproxy.cfg:ro"]
    networks: [front, public]
    depends_on:
      gateway-1: { condition: service_started }
      gateway-2: { condition: service_started }
    healthcheck:
      # The image has no HTTP client. This opens a connection.
      test: ["CMD", "bash", "-c", ": </dev/tcp/127.0.0.1/8080"]
      interval: 5s
      timeout: 3s
      retries: 6

  # Sends webhooks. For mail, brokers and SMS, mount a file and name it in VESTIBULE_RELAY: see docs/operations/relay.md.
  relay:
    <<: *gateway
    command: [relay]
    networks: [cluster, public]
    environment:
      <<: *tracing-environment
      VESTIBULE_NODES: node-1:7100,node-2:7100,node-3:7100
      VESTIBULE_PUBLIC_URL: http://127.0.0.1:8080
      VESTIBULE_METRICS: 0.0.0.0:8080
      VESTIBULE_INSECURE_METRICS: "true"
      VESTIBULE_LOG_FORMAT: json
      VESTIBULE_TLS_CA: /certs/ca.pem
      VESTIBULE_TLS_CERT: /certs/gateway.pem
      VESTIBULE_TLS_KEY: /certs/gateway.key

  # Continuous backup. To survive the loss of this machine, set VESTIBULE_BACKUP_OUT to s3://BUCKET/PREFIX/ in `.env`, with a key.
  backup:
    <<: *ctl
    profiles: [backup]
    command: [ctl, backup, --follow, --keep-days, "7"]
    restart: unless-stopped
    networks: [cluster, public]
    environment:
      <<: *ctl-environment
      VESTIBULE_BACKUP_OUT: ${VESTIBULE_BACKUP_OUT:-/data/continuous/}
      VESTIBULE_BACKUP_ENCRYPT_TO:
      AWS_ACCESS_KEY_ID:
      AWS_SECRET_ACCESS_KEY:
      AWS_REGION:
      AWS_ENDPOINT_URL:

  # Not started with the others: for `docker compose run --rm ctl ctl …`.
  ctl:
    <<: *ctl
    profiles: [tools]
    command: [ctl, status]
    environment:
      <<: *ctl-environment
      VESTIBULE_PUBLIC_URL: http://127.0.0.1:8080

  prometheus:
    <<: *container
    profiles: [monitoring]
    image: prom/prometheus:v3.5.0
    ports: ["127.0.0.1:9090:9090"]
    volumes:
      - ./deploy/monitoring/prometheus.yml:/etc/prometheus/prometheus.yml:ro
      - ./deploy/helm/files/alerts.yml:/etc/prometheus/alerts.yml:ro
      - prometheus:/prometheus
    networks: [cluster, monitoring]

  # Keeps the newest traces in memory.
  jaeger:
    <<: *container
    profiles: [monitoring]
    image: jaegertracing/jaeger:2.10.0
    mem_limit: 2g
    environment:
      JAEGER_LISTEN_HOST: 0.0.0.0
    ports: ["127.0.0.1:16686:16686"]
    networks: [cluster, monitoring]

  grafana:
    <<: *container
    profiles: [monitoring]
    image: grafana/grafana:12.1.0
    environment:
      GF_AUTH_ANONYMOUS_ENABLED: "true"
      GF_AUTH_DISABLE_LOGIN_FORM: "true"
      GF_SECURITY_DISABLE_INITIAL_ADMIN_CREATION: "true"
      GF_ANALYTICS_REPORTING_ENABLED: "false"
      GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH: /etc/grafana/dashboards/vestibule.json
    ports: ["127.0.0.1:3000:3000"]
    volumes:
      - ./deploy/monitoring/grafana-datasources.yml:/etc/grafana/provisioning/datasources/vestibule.yml:ro
      - ./deploy/monitoring/grafana-dashboards.yml:/etc/grafana/provisioning/dashboards/vestibule.yml:ro
      - ./deploy/helm/files/dashboard.json:/etc/grafana/dashboards/vestibule.json:ro
      - grafana:/var/lib/grafana
    networks: [monitoring]

networks:
  # Between nodes and gateways, with no external access.
  cluster:
    internal: true
  # Between the proxy and the gateways. If your machine uses these addresses, choose others here and in
  # VESTIBULE_TRUSTED_PROXIES.
  front:
    internal: true
    ipam:
      config: [{ subnet: 10.213.80.0/24 }]
  public:
  # Docker publishes no ports of a container that has only internal networks.
  monitoring:

volumes:
  backups:
  certs:
  data-1:
  data-2:
  data-3:
  data-4:
  grafana:
  prometheus:

# Three nodes, two gateways and a relay on one machine, each with a certificate of its own:
#
#   docker compose up --build --detach
#   docker compose run --rm ctl ctl status
#   docker compose run --rm ctl ctl token
#   docker compose run --rm ctl ctl backup --out /data/monday
#   deploy/replace          # a new version while it sells
#
# Buyers are served at http://127.0.0.1:8080 and http://127.0.0.1:8081, without TLS: that ends in front of the gateways.
# For trying things out, all certificates are in one volume. On separate machines each process gets only its own key.

name: vestibule

x-program: &program
  image: vestibule:local
  build: .
  restart: unless-stopped
  read_only: true
  tmpfs: [/tmp]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  # Long enough to let requests under way finish and to write what changed.
  stop_grace_period: 30s
  logging:
    driver: json-file
    options: { max-size: 10m, max-file: "3" }

x-node: &node
  <<: *program
  networks: [cluster]
  # A node reads its limit, and warns before it is reached. docs/operations/run.md says how much a house needs.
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
  VESTIBULE_LISTEN: 0.0.0.0:7100
  VESTIBULE_PEERS: 1=node-1:7100,2=node-2:7100,3=node-3:7100
  # Below the volume and not the volume itself, so that `ctl restore` can put a directory in its place.
  VESTIBULE_DATA: /data/node
  VESTIBULE_GROUPS: "8"
  VESTIBULE_CLUSTER: compose
  VESTIBULE_METRICS: 0.0.0.0:9100
  # Metrics only, and only within the network of the cluster.
  VESTIBULE_INSECURE_METRICS: "true"
  VESTIBULE_LOG_FORMAT: json
  VESTIBULE_TLS_CA: /certs/ca.pem

x-gateway: &gateway
  <<: *program
  command: [gateway]
  environment:
    VESTIBULE_HTTP: 0.0.0.0:8080
    # For trying things out: no money moves. For real money, remove this, mount a file with the accounts, and name it in
    # VESTIBULE_PAYMENTS: see docs/operations/payments.md.
    VESTIBULE_SANDBOX_PAYMENTS: "true"
    # Everybody on this machine has one address here, that of Docker's bridge, so there is no limit for each address. With
    # a proxy in front, remove this and name the proxy in VESTIBULE_TRUSTED_PROXIES.
    VESTIBULE_ADDRESS_LIMIT: "0"
    VESTIBULE_NODES: node-1:7100,node-2:7100,node-3:7100
    VESTIBULE_LOG_FORMAT: json
    VESTIBULE_TLS_CA: /certs/ca.pem
    VESTIBULE_TLS_CERT: /certs/gateway.pem
    VESTIBULE_TLS_KEY: /certs/gateway.key
  volumes: ["certs:/certs:ro"]
  networks: [cluster, public]
  depends_on:
    certs: { condition: service_completed_successfully }
  healthcheck:
    test: ["CMD", "/usr/local/bin/vestibule", "ctl", "health", "http://127.0.0.1:8080/health/ready"]
    interval: 5s
    timeout: 3s
    retries: 6
    start_period: 60s

services:
  # Makes the certificates at the first start, and keeps them at later ones.
  certs:
    <<: *program
    command: [ctl, certs, /certs, --node, "1", --node, "2", --node, "3", --gateway, gateway, --operator, operator]
    restart: "no"
    network_mode: none
    volumes: ["certs:/certs"]

  # Renews them before they end. Nodes and gateways take the new files without a restart.
  certs-renewal:
    <<: *program
    command:
      [ctl, certs, /certs, --node, "1", --node, "2", --node, "3", --gateway, gateway, --operator, operator, --keep-renewing]
    network_mode: none
    volumes: ["certs:/certs"]
    depends_on:
      certs: { condition: service_completed_successfully }

  node-1:
    <<: *node
    command: [node]
    environment:
      <<: *node-environment
      VESTIBULE_NODE_ID: "1"
      VESTIBULE_TLS_CERT: /certs/node-1.pem
      VESTIBULE_TLS_KEY: /certs/node-1.key
    volumes: ["data-1:/data", "certs:/certs:ro"]

  node-2:
    <<: *node
    command: [node]
    environment:
      <<: *node-environment
      VESTIBULE_NODE_ID: "2"
      VESTIBULE_TLS_CERT: /certs/node-2.pem
      VESTIBULE_TLS_KEY: /certs/node-2.key
    volumes: ["data-2:/data", "certs:/certs:ro"]

  node-3:
    <<: *node
    command: [node]
    environment:
      <<: *node-environment
      VESTIBULE_NODE_ID: "3"
      VESTIBULE_TLS_CERT: /certs/node-3.pem
      VESTIBULE_TLS_KEY: /certs/node-3.key
    volumes: ["data-3:/data", "certs:/certs:ro"]

  gateway-1:
    <<: *gateway
    ports: ["127.0.0.1:8080:8080"]

  gateway-2:
    <<: *gateway
    ports: ["127.0.0.1:8081:8080"]

  # Sends webhooks. For mail, brokers and SMS, mount a file and name it in VESTIBULE_RELAY: see docs/operations/relay.md.
  relay:
    <<: *gateway
    command: [relay]
    environment:
      VESTIBULE_NODES: node-1:7100,node-2:7100,node-3:7100
      VESTIBULE_PUBLIC_URL: http://127.0.0.1:8080
      VESTIBULE_METRICS: 127.0.0.1:8080
      VESTIBULE_LOG_FORMAT: json
      VESTIBULE_TLS_CA: /certs/ca.pem
      VESTIBULE_TLS_CERT: /certs/gateway.pem
      VESTIBULE_TLS_KEY: /certs/gateway.key

  # Not started with the others: for `docker compose run --rm ctl ctl …`.
  ctl:
    <<: *program
    profiles: [tools]
    networks: [cluster]
    restart: "no"
    command: [ctl, status]
    environment:
      VESTIBULE_NODES: node-1:7100,node-2:7100,node-3:7100
      VESTIBULE_URL: http://gateway-1:8080
      VESTIBULE_TLS_CA: /certs/ca.pem
      VESTIBULE_TLS_CERT: /certs/operator.pem
      VESTIBULE_TLS_KEY: /certs/operator.key
    # What it writes, such as backups, outlives the container.
    volumes: ["certs:/certs:ro", "backups:/data"]

networks:
  # Between nodes and gateways, without a way out.
  cluster:
    internal: true
  public:

volumes:
  backups:
  certs:
  data-1:
  data-2:
  data-3:

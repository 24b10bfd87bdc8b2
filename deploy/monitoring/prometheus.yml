# Prometheus for docker-compose.yml. The alert rules and the dashboard rely on these job names.
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files: [alerts.yml]

# The optional node and gateway are found by DNS, so that they do not count as down before they are started.
scrape_configs:
  - job_name: vestibule-node
    static_configs:
      - targets: ["node-1:9100", "node-2:9100", "node-3:9100"]
    dns_sd_configs:
      - { names: [node-4], type: A, port: 9100 }
  - job_name: vestibule-gateway
    static_configs:
      - targets: ["gateway-1:9100", "gateway-2:9100"]
    dns_sd_configs:
      - { names: [gateway-3], type: A, port: 9100 }
  - job_name: vestibule-relay
    static_configs:
      - targets: ["relay:8080"]

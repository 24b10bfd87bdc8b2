apiVersion: 1
providers:
  - { name: Vestibule, type: file, options: { path: /etc/grafana/dashboards } }

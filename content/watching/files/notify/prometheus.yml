global: {scrape_interval: 15s, evaluation_interval: 15s}
rule_files: [rules.yml]
scrape_configs:
  - job_name: nodes
    dns_sd_configs:
      - names: [tasks.exporter]
        type: A
        port: 9100
  - job_name: swarm
    static_configs:
      - targets: ["192.168.99.101:9323"]
alerting:
  alertmanagers:
    - dns_sd_configs:
        - {names: [tasks.alertmanager], type: A, port: 9093}

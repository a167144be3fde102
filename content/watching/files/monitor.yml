services:
  exporter:
    image: prom/node-exporter
    command: --path.rootfs=/host
    volumes: ["/:/host:ro"]
    deploy: {mode: global}
  prometheus:
    image: prom/prometheus
    volumes: ["/root/prometheus:/etc/prometheus"]
    ports: ["9090:9090"]
    deploy:
      placement: {constraints: [node.hostname == swarm-manager]}

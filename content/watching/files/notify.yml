services:
  alertmanager:
    image: prom/alertmanager
    volumes: ["/root/alertmanager:/etc/alertmanager"]
    ports: ["9093:9093"]
    deploy:
      placement: {constraints: [node.hostname == swarm-manager]}

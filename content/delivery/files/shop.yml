services:
  web:
    image: swarm-manager:5000/shop:$TAG
    ports: ["8080:80"]
    deploy:
      replicas: 3
      update_config: {failure_action: rollback}

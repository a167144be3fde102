version: "3.8"
services:
  big:
    image: nginx:1.11
    deploy:
      replicas: 3
      resources: {reservations: {cpus: "1.2"}}
      update_config: {order: start-first, failure_action: rollback}

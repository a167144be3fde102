services:
  web:
    image: nginx:1.27
    stop_grace_period: 30s
    ports:
      - "8080:80"
    deploy:
      replicas: 4
      resources:
        limits:
          memory: 64M
      restart_policy:
        condition: any
      update_config:
        failure_action: rollback

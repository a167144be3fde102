services:
  web:
    image: demo/shop:1.0
    ports: ['80:80']
    environment:
      DB_HOST: 192.168.99.107
    healthcheck:
      test: wget -qO- http://127.0.0.1/health
      interval: 3s
      start_period: 15s
    deploy:
      replicas: 3
      update_config:
        order: start-first
        failure_action: rollback

services:
  web:
    image: demo/shop:1.0
    ports: ['80:80']
    environment:
      DB_HOST: db
      DB_PASSWORD_FILE: /run/secrets/db_password
    secrets: [db_password]
    configs:
      - { source: products, target: /etc/shop/products.txt }
    healthcheck:
      test: wget -qO- http://127.0.0.1/health
      interval: 3s
      start_period: 15s
    deploy:
      replicas: 3
      update_config:
        order: start-first
        failure_action: rollback

  db:
    image: postgres:16
    environment:
      POSTGRES_PASSWORD_FILE: /run/secrets/db_password
    secrets: [db_password]
    volumes: ['orders:/var/lib/postgresql/data']
    deploy:
      placement:
        constraints: [node.hostname == swarm-worker2]

volumes:
  orders:

secrets:
  db_password: { file: db_password.txt }

configs:
  products: { file: products.txt }

services:
  web:
    image: demo/shop:1.0
    environment:
      DB_HOST: db
      DB_PASSWORD_FILE: /run/secrets/db_password
      PAYMENTS_URL: http://pay
    networks: [data, payments, edge]
    secrets: [db_password]
    configs:
      - { source: products, target: /etc/shop/products.txt }
    healthcheck:
      test: wget -qO- http://127.0.0.1/health
      interval: 3s
      start_period: 15s
    deploy:
      replicas: 3
      resources: { limits: { memory: 128M } }
      update_config:
        order: start-first
        failure_action: rollback
      labels:
        traefik.enable: 'true'
        traefik.swarm.network: shop_edge
        traefik.swarm.lbswarm: 'true'
        traefik.http.routers.web.rule: PathPrefix(`/`)
        traefik.http.services.web.loadbalancer.server.port: 80

  db:
    image: postgres:16
    environment:
      POSTGRES_PASSWORD_FILE: /run/secrets/db_password
    networks: [data]
    secrets: [db_password]
    volumes: ['orders:/var/lib/postgresql/data']
    deploy:
      placement:
        constraints: [node.hostname == swarm-worker2]

  pay:
    image: demo/pay:1
    networks: [payments]
    deploy:
      replicas: 3
      resources: { limits: { memory: 64M } }

  blog:
    image: demo/blog:1.0
    networks: [edge]
    deploy:
      labels:
        traefik.enable: 'true'
        traefik.http.routers.blog.rule: PathPrefix(`/blog`)
        traefik.http.services.blog.loadbalancer.server.port: 80

  proxy:
    image: traefik:v3.6
    command:
      - --providers.swarm.exposedByDefault=false
      - --entryPoints.web.address=:80
    ports: ['80:80']
    networks: [edge]
    volumes: ['/var/run/docker.sock:/var/run/docker.sock:ro']
    deploy:
      placement:
        constraints: [node.role == manager]

  prometheus:
    image: prom/prometheus
    ports: ['9090:9090']
    networks: [edge]
    volumes: ['./prometheus:/etc/prometheus:ro']
    deploy:
      placement:
        constraints: [node.hostname == swarm-manager]

  backup:
    image: postgres:16
    command: sh /backup.sh
    networks: [data]
    secrets: [db_password]
    configs: [backup.sh]
    volumes: ['backups:/backups']
    deploy:
      placement:
        constraints: [node.hostname == swarm-manager]

networks:
  edge:
  data:
  payments:

volumes:
  orders:
  backups:

secrets:
  db_password: { file: db_password.txt }

configs:
  products: { file: products.txt }
  backup.sh: { file: backup.sh }

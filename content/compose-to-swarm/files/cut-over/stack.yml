services:
  web:
    image: swarm-manager:5000/shop:1.1
    deploy:
      replicas: 3
    ports: ["80:80"]
    env_file: .env
    depends_on: [db]
    healthcheck:
      test: wget -qO- http://127.0.0.1/health
      interval: 3s
      start_period: 15s
  db:
    image: postgres:16
    deploy:
      placement:
        constraints: [node.hostname == swarm-manager]
    environment:
      POSTGRES_PASSWORD: ${DB_PASSWORD}
    volumes: ["orders:/var/lib/postgresql/data"]
    healthcheck:
      test: pg_isready -h 127.0.0.1 -U postgres
      interval: 3s
      start_period: 30s
volumes:
  orders:

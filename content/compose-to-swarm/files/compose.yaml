name: shop
services:
  web:
    build: .
    image: shop:1.1
    restart: always
    ports: ["80:80"]
    env_file: .env
    depends_on:
      db:
        condition: service_healthy
    healthcheck:
      test: wget -qO- http://127.0.0.1/health
      interval: 3s
      start_period: 15s
  db:
    image: postgres:16
    restart: always
    ports: ["127.0.0.1:5432:5432"]
    environment:
      POSTGRES_PASSWORD: ${DB_PASSWORD}
    volumes: ["orders:/var/lib/postgresql/data"]
    healthcheck:
      test: pg_isready -h 127.0.0.1 -U postgres
      interval: 3s
      start_period: 30s
volumes:
  orders:

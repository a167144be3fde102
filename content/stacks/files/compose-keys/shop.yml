services:
  web:
    image: nginx:1.25
    container_name: web
    restart: always
    mem_limit: 64m
    depends_on:
      - redis
    ports:
      - "8080:80"
    deploy:
      replicas: 4
  redis:
    image: redis

services:
  web:
    image: nginx:1.25
    ports:
      - "8080:80"
    deploy:
      replicas: 4
      resources:
        limits:
          memory: 64M
      restart_policy:
        condition: any
  redis:
    image: redis

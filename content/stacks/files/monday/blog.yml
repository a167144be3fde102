services:
  web:
    image: demo/web:1.1
    ports:
      - "8000:80"
    healthcheck:
      test: wget -qO- http://localhost/health
      interval: 2s
    deploy:
      replicas: 2

version: "3.8"
services:
  web:
    image: "nginx:1.25"
    healthcheck:
      test:
        - "CMD"
        - "false"
      interval: "1s"
      retries: 1
    deploy:
      replicas: 2

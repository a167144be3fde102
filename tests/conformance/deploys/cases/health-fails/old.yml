version: "3.8"
services:
  web:
    image: "nginx:1.25"
    healthcheck:
      test:
        - "CMD"
        - "true"
      interval: "2s"
    deploy:
      replicas: 2

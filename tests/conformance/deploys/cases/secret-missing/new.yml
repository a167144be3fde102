version: "3.8"
services:
  web:
    image: "nginx:1.25"
    secrets:
      - "k"
    deploy:
      replicas: 2
secrets:
  k:
    external: true

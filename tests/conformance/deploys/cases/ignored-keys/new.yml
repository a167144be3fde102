version: "3.8"
services:
  web:
    image: "nginx:1.25"
    restart: "always"
    container_name: "web"
    expose:
      - "80"
    deploy:
      replicas: 2

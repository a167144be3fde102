version: "3.8"
services:
  web:
    image: "nginx:1.25"
    networks:
      - "x"
    deploy:
      replicas: 2
networks:
  x:
    external: true

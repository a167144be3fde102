version: "3.8"
services:
  job:
    image: "alpine"
    command:
      - "false"
    init: true
    deploy:
      replicas: 2

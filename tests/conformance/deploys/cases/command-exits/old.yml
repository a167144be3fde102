version: "3.8"
services:
  job:
    image: "alpine"
    command:
      - "sleep"
      - "9999"
    init: true
    deploy:
      replicas: 2

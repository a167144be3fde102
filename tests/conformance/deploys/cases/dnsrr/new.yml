version: "3.8"
services:
  web:
    image: "nginx:1.25"
    deploy:
      replicas: 2
      endpoint_mode: "dnsrr"

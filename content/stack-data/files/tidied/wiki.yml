services:
  web:
    image: nginx:1.25
    volumes: ["pages:/srv/pages"]
    deploy:
      placement:
        constraints: [node.hostname == swarm-worker2]
volumes:
  pages:

services:
  redis:
    image: redis
    volumes: ["data:/data"]
    deploy:
      placement:
        constraints: [node.hostname == swarm-worker1]
volumes:
  data:

# The class server on a swarm. docs/guides/class-server.md explains how to deploy, update and back it up.
services:
  server:
    image: ${CLASS_IMAGE:?set it to the image that you built from deploy/Dockerfile}
    command:
      - --address=${CLASS_ADDRESS:?set it to the address that learners open}
      - --password-file=/run/secrets/class_password
    ports:
      # The routing mesh would hide learners' addresses, so one person's wrong guesses would slow everyone down.
      - target: 4321
        published: 4321
        mode: host
    volumes:
      - data:/data
    secrets:
      - class_password
    healthcheck:
      test: [CMD, wget, -q, -O, /dev/null, 'http://127.0.0.1:4321/class/health']
      interval: 10s
      timeout: 10s
      retries: 6
      # The server builds your own course before it listens.
      start_period: 5m
    stop_grace_period: 20s
    deploy:
      # A SQLite database has one server at a time, and its volume exists on one node only.
      # swarmbox-accept pause-for-data: the old server must close the database before the new one opens it
      replicas: 1
      placement:
        constraints:
          - node.hostname == ${CLASS_NODE:?set it to the node that keeps the database}
      update_config:
        order: stop-first
        failure_action: rollback
        monitor: 30s
      rollback_config:
        order: stop-first
      resources:
        reservations:
          memory: 512M
        # Replaying labs for their marks takes much more memory than serving a class.
        limits:
          memory: 2G

volumes:
  data:

secrets:
  class_password:
    external: true

services:
  proxy:
    image: traefik:v3.6
    command:
      - --providers.swarm.exposedByDefault=false
      - --entryPoints.web.address=:80
    networks: [edge]
    volumes: ["/var/run/docker.sock:/var/run/docker.sock:ro"]
    ports:
      - {published: 80, target: 80, mode: host}
      - {published: 443, target: 443, mode: host}
    deploy:
      mode: global
      placement:
        constraints: [node.role == manager]
networks:
  edge: {external: true}

services:
  backup:
    image: postgres:16
    command:
      - sh
      - -c
      - |
        export PGPASSWORD=$$(cat /run/secrets/db_password)
        cd /backups
        while true; do
          pg_dump -h db -U postgres > new.sql && mv new.sql shop.sql
          sleep 10
        done
    networks: [data]
    secrets: [db_password]
    volumes: ['/backups:/backups']
    deploy:
      placement:
        constraints: [node.hostname == swarm-manager]
networks:
  data: { external: true }
secrets:
  db_password: { external: true }

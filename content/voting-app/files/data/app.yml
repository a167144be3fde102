services:
  vote:
    image: dockersamples/examplevotingapp_vote:before
    networks: [front]
    ports: ["5000:80"]
    deploy:
      placement: {constraints: [node.role == worker]}
  redis:
    image: redis:alpine
    networks: [front]
  worker:
    image: dockersamples/examplevotingapp_worker
    networks: [front, back]
  db:
    image: postgres:15-alpine
    networks: [back]
    environment:
      POSTGRES_PASSWORD_FILE: /run/secrets/db_password
    secrets: [db_password]
    volumes: [votes:/var/lib/postgresql/data]
    deploy: {placement: {constraints: [node.labels.disk == ssd]}}
  result:
    image: dockersamples/examplevotingapp_result:before
    networks: [back]
    ports: ["5001:80"]
networks:
  front:
  back:
secrets: {db_password: {external: true}}
volumes: {votes: {}}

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
      POSTGRES_PASSWORD: postgres
  result:
    image: dockersamples/examplevotingapp_result:before
    networks: [back]
    ports: ["5001:80"]
networks:
  front:
  back:

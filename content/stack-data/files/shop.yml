services:
  web:
    image: nginx:1.25
    ports: ["8080:80"]
    configs:
      - source: page_v1
        target: /usr/share/nginx/html/index.html
  redis:
    image: redis
    volumes: ["data:/data"]
    deploy:
      placement:
        constraints: [node.hostname == swarm-worker1]
configs:
  page_v1:
    file: ./page.txt
volumes:
  data:

services:
  web:
    image: nginx:1.25
    ports: ["8080:80"]
    configs:
      - source: page_v2
        target: /usr/share/nginx/html/index.html
    networks: [front]
  api:
    image: demo/api:1
    environment: {DB: "redis:6379"}
    networks: [front, back]
  redis:
    image: redis
    volumes: ["data:/data"]
    networks: [back]
configs:
  page_v2:
    file: ./page.txt
volumes:
  data:
networks: {front: {}, back: {}}

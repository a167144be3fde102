services:
  web:
    image: nginx:1.25
    ports: ["8080:80"]
    configs:
      - source: page_v1
        target: /usr/share/nginx/html/index.html
  api:
    image: demo/api:1
    environment: {DB: "redis:6379"}
  redis:
    image: redis
    volumes: ["data:/data"]
configs:
  page_v1:
    file: ./page.txt
volumes:
  data:

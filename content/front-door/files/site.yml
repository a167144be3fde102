services:
  shop:
    image: demo/web:1.0
    hostname: shop
    networks: [edge]
    healthcheck: {test: wget -qO- http://127.0.0.1/health, interval: 2s}
    deploy:
      replicas: 2
      update_config: {order: start-first}
  blog:
    image: demo/web:1.0
    hostname: blog
    networks: [edge]
    deploy:
      replicas: 2
      labels:
        traefik.enable: "true"
        traefik.http.routers.blog.rule: Host(`blog.lab.test`)
networks:
  edge: {external: true}

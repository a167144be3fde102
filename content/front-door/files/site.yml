services:
  shop:
    image: demo/web:1.0
    hostname: shop
    networks: [edge]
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

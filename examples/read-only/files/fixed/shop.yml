services:
  web:
    image: nginx:1.27
    read_only: true
    volumes:
      - { type: tmpfs, target: /var/cache/nginx, tmpfs: { size: 16777216 } }
      - { type: tmpfs, target: /run, tmpfs: { size: 1048576 } }
    ports:
      - '8080:80'
    deploy:
      placement:
        constraints: [node.role == manager]

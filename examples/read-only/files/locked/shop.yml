services:
  web:
    image: nginx:1.27
    read_only: true
    ports:
      - '8080:80'
    deploy:
      placement:
        constraints: [node.role == manager]

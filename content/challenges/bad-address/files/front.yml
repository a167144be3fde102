services:
  api:
    image: demo/api:1
    ports:
      - 8080:80

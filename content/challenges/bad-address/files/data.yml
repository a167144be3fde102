services:
  db:
    image: redis:7

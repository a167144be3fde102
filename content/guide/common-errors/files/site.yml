services:
  web:
    image: nginx
    ports: ['8080:80']
    configs:
      - source: page
        target: /usr/share/nginx/html/index.html

configs:
  page:
    file: ./index.html
    name: page-${PAGE_HASH:-v1}

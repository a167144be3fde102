# The course's demo/ images. A stage named NAME-TAG becomes the image demo/NAME:TAG. Their programs are in bin.

FROM nginx:1.28-alpine-slim AS with_nginx
COPY nginx.conf /etc/nginx/nginx.conf
COPY bin /usr/local/bin
# Files that have been on Windows may have its line endings, and aren't executable.
RUN sed -i 's/\r$//' /usr/local/bin/* && chmod +x /usr/local/bin/* && nginx -t
ENTRYPOINT []
STOPSIGNAL SIGTERM

FROM with_nginx AS web-1.0
ENV WEB_VERSION=1.0
CMD ["web"]

FROM with_nginx AS web-1.1
ENV WEB_VERSION=1.1
CMD ["web"]

FROM with_nginx AS web-2.0-crash
RUN mv /usr/local/bin/crash /usr/local/bin/web
CMD ["web"]

FROM with_nginx AS web-2.0-sick
RUN mv /usr/local/bin/sick /usr/local/bin/web
CMD ["web"]

FROM with_nginx AS slow-1
CMD ["slow"]

FROM with_nginx AS chatty-1
CMD ["chatty"]

FROM with_nginx AS pay-1
CMD ["pay"]

FROM with_nginx AS blog-1.0
ENV BLOG_VERSION=1.0
CMD ["blog"]

FROM with_nginx AS blog-1.1
ENV BLOG_VERSION=1.1
CMD ["blog"]

FROM python:3.13-alpine AS with_python
COPY --from=with_nginx /usr/local/bin/api /usr/local/bin/pager /usr/local/bin/pool /usr/local/bin/
# Compile the modules now, so that containers start quickly.
RUN python3 -c 'import http.server, signal, encodings.idna'
EXPOSE 80

FROM with_python AS api-1
CMD ["api"]

FROM with_python AS pager-1
CMD ["pager"]

FROM with_python AS pool-1
CMD ["pool"]

FROM with_python AS with_shop
COPY --from=with_nginx /usr/local/bin/shop /usr/local/bin/
COPY shop /usr/local/lib/shop
ENV PYTHONPATH=/usr/local/lib/shop
# Health checks use Alpine's wget.
RUN python3 -c 'import store' && which wget
CMD ["shop"]

FROM with_shop AS shop-1.0
ENV SHOP_VERSION=1.0

FROM with_shop AS shop-1.1
ENV SHOP_VERSION=1.1

FROM with_shop AS shop-1.2
ENV SHOP_VERSION=1.2

FROM with_shop AS shop-1.3
ENV SHOP_VERSION=1.3

FROM with_shop AS shop-2.0
ENV SHOP_VERSION=2.0

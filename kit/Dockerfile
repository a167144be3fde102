# The kit's two kinds of container, both built on Docker's official Docker-in-Docker image.
# Files that have been on Windows may have its line endings and aren't executable, hence the sed and chmod.
# Alpine only offers a package's newest revision, which may conflict with the parts that the base image already has, such
# as OpenSSH's client. So each installation begins with an upgrade, in the same step, where no cache can come between them.

# The release that the lessons emulate and were recorded on.
FROM docker:29.7.2-dind AS base
COPY host/systemctl /usr/local/sbin/
# docker-init reaps orphaned processes, and dind prepares the container for running an engine.
ENTRYPOINT ["docker-init", "--", "dind", "boot"]

FROM base AS host
RUN apk upgrade --no-cache && apk add --no-cache bash curl coreutils findutils grep iproute2 iputils jq nano openssh sed tar
COPY host/boot host/journalctl /usr/local/sbin/
COPY host/ssh_config host/sshd_config /etc/ssh/
COPY host/bashrc /root/.bashrc
RUN sed -i 's/\r$//' /usr/local/sbin/boot /usr/local/sbin/*ctl /etc/ssh/ssh*_config /root/.bashrc \
 && chmod +x /usr/local/sbin/boot /usr/local/sbin/*ctl \
 && chmod 644 /etc/ssh/ssh*_config \
 && cp /root/.bashrc /root/.bash_profile \
 && sed -i '/^root:/ s|[^:]*$|/bin/bash|' /etc/passwd \
 && sed -i 's/^root:!/root:*/' /etc/shadow
WORKDIR /root
HEALTHCHECK --interval=3s --start-period=5m CMD curl -fsS --unix-socket /run/docker.sock http://localhost/_ping

FROM base AS hub
RUN apk upgrade --no-cache && apk add --no-cache bash curl nginx openssh-keygen
COPY --from=registry:2 /bin/registry /usr/local/bin/
COPY hub/boot /usr/local/sbin/
COPY hub/cache.yml hub/nginx.conf hub/registry.yml /etc/hub/
COPY demo /demo
RUN sed -i 's/\r$//' /usr/local/sbin/boot /usr/local/sbin/systemctl \
 && chmod +x /usr/local/sbin/boot /usr/local/sbin/systemctl
HEALTHCHECK --interval=3s --start-period=30m CMD curl -fsSk https://127.0.0.1/v2/demo/web/tags/list

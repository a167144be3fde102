# The class server. Build it in the unpacked package, or in a clone after `npm pack`:
#   docker build -f deploy/Dockerfile -t swarmbox-class:1 .
FROM node:26-alpine

WORKDIR /opt/swarmbox
COPY package.json LICENSE NOTICE ./
COPY scripts/swarmbox.mjs scripts/
COPY scripts/setup/node-version.mjs scripts/setup/
COPY lib lib
COPY dist dist
# The script's first line needs `env -S`, which BusyBox lacks.
RUN printf '#!/bin/sh\nexec node -- /opt/swarmbox/scripts/swarmbox.mjs "$@"\n' > /usr/local/bin/swarmbox \
 && chmod -R a+rX . && chmod a+rx /usr/local/bin/swarmbox \
 && mkdir /data && chown node:node /data

# The database is /data/swarmbox-class.db. A new volume takes its owner from this folder.
WORKDIR /data
USER node
EXPOSE 4321
ENTRYPOINT ["swarmbox", "class"]

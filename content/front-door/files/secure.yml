services:
  proxy:
    command:
      - --providers.swarm.exposedByDefault=false
      - --providers.file.filename=/tls.yml
      - --entryPoints.web.address=:80
      - --entryPoints.web.http.redirections.entryPoint.to=websecure
      - --entryPoints.websecure.address=:443
      - --entryPoints.websecure.http.tls=true
      - --accesslog=true
    configs: [tls.yml]
    secrets: [site.crt, site.key]
configs:
  tls.yml: {file: tls.yml}
secrets:
  site.crt: {file: site.crt}
  site.key: {file: site.key}

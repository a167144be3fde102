# A registry that fetches Docker Hub's public images, and keeps them. It still asks where each tag points.
version: 0.1
log: { level: warn, accesslog: { disabled: true } }
storage: { filesystem: { rootdirectory: /hub/cache } }
http: { addr: '127.0.0.1:5001', secret: unused }
proxy: { remoteurl: 'https://registry-1.docker.io' }

/**
 * Title and headline are the real page's, and so is its length of 615 bytes, which logs and `curl -I` show. The rest is
 * written for Swarmbox.
 */
export const welcome = `<!DOCTYPE html>
<html lang="en">
<head>
<meta charset="utf-8">
<title>Welcome to nginx!</title>
<style>
body { font-family: sans-serif; margin: 2em auto; max-width: 36em; }
</style>
</head>
<body>
<h1>Welcome to nginx!</h1>
<p>nginx runs. This page is Swarmbox's stand-in for the one in the real image.</p>
<p>To serve your own, put it where this is, in the container's folder
<code>/usr/share/nginx/html</code>: by a <code>COPY</code> in a Dockerfile, by a volume,
or by a config of the swarm. What the server answers, and on which ports, is
set by the files in <code>/etc/nginx/conf.d</code>.</p>
</body>
</html>
`;

/** The image's own `default.conf`. */
export const packaged =
  'server {\n    listen       80;\n    server_name  localhost;\n\n    location / {\n        root   /usr/share/nginx/html;\n        index  index.html index.htm;\n    }\n}\n';

export const mainConfiguration = `# Swarmbox abridges this file: the real one also sets the content types, the log format and some tuning.
user  nginx;
worker_processes  auto;

events {
    worker_connections  1024;
}

http {
    include /etc/nginx/conf.d/*.conf;
}
`;

export const START_FOLDER = '/docker-entrypoint.d';

/** The image's own scripts in that folder. */
export const startScripts = {
  ipv6: '10-listen-on-ipv6-by-default.sh',
  resolvers: '15-local-resolvers.envsh',
  templates: '20-envsubst-on-templates.sh',
  workers: '30-tune-worker-processes.sh',
};

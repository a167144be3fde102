/*
 * The lines that well-known servers print when they start, and their exit status after the stop signal unless it is 0.
 * Placeholders are `{version}`, `{host}` and the times `{rfc3339}`, `{date}`, `{slashed}`, `{time}`, `{ms}` and
 * `{unix}`.
 */

interface Log {
  readonly log?: string;
  readonly exit?: number;
}

const apache =
  "AH00558: apache2: Could not reliably determine the server's fully qualified domain name. Set the 'ServerName' directive globally to suppress this message\n[mpm_prefork:notice] [pid 1] AH00163: Apache/2.4.65 (Debian) PHP/8.3.26 configured -- resuming normal operations\n[core:notice] [pid 1] AH00094: Command line: 'apache2 -D FOREGROUND'";

/** Prometheus and its related programs. */
const prometheus = (component: string, ...more: readonly string[]): string =>
  [
    `ts={rfc3339} caller=main.go:500 level=info msg="Starting ${component}" version="(version={version}, branch=HEAD)"`,
    ...more.map((text) => `ts={rfc3339} ${text}`),
  ].join('\n');

const exporter = prometheus(
  'node_exporter',
  'caller=tls_config.go:313 level=info msg="Listening on" address=[::]:9100',
);
const alerts = prometheus('Alertmanager', 'caller=tls_config.go:313 level=info msg="Listening on" address=[::]:9093');
const metrics = prometheus(
  'Prometheus Server',
  'caller=web.go:640 level=info component=web msg="Start listening for connections" address=0.0.0.0:9090',
  'caller=main.go:1273 level=info msg="Server is ready to receive web requests."',
);
const grafana =
  'logger=settings t={rfc3339} level=info msg="Starting Grafana" version={version} commit=HEAD branch=HEAD\nlogger=http.server t={rfc3339} level=info msg="HTTP Server Listen" address=[::]:3000 protocol=http subUrl= socket=';
const cadvisor =
  'I{unix} {time}.{ms}000       1 manager.go:169] Version: {version}\nI{unix} {time}.{ms}000       1 cadvisor.go:206] Starting cAdvisor version: v{version} on port 8080';
const portainer =
  '{slashed} {time} INF github.com/portainer/portainer/api/cmd/portainer/main.go:636 > starting Portainer | version={version}\n{slashed} {time} INF github.com/portainer/portainer/api/http/server.go:367 > starting HTTP server | bind_address=:9000';
const jenkins =
  'Running from: /usr/share/jenkins/jenkins.war\n{date} {time}.{ms}+0000 [id=1]\tINFO\tjenkins.model.Jenkins#<init>: Starting version {version}\n{date} {time}.{ms}+0000 [id=24]\tINFO\thudson.lifecycle.Lifecycle#onReady: Jenkins is fully up and running';
const elasticsearch =
  '[{date} {time},{ms}][INFO ][node                     ] [{host}] version[{version}], pid[1]\n[{date} {time},{ms}][INFO ][node                     ] [{host}] initialized\n[{date} {time},{ms}][INFO ][http                     ] [{host}] publish_address {127.0.0.1:9200}\n[{date} {time},{ms}][INFO ][node                     ] [{host}] started';
const mongo = `{"t":{"$date":"{date}T{time}.{ms}+00:00"},"s":"I",  "c":"CONTROL",  "id":4615611, "ctx":"initandlisten","msg":"MongoDB starting","attr":{"pid":1,"port":27017,"dbPath":"/data/db","architecture":"64-bit","host":"{host}"}}
{"t":{"$date":"{date}T{time}.{ms}+00:00"},"s":"I",  "c":"CONTROL",  "id":23403,   "ctx":"initandlisten","msg":"Build Info","attr":{"buildInfo":{"version":"{version}"}}}
{"t":{"$date":"{date}T{time}.{ms}+00:00"},"s":"I",  "c":"NETWORK",  "id":23016,   "ctx":"listener","msg":"Waiting for connections","attr":{"port":27017,"ssl":"off"}}`;

export const logs: Readonly<Record<string, Log>> = {
  wordpress: { log: apache },
  drupal: { log: apache },
  phpmyadmin: { log: apache },
  nextcloud: { log: apache },
  joomla: { log: apache },
  ghost: {
    log: '[{date} {time}] INFO Ghost is running in production...\n[{date} {time}] INFO Listening on: :::2368',
  },
  adminer: { log: '[{date} {time}] PHP 8.4.13 Development Server (http://[::]:8080) started' },
  jenkins: { log: jenkins, exit: 143 },
  'jenkins/jenkins': { log: jenkins, exit: 143 },
  'portainer/portainer': { log: portainer },
  'portainer/portainer-ce': { log: portainer },
  'portainer/agent': {
    log: '{slashed} {time} INF github.com/portainer/agent/cmd/agent/main.go:85 > agent running on a Swarm cluster node. Running in cluster mode |\n{slashed} {time} INF github.com/portainer/agent/http/server.go:101 > starting Agent API server | api_version={version} server_addr=0.0.0.0 server_port=9001',
  },
  'jboss/wildfly': {
    log: '{time},{ms} INFO  [org.jboss.as] (MSC service thread 1-1) WFLYSRV0049: WildFly Full {version} starting\n{time},{ms} INFO  [org.jboss.as] (Controller Boot Thread) WFLYSRV0025: WildFly Full {version} started in 3011ms',
  },
  tomcat: {
    log: 'INFO [main] org.apache.catalina.startup.VersionLoggerListener.log Server version name:   Apache Tomcat/{version}\nINFO [main] org.apache.catalina.startup.Catalina.start Server startup in [412] milliseconds',
    exit: 143,
  },
  haproxy: { log: '[NOTICE]   (1) : New worker (8) forked\n[NOTICE]   (1) : Loading success.' },
  'dockercloud/haproxy': { log: 'INFO:haproxy:dockercloud/haproxy {version} is running outside Docker Cloud' },
  caddy: {
    log: '{"level":"info","ts":{unix}.{ms},"msg":"using config from file","file":"/etc/caddy/Caddyfile"}\n{"level":"info","ts":{unix}.{ms},"msg":"serving initial configuration"}',
  },
  'stefanprodan/caddy': {
    log: 'Activating privacy features... done.\nhttp://:9090\nhttp://:9093\nhttp://:3000',
  },
  rabbitmq: {
    log: '{date} {time}.{ms}000+00:00 [info] <0.230.0>  Starting RabbitMQ {version}\n{date} {time}.{ms}000+00:00 [info] <0.590.0> started TCP listener on [::]:5672\n{date} {time}.{ms}000+00:00 [info] <0.9.0> Server startup complete',
  },
  elasticsearch: { log: elasticsearch, exit: 143 },
  'docker.elastic.co/elasticsearch/elasticsearch': { log: elasticsearch, exit: 143 },
  kibana: {
    log: '{"type":"log","@timestamp":"{rfc3339}","tags":["listening","info"],"pid":1,"message":"Server running at http://0.0.0.0:5601"}',
  },
  consul: {
    log: "==> Starting Consul agent...\n           Version: '{version}'\n         Node name: '{host}'\n        Datacenter: 'dc1' (Segment: '<all>')\n==> Log data will now stream in as it occurs:",
  },
  'prom/prometheus': { log: metrics },
  'stefanprodan/swarmprom-prometheus': { log: metrics },
  'stefanprodan/swarmprom-alertmanager': { log: alerts },
  'prom/node-exporter': { log: exporter },
  'stefanprodan/swarmprom-node-exporter': { log: exporter },
  'google/cadvisor': { log: cadvisor },
  'gcr.io/cadvisor/cadvisor': { log: cadvisor },
  'grafana/grafana': { log: grafana },
  'stefanprodan/swarmprom-grafana': { log: grafana },
  'cloudflare/unsee': {
    log: 'time="{rfc3339}" level=info msg="Version: v{version}"\ntime="{rfc3339}" level=info msg="Listening on :8080"',
  },
  mongo: { log: mongo },
  couchdb: {
    log: '[info] {date}T{time}.{ms}000Z nonode@nohost <0.9.0> -------- Application couch started on node nonode@nohost',
  },
  influxdb: {
    log: 'ts={rfc3339} lvl=info msg="InfluxDB starting" log_id=0 version={version} branch=master\nts={rfc3339} lvl=info msg="Listening on HTTP" log_id=0 service=httpd addr=[::]:8086 https=false',
  },
};

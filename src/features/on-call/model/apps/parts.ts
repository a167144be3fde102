/* The pieces of stack files that the applications share. Each service is indented to stand under `services:`. */

/** The database's password. Incidents are public, so it protects nothing. */
export const dbPassword = 'correct-horse-42';

/** PostgreSQL, on the node that has its volume. */
export const database = (key: string): string => `  ${key}:
    image: postgres:16-alpine
    environment:
      POSTGRES_DB: {stack}
      POSTGRES_USER: {stack}
      POSTGRES_PASSWORD_FILE: /run/secrets/db_password
    secrets:
      - db_password
    configs:
      - source: schema
        target: /docker-entrypoint-initdb.d/schema.sql
    volumes:
      - data:/var/lib/postgresql/data
    networks:
      - backend
    deploy:
      placement:
        constraints:
          - node.labels.db == true
`;

export const cache = (key: string): string => `  ${key}:
    image: redis:7
    networks:
      - backend
    deploy:
      placement:
        constraints:
          - node.role == manager
`;

/** The start of a `web` service, up to its variables. More of them may follow. */
export const webWithDatabase = (key: string, db: string): string => `  ${key}:
    image: {image}:{tag}
    environment:
      INSTANCE: "{{.Service.Name}}.{{.Task.Slot}} on {{.Node.Hostname}}"
      DB_HOST: ${db}
      DB_NAME: {stack}
      DB_USER: {stack}
      DB_PASSWORD_FILE: /run/secrets/db_password
      SESSION_DIR: /tmp
`;

/** The variables of a `web` service that uses a cache. */
export const cacheVariables = (key: string): string => `      CACHE_HOST: ${key}
      CACHE_PASSWORD: ""
`;

/**
 * The `deploy` section of a stateless service. By default an update pauses when its first task fails, and the other tasks
 * keep serving, so several causes need `parallelism: 0`. Every such service has it, so that it doesn't point to the culprit.
 */
export const stateless = (replicas: number | 'global'): string => `    deploy:
      ${replicas === 'global' ? 'mode: global' : `replicas: ${replicas}`}
      update_config:
        parallelism: 0
`;

/** The network that the database is on. It always has a subnet, so that one that's too small doesn't stand out. */
export const backend = `  backend:
    ipam:
      config:
        - subnet: 10.20.0.0/24
`;

export const healthCheck = `    healthcheck:
      test: wget -qO- http://127.0.0.1:8080/health
      interval: 5s
      retries: 3
`;

/** The sections after the networks. More configs may follow. */
export const storage = `volumes:
  data:

secrets:
  db_password:
    external: true

configs:
  schema:
    file: schema.sql
`;

export const siteConfig = `  site:
    name: {stack}_site_v1
    file: site.conf
`;

/** An nginx site that looks up its upstream for each request, so that it starts whether or not that is running. */
export const proxySite = (upstream: string, listen = 'listen 80;'): string => `server {
    ${listen}
    access_log off;
    resolver 127.0.0.11 valid=5s;

    location / {
        set $upstream ${upstream}:8080;
        proxy_pass http://$upstream;
    }
}
`;

/** A new database gets the table, but none of its rows: those exist only in the volume. */
export const schema = (table: string): string => `CREATE TABLE ${table} (name text);\n`;

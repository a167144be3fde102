/* The stack files that the rehearsal page offers. Their titles are in the words' section `rehearsal.examples`. */

const shop = `services:
  web:
    image: nginx:1.27
    ports: ["80:80"]
    healthcheck:
      test: curl -fs http://localhost/
      interval: 5s
    deploy:
      replicas: 2
      update_config:
        order: start-first
        failure_action: rollback
  api:
    image: registry.example/shop/api:1.4
    ports: ["8080:8080"]
    environment:
      DB_URL: \${DB_URL}
    deploy:
      replicas: 2
  db:
    image: postgres:16
    environment:
      POSTGRES_PASSWORD: \${DB_PASSWORD}
    volumes:
      - data:/var/lib/postgresql/data
volumes:
  data:
`;

const shopVariables = { DB_URL: 'postgres://db/shop', DB_PASSWORD: 'example', LOG_LEVEL: 'debug' };

const blog = `services:
  web:
    build: .
    restart: always
    ports: ["8080:80"]
    env_file: .env
    depends_on: [cache]
  cache:
    image: redis:7
    restart: always
    ports: ["127.0.0.1:6379:6379"]
    volumes:
      - data:/data
volumes:
  data:
`;

/** The files of the example that is converted first. */
export const exampleProject = { 'compose.yaml': blog, '.env': 'export CACHE_URL="redis://cache"\n' };

export const examples = {
  update: {
    fileName: 'shop.yml',
    before: shop,
    stack: shop
      .replace('    deploy:\n      replicas: 2\n  db:', '      LOG_LEVEL: ${LOG_LEVEL}\n$&')
      .replace('  db:\n', '      update_config:\n        parallelism: 2\n$&')
      .replace('replicas: 2', 'replicas: 3')
      .replace('api:1.4', 'api:1.5'),
    variables: shopVariables,
  },
  volume: {
    fileName: 'shop.yml',
    before: shop,
    stack: shop.replace('- data:', '- db-data:').replace('\n  data:', '\n  db-data:'),
    variables: shopVariables,
  },
} as const;

import type { App } from '../app.ts';
import {
  backend,
  cache,
  cacheVariables,
  database,
  healthCheck,
  proxySite,
  schema,
  siteConfig,
  stateless,
  storage,
  webWithDatabase,
} from './parts.ts';

/** nginx behind the routing mesh, in front of an API with a cache. */
export const shop: App = {
  name: 'shop',
  title: { en: 'the shop', ko: '쇼핑몰' },
  users: { en: 'customers', ko: '고객' },
  port: 80,
  services: { proxy: 'proxy', web: 'api', db: 'db', cache: 'cache' },
  tasks: { proxy: 2, api: 3, db: 1, cache: 1 },
  image: { name: 'shop/api', tag: '2.3', nextTag: '2.4', webApp: { title: 'Shop', table: 'products' } },
  items: ['kettle', 'teapot', 'mug'],
  files: {
    'stack.yml': `services:
  proxy:
    image: nginx:1.27
    ports:
      - "80:80"
    configs:
      - source: site
        target: /etc/nginx/conf.d/default.conf
    networks:
      - frontend
${stateless(2)}
${webWithDatabase('api', 'db')}${cacheVariables('cache')}    secrets:
      - db_password
    networks:
      - frontend
      - backend
${healthCheck}${stateless(3)}
${database('db')}
${cache('cache')}
networks:
  frontend:
${backend}
${storage}${siteConfig}`,
    'site.conf': proxySite('api'),
    'schema.sql': schema('products'),
  },
};

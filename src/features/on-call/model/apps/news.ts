import type { App } from '../app.ts';
import {
  backend,
  database,
  healthCheck,
  proxySite,
  schema,
  siteConfig,
  stateless,
  storage,
  webWithDatabase,
} from './parts.ts';

/** nginx on every node, published in host mode, in front of a CMS that keeps sessions in files. */
export const news: App = {
  name: 'news',
  title: { en: 'the news site', ko: '뉴스 사이트' },
  users: { en: 'readers', ko: '독자' },
  port: 80,
  services: { proxy: 'edge', web: 'cms', db: 'db' },
  tasks: { edge: 3, cms: 3, db: 1 },
  image: { name: 'news/cms', tag: '11.0', nextTag: '11.1', webApp: { title: 'News', table: 'articles' } },
  items: ['Bridge reopens', 'Snow on Friday'],
  files: {
    'stack.yml': `services:
  edge:
    image: nginx:1.27
    ports:
      - target: 80
        published: 80
        mode: host
    configs:
      - source: site
        target: /etc/nginx/conf.d/default.conf
    networks:
      - frontend
${stateless('global')}
${webWithDatabase('cms', 'db')}    secrets:
      - db_password
    networks:
      - frontend
      - backend
${healthCheck}${stateless(3)}
${database('db')}
networks:
  frontend:
${backend}
${storage}${siteConfig}`,
    'site.conf': proxySite('cms'),
    'schema.sql': schema('articles'),
  },
};

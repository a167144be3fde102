import type { App } from '../app.ts';
import {
  backend,
  cache,
  cacheVariables,
  database,
  healthCheck,
  schema,
  stateless,
  storage,
  webWithDatabase,
} from './parts.ts';

/** No proxy: the routing mesh leads straight to the web service, which has no health check and calls a payment service. */
export const tickets: App = {
  name: 'tickets',
  title: { en: 'the ticket site', ko: '예매 사이트' },
  users: { en: 'fans', ko: '관객' },
  port: 8080,
  services: { web: 'web', db: 'postgres', cache: 'redis', payments: 'payments' },
  tasks: { web: 3, postgres: 1, redis: 1, payments: 2 },
  image: { name: 'tickets/web', tag: '5.1', nextTag: '5.2', webApp: { title: 'Tickets', table: 'concerts' } },
  images: { 'tickets/payments': { tags: ['1.8'], webApp: { title: 'Payments' } } },
  items: ['Spring Gala', 'Jazz Night'],
  files: {
    'stack.yml': `services:
${webWithDatabase('web', 'postgres')}${cacheVariables('redis')}      PAYMENTS_URL: http://payments:8080/
    ports:
      - "8080:8080"
    secrets:
      - db_password
    networks:
      - backend
${stateless(3)}
  payments:
    image: tickets/payments:1.8
    networks:
      - backend
${healthCheck}${stateless(2)}
${database('postgres')}
${cache('redis')}
networks:
${backend}
${storage}`,
    'schema.sql': schema('concerts'),
  },
};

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

const listen = `listen 443 ssl;
    ssl_certificate /run/secrets/site.crt;
    ssl_certificate_key /run/secrets/site.key;`;

const certificateSecrets = `secrets:
  site_cert:
    name: site_cert_v1
    external: true
  site_key:
    external: true
`;

/** The command that has the company's CA sign the site's certificate. It runs in the application's folder. */
export const issueCertificate = (days: number): string =>
  `openssl x509 -req -in tls/site.csr -copy_extensions copy -CA tls/ca.crt -CAkey tls/ca.key -days ${days} -out tls/site.crt`;

const siteNames = 'DNS:localhost,IP:127.0.0.1,IP:192.168.99.101,IP:192.168.99.102,IP:192.168.99.103';

/** nginx terminates TLS, with a certificate from the company's own CA, in front of a booking service that takes payments. */
export const clinic: App = {
  name: 'clinic',
  title: { en: 'the booking site', ko: '진료 예약 사이트' },
  users: { en: 'patients', ko: '환자' },
  port: 443,
  caFile: 'tls/ca.crt',
  services: { proxy: 'gateway', web: 'booking', db: 'db', payments: 'billing' },
  tasks: { gateway: 2, booking: 3, db: 1, billing: 2 },
  image: { name: 'clinic/booking', tag: '3.6', nextTag: '3.7', webApp: { title: 'Booking', table: 'appointments' } },
  images: { 'clinic/billing': { tags: ['2.2'], webApp: { title: 'Billing' } } },
  items: ['Checkup', 'Flu shot'],
  setup: [
    'mkdir tls && openssl req -x509 -nodes -keyout tls/ca.key -out tls/ca.crt -days 3650 -subj "/CN=Example Clinic CA"',
    `openssl req -new -nodes -keyout tls/site.key -out tls/site.csr -subj /CN=booking -addext subjectAltName=${siteNames}`,
    issueCertificate(90),
    'docker secret create site_cert_v1 tls/site.crt && docker secret create site_key tls/site.key',
  ],
  files: {
    'stack.yml': `services:
  gateway:
    image: nginx:1.27
    ports:
      - "443:443"
    configs:
      - source: site
        target: /etc/nginx/conf.d/default.conf
    secrets:
      - source: site_cert
        target: site.crt
      - source: site_key
        target: site.key
    networks:
      - frontend
${stateless(2)}
${webWithDatabase('booking', 'db')}      PAYMENTS_URL: http://billing:8080/
    secrets:
      - db_password
    networks:
      - frontend
      - backend
${healthCheck}${stateless(3)}
  billing:
    image: clinic/billing:2.2
    networks:
      - backend
${healthCheck}${stateless(2)}
${database('db')}
networks:
  frontend:
${backend}
${storage.replace('secrets:\n', certificateSecrets)}${siteConfig}`,
    'site.conf': proxySite('booking', listen),
    'schema.sql': schema('appointments'),
  },
};

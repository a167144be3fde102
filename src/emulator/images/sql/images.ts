import type { ImageDefinition } from '../../host/index.ts';
import { image } from '../define.ts';
import { lazy } from '../../sim/index.ts';

const clients = () => import('./mysql.ts');

export const databaseImages: readonly ImageDefinition[] = [
  image('mysql', {
    tags: ['5.7', '5.7.44'],
    base: 'debian',
    created: '2023-12-14T22:18:09Z',
    layers: [136_000_000, 365_000_000],
    config: {
      Env: ['MYSQL_MAJOR=5.7', 'MYSQL_VERSION=5.7.44-1.el7'],
      Entrypoint: ['docker-entrypoint.sh'],
      Cmd: ['mysqld'],
      ExposedPorts: ['3306/tcp', '33060/tcp'],
      Volumes: ['/var/lib/mysql'],
    },
    user: ['mysql', 999],
    files: {
      '/usr/local/bin/docker-entrypoint.sh': lazy(() => import('./mysqld.ts'), 'mysqld57'),
      '/usr/bin/mysql': lazy(clients, 'mysql'),
      '/usr/bin/mysqladmin': lazy(clients, 'admin'),
      '/usr/bin/mysqldump': lazy(() => import('./dump.ts'), 'mysql'),
    },
  }),
];

import { fetched, table, unemulated, type Programs } from './table.ts';

/** What only packages and images bring: loaded with the first of them. */
const brought = fetched({
  ab: () => import('./http/ab.ts'),
  drill: () => import('./network/drill.ts'),
  'dumb-init': () => import('./system/dumb-init.ts'),

  go: () => import('./languages/go.ts'),
  'gosu su-exec': () => import('./users/gosu.ts'),
  hey: () => import('./http/hey.ts'),
  [unemulated.packages]: () => import('./not-emulated.ts'),
  htpasswd: () => import('./users/htpasswd.ts'),
  'ncat netcat': () => import('./network/nc.ts'),
  'node nodejs': () => import('./languages/node.ts'),
  'corepack npm yarn': () => import('./languages/npm.ts'),
  npx: () => import('./languages/npx.ts'),
  'pip pip2 pip3': () => import('./languages/pip.ts'),
  'python python2': () => import('./python/command.ts'),
  telnet: () => import('./network/telnet.ts'),
  tini: () => import('./system/tini.ts'),
});

/** The programs that packages can bring, by name. */
export const installable: Programs = Object.assign({}, ...Object.values(table), brought) as Programs;

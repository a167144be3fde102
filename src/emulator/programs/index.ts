import { lazy } from '../sim/index.ts';

export { alpine, busybox, debian, userland } from './distributions.ts';
export { sourceFiles } from './packages/sources.ts';
export { unemulatedIn } from './table.ts';

/** Apache's program for password files, which images with its server contain. */
export const htpasswd = lazy(() => import('./users/htpasswd.ts'), 'main');

/** Programs in images that every host has, in addition to those of the system. */
export const curl = lazy(() => import('./http/curl.ts'), 'main');
export const python = lazy(() => import('./python/command.ts'), 'main');
export const envsubst = lazy(() => import('./shell/envsubst.ts'), 'main');

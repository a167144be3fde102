import { lazy } from '../sim/index.ts';

/* The programs that every machine has without installing any. */

export const ssh = lazy(() => import('./ssh.ts'), 'ssh');

import { dataWords } from './data.ts';
import { lifecycleWords } from './lifecycle.ts';
import { networkWords } from './network.ts';
import { projectWords } from './project.ts';

/** Every kind of change: what it is, why it's made, and the step of a lesson that teaches it. */
export const changeWords = { ...projectWords, ...lifecycleWords, ...networkWords, ...dataWords };

export type ChangeKind = keyof typeof changeWords;

/** What may surprise the owner, or leaves them something to do. Anything else is routine, unless they chose it. */
export const needAttention: ReadonlySet<ChangeKind> = new Set([
  ...([
    'other-files',
    'inactive-profile',
    'merged',
    'free-text',
    'unset-variable',
    'shell-variable',
    'resolved-variable',
  ] as const),
  ...(['renamed-variable', 'resolved-path', 'unenforced', 'partner', 'missing-secret', 'selinux'] as const),
  ...(['own-layer', 'all-pinned', 'mounted-code', 'docker-socket', 'traefik-port', 'random-port'] as const),
  ...(['published-port', 'job', 'volumes-from'] as const),
] as const);

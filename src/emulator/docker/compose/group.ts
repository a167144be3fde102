import { load } from '../../sim/index.ts';
import { composeSpecs } from './usage.ts';
import type { Group } from '../command.ts';
import { version } from './create.ts';
import { build, pull, push } from './images.ts';
import { down, restart, start, stop } from './down.ts';
import { kill, pause, rm, unpause } from './kill.ts';
import { exec, logs, ps } from './list.ts';
import { run } from './run.ts';
import { images, ls } from './tables.ts';
import { create, scale, up } from './up.ts';

export const group: Group = {
  about: 'Define and run multi-container applications with Docker',
  helps: true,
  isTerse: true,
  specs: composeSpecs,
  refused: ['alpha', 'bridge', 'volumes'],
  commands: {
    build,
    *config(call) {
      return yield* (yield* load(() => import('./config.ts'))).config(call);
    },
    create,
    down,
    exec,
    images,
    kill,
    logs,
    ls,
    pause,
    ps,
    pull,
    push,
    restart,
    rm,
    run,
    scale,
    start,
    stop,
    unpause,
    up,
    *version({ self, flags }) {
      const full = flags.text('format') === 'json' ? `{"version":"v${version}"}` : `Docker Compose version v${version}`;
      yield* self.print(`${flags.is('short') ? version : full}\n`);
    },
  },
};

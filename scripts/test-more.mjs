/* `npm run test:more`: tests that take too long, or need too many resources, for `npm test`. */
import './node-version.mjs';
import { spawnSync } from 'node:child_process';
import { lacking } from './lacking.ts';
import { close, run } from './run-stages.mjs';

const names =
  'coverage coming-back simulation skipping solving example git client seeds incidents faults class half-day offline every-page generators fuzz';
process.env.KILLS = '50';
process.env.WAYS = 'all';
process.env.LESSONS = 'all';
process.env.MOMENTS = '1000';
process.env.ORDERS = '1500';
if (spawnSync('docker', ['--version']).status !== 0)
  lacking('a docker client: ours was held against what the real one answered when it was last asked');
for (const name of names.split(' ')) await run(name);
close();

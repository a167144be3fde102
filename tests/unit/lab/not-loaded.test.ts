import { expect, it } from 'vitest';
import { second } from '../../../src/emulator/sim/index.ts';
import { createLab, headerOf, topologyOf, type Lab } from '../../../src/lab/index.ts';
import { settleHolds } from '../../../src/lab/pace.ts';

/* A terminal whose commands can't fetch their code. This file has a process of its own, in which no part is loaded yet. */

const message = "Swarmbox couldn't load this command. Check your connection and try again, or reload the page.";
const lab: Lab = createLab(headerOf(topologyOf({ nodes: 1, managers: 1, swarm: true }), 'not loaded'));
let printed = '';
lab.output.subscribe((told) => void (told.type === 'terminal.output' && (printed += told.data)));

/** Lets time pass while only so many more imports succeed, and returns whether one has failed. */
async function pass(imports: number): Promise<boolean> {
  let failed = false;
  for (const until = lab.now + 20 * second; lab.advance(until) === 'held';)
    if (imports-- > 0) await settleHolds(lab);
    else {
      const holds = [...lab.holds];
      lab.release(holds);
      for (const hold of holds) hold.reject(new TypeError('Failed to fetch dynamically imported module'));
      failed = true;
    }
  return failed;
}

async function type(data: string, imports: number): Promise<{ text: string; failed: boolean }> {
  printed = '';
  lab.input({ type: 'terminal.input', terminal: 't', data });
  const failed = await pass(imports);
  return { text: printed, failed };
}

lab.input({ type: 'terminal.open', terminal: 't', host: 'swarm-manager', cols: 200, rows: 24 });
await pass(Infinity);

it('Tab rings the bell while the code for completion is missing', async () => {
  expect((await type('ec\t\x15', 0)).text).toContain('\x07');
});

it.each([
  ['echo $((6*7))', /42/],
  ['printf %05d 42', /00042/],
  ['seq 41 42', /42/],
  ['docker network create -d overlay shop', /[a-z0-9]{25}/],
  ['docker secret ls', /ID +NAME/],
  ['docker node ls --format "{{upper .Hostname}}"', /SWARM-MANAGER/],
])('%s prints one plain line for whichever part is missing, and works once all have arrived', async (line, output) => {
  let { text, failed } = await type(`${line}\r`, 0);
  expect(failed).toBe(true);
  // Each attempt gets one part further.
  while (failed) {
    expect(text.split(message)).toHaveLength(2);
    expect(text).not.toMatch(/internal error|TypeError/);
    expect(lab.view().terminals['t']?.idle).toBe(true);
    ({ text, failed } = await type(`${line}\r`, 1));
  }
  expect(text).toMatch(output);
});

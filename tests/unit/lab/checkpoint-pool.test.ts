import { expect, it, vi } from 'vitest';
import {
  advanceTo,
  apply,
  createLab,
  headerOf,
  topologyOf,
  type FromLab,
  type Script,
  type View,
} from '../../../src/lab/index.ts';
import { catalogue, hub } from '../../../src/emulator/images/index.ts';
import { Chance, second } from '../../../src/emulator/sim/index.ts';
import { CheckpointPool } from '../../../src/lab/run/checkpoint-pool.ts';
import type { Run } from '../../../src/lab/run/run.ts';
import { LabSession } from '../../../src/lab/run/session.ts';

/** A page's lab, with all that the page knows of it. */
class Page {
  readonly session = new LabSession({ images: catalogue(), hub }, (message) => this.#receive(message));
  #view: View | undefined;
  #printed = '';
  #script: Script['lines'] = [];
  #now = 0;

  #receive(message: FromLab): void {
    if (message.type === 'ready') [this.#printed, this.#script] = ['', []];
    if (message.type === 'view') this.#view = message.view;
    if (message.type === 'patch') this.#view = apply(this.#view!, message.patches);
    if (message.type === 'terminal.output') this.#printed += message.data;
    if (message.type === 'script.line') this.#script = [...this.#script, message.line];
    if (message.type === 'clock') this.#now = message.now;
  }

  get view(): View | undefined {
    return this.#view;
  }

  get state(): unknown {
    return { view: this.#view, printed: this.#printed, script: this.#script };
  }

  get lines(): Script['lines'] {
    return this.#script;
  }

  /** Waits until the lab has reached a time, and stops there. */
  async reaches(at: number): Promise<void> {
    await vi.waitFor(() => expect(this.#now).toBeGreaterThanOrEqual(at), { timeout: 60_000, interval: 2 });
  }

  async goTo(script: Script, until: number): Promise<void> {
    this.session.receive({ type: 'replay', script, until });
    this.session.receive({ type: 'rate', rate: 0 });
    await this.reaches(until);
  }
}

const header = headerOf(topologyOf({ nodes: 3, managers: 1, swarm: true }), 'keeper');
const terminal = 'tab:swarm-manager';

/** Types commands, each after twenty seconds. */
async function work(page: Page): Promise<Script> {
  page.session.receive({ type: 'create', header });
  page.session.receive({ type: 'rate', rate: 0 });
  page.session.receive({
    type: 'input',
    input: { type: 'terminal.open', terminal, host: 'swarm-manager', cols: 135, rows: 24 },
  });
  let at = header.start;
  for (const command of [
    'docker service create -d --name web --replicas 4 nginx:1.25',
    'docker service update -d --image nginx:1.27 web',
    'docker service ps web',
    'docker service scale -d web=6',
    'docker service update -d --image missing:1 web',
    'docker node update --availability drain swarm-worker1',
    'docker service ls',
  ]) {
    page.session.receive({ type: 'advance', until: (at += 20 * second) });
    await page.reaches(at);
    page.session.receive({ type: 'input', input: { type: 'terminal.input', terminal, data: `${command}\r` } });
  }
  page.session.receive({ type: 'advance', until: (at += 20 * second) });
  await page.reaches(at);
  return { header, lines: page.lines };
}

/** Goes back to random moments, and compares what it shows with a replay from the start. */
async function goBackTo(moments: number): Promise<void> {
  const page = new Page();
  const made: Run[] = [];
  let taken = 0;
  const pool = new CheckpointPool((of) => {
    made.push(page.session.create(of));
    return made.at(-1)!;
  });
  const take = pool.take.bind(pool);
  pool.take = (...of) => {
    const run = take(...of);
    if (run) taken++;
    return run;
  };
  page.session.checkpoints = pool;
  const script = await work(page);
  const isBuilt = (): void => expect(made.length >= 5 && made.every(({ pace }) => !pace.isUnderway)).toBe(true);
  await vi.waitFor(isBuilt, { timeout: 60_000 });

  const chance = new Chance('moments');
  const times = Array.from({ length: moments }, () => header.start + chance.integer('moment', '', 160 * second));
  // One replay passes all moments in order.
  const plain = createLab(header);
  plain.replay(script.lines);
  const expected = new Map<number, unknown>();
  for (const at of [...times].sort((a, b) => a - b)) {
    await advanceTo(plain, at);
    expected.set(at, { ...plain.view(), clock: undefined });
  }
  for (const at of times) {
    await page.goTo(script, at);
    expect({ ...page.view, clock: undefined }).toEqual(expected.get(at));
  }
  expect(taken).toBeGreaterThan(moments / 2);

  // The whole story is told again, not only the view.
  const other = new Page();
  for (const each of [page, other]) await each.goTo(script, header.start + 100 * second);
  expect(page.state).toEqual(other.state);
  page.session.receive({ type: 'create', header });
  page.session.receive({ type: 'rate', rate: 0 });
}

it('goes back to 50 moments from spare labs nearby', { tags: 'slow' }, () => goBackTo(50));

it('goes back to 1,000 moments from spare labs nearby', { tags: 'full' }, () => goBackTo(1000));

it('keeps all that a lab has told for as many keys as a page saves', { tags: 'slow' }, async () => {
  const run = new Page().session.create(header);
  run.pace.dispose();
  run.lab.input({ type: 'terminal.open', terminal, host: 'swarm-manager', cols: 135, rows: 24 });
  for (let key = 0; key < 20_000; key++) {
    run.lab.input({ type: 'terminal.input', terminal, data: key % 2 === 0 ? 'a' : '\x7f' });
    if (key % 1000 === 0) await advanceTo(run.lab, run.lab.now + second);
  }
  expect(run.isWhole).toBe(true);
});

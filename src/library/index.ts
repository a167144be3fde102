import { provide, second } from '../emulator/sim/index.ts';
import * as initialStateCode from '../lab/script/initial-state.ts';
import { startImportedSwarm } from '../twin/start.ts';
import { advanceTo, createLab as createEmulated, headerOf, ownProblem, topologyOf } from '../lab/index.ts';
import type { Lab as Emulated, LabHeader } from '../lab/index.ts';
import { initialState } from '../lab/lab.ts';
import { isRecordedBefore, onEngine } from '../lab/script/header.ts';
import { isLine } from '../lab/script/valid-input.ts';
import { twinOf } from '../twin/index.ts';
import { whole } from './checks.ts';
import { internalsOf, open } from './lab.ts';
import type { Lab, LabOptions, Lenient, Script, Served, ServeOptions, SwarmLabView } from './types.ts';
import { Warnings } from './warnings.ts';

/* The exports of `import … from 'swarmbox'`. docs/reference/library-api.md describes them for users. */

export type * from './types.ts';

/** Nothing draws a program's lab, so it hasn't got a page's limit on tasks. Its header says so, for replays. */
const withOwnLimits = (header: LabHeader): LabHeader => ({ ...header, limits: 'library' });

const emulate = (header: LabHeader): Emulated =>
  createEmulated(header, header.limits === 'library' ? { maxTasks: Infinity } : {});

/** Before emulator 0.8.0, only the mark that `script()` adds tells the library's scripts from a page's. */
function currentHeader({ header, lines }: Script): LabHeader {
  const isOwn = lines.filter(isLine).some(({ input }) => input.type === 'mark' && input.name === 'end');
  return isRecordedBefore(header, 8) && isOwn ? withOwnLimits(header) : header;
}

/** Creates a lab in this process. Several labs are independent of each other. */
export function createLab(options?: Lenient<LabOptions & { swarm?: true }>): Lab<SwarmLabView>;
export function createLab(options: Lenient<LabOptions>): Lab;
export function createLab(options: LabOptions = {}): Lab {
  const warnings = new Warnings();
  warnings.unknownOptions('createLab', options, [
    'nodes',
    'managers',
    'swarm',
    'engine',
    'seed',
    'start',
    'images',
    'logins',
    'twin',
    'showValues',
  ]);
  const {
    nodes = 3,
    managers = 1,
    swarm = true,
    engine = 28,
    twin,
    seed: givenSeed = 'lab',
    start,
    images,
    logins,
  } = options;
  whole('nodes', nodes, 1, 100);
  whole('managers', managers, 1, Math.min(7, nodes));
  whole('engine', engine, 28, 29);
  if (typeof swarm !== 'boolean') warnings.warn(`swarm should be true or false. Using ${Boolean(swarm)}.`);
  const seed = String(givenSeed);
  if (!['string', 'number'].includes(typeof givenSeed))
    warnings.warn(`seed should be a string or a number. Using ${JSON.stringify(seed)}.`);
  const own = { ...(images ? { images } : {}), ...(logins ? { logins } : {}) };
  const problem = ownProblem(own);
  if (problem !== undefined) throw new TypeError(problem);
  const hosts =
    twin === undefined
      ? headerOf(topologyOf({ nodes, managers, swarm }), seed)
      : twinOf(twin, { keepValues: options.showValues === true }).header;
  const header = withOwnLimits({ ...onEngine(hosts, engine), seed, ...(images || logins ? { own } : {}) });
  const make = (): Emulated => {
    if (start === undefined) return emulate(header);
    const date = start === 'now' ? Date.now() : start instanceof Date ? start.getTime() : NaN;
    if (!(date >= 0)) throw new TypeError("start must be a Date since 1970, or 'now'.");
    return emulate({ ...header, start: date * 1000 });
  };
  if (twin === undefined) return open(make(), make);
  // `view` can't wait for code to load, and should show the imported services from the start.
  provide(initialState, initialStateCode);
  const first = make();
  const count = header.twin?.objects.services.length ?? 0;
  first.advance(first.now + second, () => count === 0 || Object.keys(first.view().swarm?.services ?? {}).length > 0);
  const started = async (lab: Emulated): Promise<Emulated> => {
    await startImportedSwarm(lab);
    return lab;
  };
  return open(
    first,
    () => started(make()),
    () => started(first),
  );
}

/** Creates a lab from the script of another one, and runs it up to the time at which the script was taken. */
export async function replayLab(script: Script): Promise<Lab> {
  const make = async (): Promise<Emulated> => {
    const lab = emulate(currentHeader(script));
    lab.replay(script.lines);
    await advanceTo(lab, script.lines.at(-1)?.at ?? lab.now);
    return lab;
  };
  return open(await make(), make);
}

/** Opens the engines and the published ports of a lab on ports of this machine, for real clients. */
export async function serve(lab: Lab, options: ServeOptions = {}): Promise<Served> {
  const internals = internalsOf(lab);
  const { serveLab } = await import('./serve/index.ts');
  await lab.advance(0); // An imported swarm starts first.
  return serveLab(internals, options);
}

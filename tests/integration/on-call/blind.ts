import { parseArgs } from 'node:util';
import type { Cause } from '../../../src/features/on-call/model/cause.ts';
import { sideEffectCount } from '../../../src/features/on-call/model/debrief/side-effects.ts';
import { appsFor, catalogue, chosenCase, type Case } from './cases.ts';
import { remedies, tryRemedy, type Remedy } from './remedies.ts';
import { shareOf } from './shards.ts';

const usage = `Tries each general remedy on each stubborn cause, of which every medium and hard incident has at least one. Exits
with 1 if a remedy resolves one. A script that contains real repairs may, but not without side effects.

  node tests/integration/on-call/blind.ts [--verbose] [--seed N] [--shard 1/2] [REMEDY …] [CAUSE …]

Each pair is tried in one application, which changes with the seed. --verbose prints why each attempt failed.

Remedies: ${Object.keys(remedies).join(' ')}`;

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    shard: { type: 'string' },
    help: { type: 'boolean' },
    verbose: { type: 'boolean' },
    seed: { type: 'string', default: '1' },
  },
});
const stubborn = catalogue.causes.filter(({ isStubborn }) => isStubborn);
const unknown = positionals.find((name) => !(name in remedies) && !stubborn.some(({ id }) => id === name));
if (values.help || unknown !== undefined) {
  console.log(`${usage}\nCauses: ${stubborn.map(({ id }) => id).join(' ')}`);
  process.exit(values.help ? 0 : 2);
}

/** Those that the command line names, or else all. */
function chosen<T>(all: readonly T[], nameOf: (each: T) => string): readonly T[] {
  const named = all.filter((each) => positionals.includes(nameOf(each)));
  return named.length > 0 ? named : all;
}

/** The news site needs a proxy on every node, which would defeat a drain whatever the cause. */
function caseFor(cause: Cause, remedy: string, seed: number): Case {
  const all = appsFor([cause]);
  const apps = all.filter(({ name }) => remedy !== 'drain' || name !== 'news' || all.length === 1);
  return chosenCase([cause], apps[seed % apps.length]!, seed);
}

function fail(message: string): void {
  console.log(`FAILED: ${message}`);
  process.exitCode = 1;
}

async function checkControl(name: string, remedy: Remedy): Promise<void> {
  const { cause, emulator } = remedy.control;
  const control = caseFor(
    catalogue.causes.find(({ id }) => id === cause)!,
    name,
    4,
  );
  const { lab, isResolved } = await tryRemedy(remedy, control, emulator);
  if (!isResolved) fail(`${name} doesn't even resolve its control, ${control.name}: ${lab.unmet}`);
}

const causes = chosen(stubborn, ({ id }) => id);
const tried = chosen(Object.entries(remedies), ([key]) => key);
for (const [name, remedy] of await shareOf(tried, values.shard)) {
  await checkControl(name, remedy);
  const resolved: string[] = [];
  for (const cause of causes) {
    const seed = Number(values.seed) + stubborn.indexOf(cause) + Object.keys(remedies).indexOf(name);
    const each = caseFor(cause, name, seed);
    const { lab, isResolved } = await tryRemedy(remedy, each);
    if (values.verbose) console.log(`  ${each.name}: ${isResolved ? 'resolved' : lab.unmet}`);
    if (!isResolved) continue;
    resolved.push(cause.id);
    if (!remedy.repairs?.includes(cause.id)) fail(`${name} resolves ${each.name}`);
    else if (sideEffectCount(await lab.looseEnds()) === 0) fail(`${name} resolves ${each.name} cleanly`);
  }
  console.log(`${name} resolves ${resolved.length} of ${causes.length} causes`, ...resolved);
}

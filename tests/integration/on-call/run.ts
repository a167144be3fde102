import { parseArgs } from 'node:util';
import { dailyIncident, scheduleStart } from '../../../src/features/on-call/model/daily.ts';
import { incidentFrom } from '../../../src/features/on-call/model/generate.ts';
import { parseIncidentId } from '../../../src/features/on-call/model/id.ts';
import { namesOf } from '../../../src/features/on-call/model/names.ts';
import { commandOf } from '../../../src/features/on-call/model/setup.ts';
import { allCauses, appsFor, caseOf, catalogue, chosenCase, seedCase, type Case } from './cases.ts';
import { IncidentLab } from './incident-lab.ts';
import { shareOf } from './shards.ts';

const usage = `Proves that incidents are fair (see fairness.ts), and exits with 1 if one isn't.

  node tests/integration/on-call/run.ts                    every cause in one application, and a sample of days and of version 1
  node tests/integration/on-call/run.ts --sample 2         the same with other applications, days and seeds
  node tests/integration/on-call/run.ts --all              every cause in every application, all 371 days, and 2,000 seeds of version 1 (hours)
  node tests/integration/on-call/run.ts --seeds 1-100      a range of seeds
  node tests/integration/on-call/run.ts --days 1-31        a range of days in the schedule of daily incidents
  node tests/integration/on-call/run.ts 2-hard-77          one incident
  node tests/integration/on-call/run.ts CAUSE CAUSE+CAUSE  causes, alone or together, in each application that they fit

--app NAME keeps one application, and --shard 1/2 every second case. Without that, all cores are used. --run '[HOST:] COMMAND', which may be repeated,
prints what commands show in the incident instead of proving it.

Causes: ${catalogue.causes.map(({ id }) => id).join(' ')}`;

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    help: { type: 'boolean' },
    all: { type: 'boolean' },
    sample: { type: 'string', default: '1' },
    seeds: { type: 'string' },
    days: { type: 'string' },
    app: { type: 'string' },
    shard: { type: 'string' },
    run: { type: 'string', multiple: true },
  },
});

if (values.help) {
  console.log(usage);
  process.exit(0);
}

function numbersIn(range: string | undefined): number[] {
  if (range === undefined) return [];
  const [from = 1, to = from] = range.split('-').map(Number);
  return Array.from({ length: to - from + 1 }, (_, i) => from + i);
}

const dayCase = (n: number): Case => caseOf(dailyIncident(scheduleStart + n - 1));

function namedCases(name: string): Case[] {
  const id = parseIncidentId(name);
  if (typeof id === 'object') return [caseOf(id)];
  const causes = name.split('+').map((each) => {
    const cause = catalogue.causes.find((known) => known.id === each);
    if (cause) return cause;
    console.error(`There is no cause "${each}". --help lists them.`);
    return process.exit(2);
  });
  return appsFor(causes).map((app, i) => chosenCase(causes, app, i + 1));
}

async function show({ name, id, plan }: Case, lines: readonly string[]): Promise<void> {
  const incident = incidentFrom(id, plan);
  const lab = await IncidentLab.open(incident);
  console.log(`# ${name}\n# ${incident.report.text.en}`);
  for (const text of lines) {
    const [, host = '{manager}', line = text] = /^([\w{}-]+): (.*)/s.exec(text) ?? [];
    const command = commandOf({ host, line }, namesOf(plan.app, plan.dbHost));
    console.log(`${command.host}$ ${command.line}\n${(await lab.run(command)).output}`);
  }
  const { requests, failed, kinds } = await lab.watchTraffic(30);
  console.log(`# ${failed} of the next ${requests} requests fail (${[...kinds].join(', ')})\n`);
}

const chosen = [
  ...positionals.flatMap(namedCases),
  ...numbersIn(values.seeds).map((seed) => seedCase(seed)),
  ...numbersIn(values.days).map(dayCase),
];
const everything = (): Case[] => [
  ...catalogue.causes.flatMap(({ id }) => namedCases(id)),
  ...numbersIn('1-371').map(dayCase),
  ...numbersIn('1-2000').map((seed) => seedCase(seed, 1)),
];

/** Every cause of every version, and some incidents that combine causes, which no single cause's proof covers. */
function sample(n: number): Case[] {
  const alone = allCauses.map((cause, i) => {
    const apps = appsFor([cause], catalogue.causes.includes(cause) ? undefined : 1);
    return chosenCase([cause], apps[(n + i) % apps.length]!, n + Math.floor(i / apps.length));
  });
  const combined = (all: Case[], count: number): Case[] => {
    const found = all.filter(({ plan }) => plan.causes.length > 1);
    return Array.from({ length: count }, (_, i) => found[((n - 1) * count + i) % found.length]!);
  };
  const ofVersion1 = numbersIn('1-200').map((seed) => seedCase(seed, 1));
  return [...alone, ...combined(numbersIn('1-371').map(dayCase), 8), ...combined(ofVersion1, 3)];
}

const wanted = (chosen.length > 0 ? chosen : values.all ? everything() : sample(Number(values.sample))).filter(
  ({ plan }) => (values.app ?? plan.app.name) === plan.app.name,
);
const cases = await shareOf(wanted, values.shard ?? (values.run && '1/1'));

if (values.run) for (const each of cases) await show(each, values.run);
else {
  let unfair = 0;
  for (const { name, prove } of cases)
    await prove().catch((error: unknown) => {
      unfair++;
      console.log(`${name}: ${error instanceof Error ? error.message : String(error)}`);
    });
  console.log(`${cases.length - unfair} of ${cases.length} incidents are fair.`);
  process.exitCode = unfair > 0 ? 1 : 0;
}

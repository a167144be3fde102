import { parseArgs } from 'node:util';
import { missing } from '../../support/missing.ts';
import { readRecorded, writeRecorded } from './recorded.ts';
import { cases, type Case } from './cases.ts';
import { masker } from './mask.ts';
import { hasClient, type Answer } from './real-client.ts';
import { differences } from './differences.ts';
import { ourClient, bothClients } from './clients.ts';
import { prepareLab } from './lab.ts';
import { rfc3339 } from '../../../src/emulator/sim/index.ts';

const usage = `usage: npx node tests/conformance/differential/run.ts [OPTIONS]

Runs the same command lines with the real docker client and with ours, on the same engine, and prints the differences.
The last line is "differential: N lines, P % equal". Fails if any line differs.

  --only TEXT   only lines that contain TEXT
  --list        lists the lines without running them
  --recorded    compares with the recorded answers of the real client; the default where it isn't on PATH
  --record      records the real client's answers
  --files DIR   compares "docker stack config" on the stack files of a folder instead`;

const { values } = parseArgs({
  options: {
    help: { type: 'boolean', default: false },
    only: { type: 'string', default: '' },
    list: { type: 'boolean', default: false },
    recorded: { type: 'boolean', default: false },
    record: { type: 'boolean', default: false },
    files: { type: 'string' },
  },
});
if (values.help) {
  console.log(usage);
  process.exit(0);
}
if (values.files !== undefined) {
  const { compareStackFiles } = await import('./stack-files.ts');
  process.exit((await compareStackFiles(values.files)) >= 0.995 ? 0 : 1);
}
const nameOf = ({ lines }: Case): string => lines.join(' ; ');
const chosen = cases().filter((each) => nameOf(each).includes(values.only));
if (chosen.length === 0) {
  console.error(`No line contains "${values.only}".`);
  process.exit(2);
}
if (values.list) {
  process.stdout.write(chosen.map((each) => `${nameOf(each)}\n`).join(''));
  process.exit(0);
}

const isLive = !values.recorded && hasClient();
if (!values.recorded && !isLive)
  missing('the docker client 28.2.2', 'the real client', 'Put that version on the PATH.');
const recorded = isLive ? undefined : readRecorded();
if (recorded) console.log(`differential: comparing with the answers recorded on ${rfc3339(recorded.at).slice(0, 10)}`);

const present = recorded?.at ?? Date.now() * 1000;
const lab = await prepareLab(present);
const clients = recorded ? ourClient(lab) : await bothClients(lab);
const mask = masker(lab, clients.home);

async function runLines(lines: readonly string[], client: (line: string) => Promise<Answer>): Promise<Answer[]> {
  const answers: Answer[] = [];
  for (const line of lines) answers.push(mask(await client(line)));
  return answers;
}

const answers = new Map<Case, readonly [theirs: readonly Answer[], ours: readonly Answer[]]>();

/** Runs cases with both clients, several at once when they do not affect each other. */
async function runCases(list: readonly Case[], atOnce: number): Promise<void> {
  const left = list.values();
  const worker = async (): Promise<void> => {
    for (const asked of left) {
      const theirs = clients.theirs
        ? await runLines(asked.lines, clients.theirs)
        : (recorded?.answers.get(nameOf(asked)) ?? []);
      answers.set(asked, [theirs, await runLines(asked.lines, clients.ours)]);
    }
  };
  await Promise.all(Array.from({ length: recorded ? 1 : atOnce }, worker));
}
await runCases(
  chosen.filter(({ shared }) => shared),
  6,
);
await runCases(
  chosen.filter(({ shared }) => !shared),
  1,
);
clients.close();

const pairs = chosen.flatMap((asked) => {
  const [theirs = [], ours = []] = answers.get(asked) ?? [];
  return asked.lines.map((line, i) => [line, theirs[i], ours[i] as Answer] as const);
});
const shown = pairs.map(([line, theirs, ours]) => differences(line, theirs, ours));
process.stdout.write(shown.join(''));
if (values.record && !recorded) {
  // With --only, keep the records of the other lines.
  const before = values.only === '' ? undefined : readRecorded();
  const fresh = chosen.map((asked) => [nameOf(asked), answers.get(asked)?.[0] ?? []] as const);
  writeRecorded({ at: before?.at ?? present, answers: new Map([...(before?.answers ?? []), ...fresh]) });
}
const equal = shown.filter((text) => text === '').length;
// Round down, so that a single difference does not show as 100 %.
const percent = Math.floor((1000 * equal) / pairs.length) / 10;
process.stdout.write(`differential: ${pairs.length} lines, ${percent.toFixed(1)} % equal\n`);
process.exit(pairs.length > 0 && equal === pairs.length ? 0 : 1);

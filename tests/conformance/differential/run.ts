import { parseArgs } from 'node:util';
import { engines } from '../../../src/emulator/api/releases.ts';
import { rfc3339 } from '../../../src/emulator/sim/index.ts';
import { comparedClient, missingClient } from '../../support/docker-client.ts';
import { cases, nameOf } from './cases.ts';
import { compare } from './compare.ts';
import { differsIn29, readRecorded, writeRecorded } from './recorded.ts';

const usage = `usage: node tests/conformance/differential/run.ts [OPTIONS]

Runs the same command lines with the real docker client and with ours, on the same engine, and prints the differences.
The last line is "differential: N lines, P % equal". Fails if any line differs.

  --client N    compares client 28 (the default) or 29, on the engine of the same version
  --only TEXT   only lines that contain TEXT
  --changed     only lines that clients 28 and 29 answer differently
  --outdated    only lines whose recorded answers differ from ours, such as after a change to the engine
  --list        lists the lines without running them
  --recorded    compares with the recorded answers of the real client; the default where it is missing
  --record      records the real client's answers
  --files DIR   compares "docker stack config" of client 28 on the stack files of a folder instead

The real client is the one on the PATH, or in the folder that DOCKER_CLIENT_28 or DOCKER_CLIENT_29 names.`;

const flag = { type: 'boolean', default: false } as const;
const { values } = parseArgs({
  options: {
    help: flag,
    client: { type: 'string', default: '28' },
    only: { type: 'string', default: '' },
    changed: flag,
    outdated: flag,
    list: flag,
    recorded: flag,
    record: flag,
    files: { type: 'string' },
  },
});
const client = engines.find((each) => String(each) === values.client);
if (values.help || client === undefined) {
  console.log(usage);
  process.exit(values.help ? 0 : 2);
}
if (values.files !== undefined) {
  const { compareStackFiles } = await import('./stack-files.ts');
  process.exit((await compareStackFiles(values.files)) >= 0.995 ? 0 : 1);
}

const recordings = readRecorded();
const recorded = recordings[client];
const all = await cases(client);
let chosen = all.filter(
  (each) => nameOf(each).includes(values.only) && (!values.changed || differsIn29(recordings, nameOf(each))),
);
if (chosen.length === 0) {
  console.error(`No line contains "${values.only}".`);
  process.exit(2);
}
if (values.outdated) {
  const outcomes = await compare(chosen, client, recorded, recorded.at);
  chosen = outcomes.filter(({ differences }) => differences.some(Boolean)).map(({ asked }) => asked);
}
if (values.list || chosen.length === 0) {
  process.stdout.write(chosen.map((each) => `${nameOf(each)}\n`).join(''));
  process.exit(0);
}

const real = values.recorded ? undefined : comparedClient(client);
if (!values.recorded && !real) missingClient(client, 'the real client');
if (!real) console.log(`differential: comparing with the answers recorded on ${rfc3339(recorded.at).slice(0, 10)}`);

const present = real ? Date.now() * 1000 : recorded.at;
const outcomes = await compare(chosen, client, real ?? recorded, present);
const shown = outcomes.flatMap(({ differences }) => differences);
process.stdout.write(shown.join(''));

if (values.record && real) {
  // A partial run keeps the other lines' answers, and their time.
  const before = chosen.length < all.length ? recorded : undefined;
  const fresh = outcomes.map(({ asked, theirs }) => [nameOf(asked), theirs] as const);
  const names = new Set(all.map(nameOf));
  const answers = new Map([...(before?.answers ?? []), ...fresh].filter(([name]) => names.has(name)));
  writeRecorded({ ...recordings, [client]: { at: before?.at ?? present, answers } });
}
const equal = shown.filter((text) => text === '').length;
// Round down, so that a single difference does not show as 100 %.
const percent = Math.floor((1000 * equal) / shown.length) / 10;
process.stdout.write(`differential: ${shown.length} lines, ${percent.toFixed(1)} % equal\n`);
process.exit(equal === shown.length ? 0 : 1);

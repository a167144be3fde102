import { advanceTo, createLab, headerOf, runCommand, topologyOf } from '../../lab/index.ts';
import { onEngine } from '../../lab/script/header.ts';
import { second } from '../../emulator/sim/index.ts';
import { startImportedSwarm } from '../../twin/start.ts';
import { twinOf } from '../../twin/index.ts';
import { Explainer } from '../../lab/why/explainer.ts';
import { askAndTest } from '../../why/ask.ts';
import { noSuchName } from '../../why/names.ts';
import { asPlainText } from '../../why/plain-text.ts';
import { fail, readOptions, secondsOf } from '../../cli/options.ts';
import { ProgressLine } from '../../cli/progress-line.ts';
import { engineOf } from '../shared/engine-option.ts';
import { printDifferences, readTwin } from '../shared/read-twin.ts';

const settlingSeconds = 30;

const usage = `usage: swarmbox lab [OPTIONS] 'docker service ls' …
  Runs commands in order on one host of a fresh lab, and prints what a learner would see. Exits with the status of the
  last command that failed, or 0. Each argument runs in its own shell, so cd and variables don't carry over to the next
  one: write 'cd /tmp && pwd' as one argument.
  --host NAME   the host to run them on (default: swarm-manager)
  --tty         run them in a 120 × 40 terminal
  --wait N      virtual seconds to wait after each command (default: 0)
  --why NAME    explain a service, task (web.1) or node, at least ${settlingSeconds} virtual seconds after the last command
  --no-swarm    start with hosts that haven't joined a swarm
  --engine N    the version of Docker on the hosts, 28 or 29 (default: 28)
  --swarm FILE  import the swarm described in FILE (docs/guides/twin.md)
  --show-values keep its variables, arguments, labels and configs, and so its passwords
  --seed TEXT   random seed; a different one gives different IDs and timings`;

const { values, positionals } = readOptions(usage, {
  allowPositionals: true,
  options: {
    host: { type: 'string' },
    why: { type: 'string', multiple: true, default: [] },
    seed: { type: 'string', default: 'lab' },
    wait: { type: 'string', default: '0' },
    tty: { type: 'boolean', default: false },
    'no-swarm': { type: 'boolean', default: false },
    engine: { type: 'string', default: '28' },
    swarm: { type: 'string' },
    'show-values': { type: 'boolean', default: false },
  },
});

if (positionals.length + values.why.length === 0) fail(usage);
const wait = secondsOf('wait', values.wait);
const progress = new ProgressLine();
progress.show('Starting the lab');
const imported =
  values.swarm === undefined ? undefined : twinOf(readTwin(values.swarm), { keepValues: values['show-values'] });
const header = imported
  ? { ...imported.header, seed: values.seed }
  : headerOf(topologyOf({ nodes: 3, managers: 1, swarm: !values['no-swarm'] }), values.seed);
const lab = createLab(onEngine(header, engineOf(values.engine)), { maxTasks: Infinity });
const names = [...lab.cluster.machines.keys()];
const { host = names[0]! } = values;
if (!names.includes(host)) fail(`Unknown host "${host}". Choose from: ${names.join(', ')}`);
await startImportedSwarm(lab);
printDifferences(lab);

for (const [done, line] of positionals.entries()) {
  const count = { done, total: positionals.length };
  progress.show(`Running ${line.split('\n')[0]}`, count);
  const before = lab.now;
  const { stdout, stderr, exit } = await runCommand(lab, host, line, {
    ...(values.tty ? { terminal: { cols: 120, rows: 40 } } : {}),
  });
  const took = ((lab.now - before) / second).toFixed(2);
  console.log(`root@${host}:~# ${line}\n${stdout}${stderr}[exit ${exit}, ${took} s]`);
  if (exit !== 0) process.exitCode = exit === -1 ? 124 : exit;
  if (wait > 0) progress.show(`Waiting for ${wait} virtual seconds`, count);
  await advanceTo(lab, lab.now + wait * second);
}

if (values.why.length > 0) {
  progress.show('Letting the swarm settle');
  // A command that doesn't wait, such as `docker stack deploy`, returns before Swarm has decided anything.
  await advanceTo(lab, lab.now + Math.max(0, settlingSeconds - wait) * second);
  const explainer = new Explainer(lab);
  const unknown: string[] = [];
  for (const name of values.why) {
    progress.show(`Explaining ${name}`);
    const explanation = await askAndTest(explainer, { about: 'name', name });
    if (explanation) console.log(`\n${asPlainText(explanation, lab.header.start)}`);
    else unknown.push(noSuchName(name, lab.view()));
  }
  if (unknown.length > 0) fail(unknown.join('\n'));
}
progress.clear();

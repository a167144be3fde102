/*
 * `npm test`: everything that fits into a quarter of an hour; all of it runs, whatever fails. `npm test -- walks browsers` runs
 * these stages after it, `npm test -- --only walks` nothing else.
 */
import './node-version.mjs';
import { close, run } from './run-stages.mjs';
import { stages } from './stages.mjs';

/** These keep one core busy: two run at a time, the longest first, their output held back until they end. */
const inPairs = ['lint', 'check', 'build', 'conformance', 'recorded', 'format', 'unused'];
/** Further stages that mostly wait, for a browser, a download or a server: these run two at a time too. */
const waiting = ['browsers', 'package', 'class'];
/** These keep all cores busy, or need the built site. */
const inTurn = ['size', 'units', 'pages'];

const asked = process.argv.slice(2);
const isOnly = asked[0] === '--only';
const named = isOnly ? asked.slice(1) : asked;
const unknown = named.find((name) => !Object.hasOwn(stages, name));
if (unknown !== undefined || (isOnly && named.length === 0)) {
  console.error(`There is no stage ${unknown ?? 'without a name'}: ${Object.keys(stages).join(', ')}`);
  process.exit(2);
}

/** @param {readonly string[]} names */
async function runInPairs(names) {
  const queue = names.values();
  const worker = async () => {
    for (const name of queue) await run(name, names.length > 1);
  };
  await Promise.all([worker(), worker()]);
}

if (!isOnly) {
  await run('sync'); // types, made of the content and the configuration, come before all that reads them
  await runInPairs(inPairs);
  for (const name of inTurn) await run(name);
}
for (const name of named) if (!waiting.includes(name)) await run(name);
await runInPairs(named.filter((name) => waiting.includes(name)));
close();

/* `node tests/integration/why/run.ts FIRST LAST` tries the explanations of those scenarios, and prints the ones that fail. */
import { judge, play, tally, type Verdict } from './scenarios.ts';

const [first = 1, last = first] = process.argv.slice(2).map(Number);
const all: Verdict[] = [];
for (let seed = first; seed <= last; seed++) {
  const { script, findings } = await play(seed);
  const verdicts = await judge(script, findings);
  all.push(...verdicts);
  const failures = verdicts.filter((verdict) => verdict.refuted.length + tally([verdict]).unknown > 0);
  if (failures.length === 0) continue;
  const time = (at: number): string => `${Math.round((at - script.header.start) / 1e6)}s`;
  console.log(`Seed ${seed}: ${script.header.topology.swarm!.join(' ')}`);
  for (const { seq, at, input } of script.lines)
    console.log(
      `  ${seq} ${time(at)} ${input.type === 'exec' ? `${input.host}: ${input.command}` : Object.values(input).join(' ')}`,
    );
  for (const { at, outcome, refuted, explanation } of failures) {
    const chain = explanation.events.map(({ kind, input }) => input ?? kind).join(' ');
    console.log(`! ${time(at)} ${outcome}, even without ${JSON.stringify(refuted)}: ${chain}`);
    for (const { text } of explanation.experiments ?? []) console.log(`  ${text}`);
  }
}
console.log(tally(all));

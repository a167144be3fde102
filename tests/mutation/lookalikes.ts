import { invocationOf } from '../../src/shell/invocations.ts';
import { simpleCommands, valuesOf } from '../../src/shell/simple-commands.ts';
import { endOf, tokenize, type Token } from '../../src/shell/tokens.ts';
import type { TextMutant } from './text-mutants.ts';

/* Commands that resemble the right one, or print some of the same words. */

/** For a `docker` command, the ones that get mistaken for it. `_` stands for its last operand. */
const neighbors: Readonly<Record<string, readonly string[]>> = {
  'config create': ['secret create _ /etc/hostname'],
  'config inspect': ['config ls'],
  events: ['service ls', 'service inspect $(docker service ls -q)'],
  exec: ['ps --no-trunc', 'service inspect $(docker service ls -q)', 'inspect $(docker ps -q)'],
  logs: ['inspect _', 'ps -a --no-trunc'],
  'network inspect': ['network ls'],
  'network ls': ['info', 'inspect $(docker ps -q)'],
  'node inspect': ['node ls'],
  'node ls': ['info'],
  ps: ['service ls', 'images'],
  'secret create': ['config create _ /etc/hostname'],
  'secret inspect': ['secret ls; docker service inspect $(docker service ls -q)'],
  'service inspect': ['service ls', 'service ps _'],
  'service logs': ['service ps _', 'service inspect _'],
  'service ls': ['ps', 'service ps $(docker service ls -q)', 'service inspect $(docker service ls -q)'],
  'service ps': ['service ls', 'service inspect _', 'service logs _'],
  'service rollback': ['service update -d --force _'],
  'stack deploy': ['stack services _'],
};

function lookalikesOf(line: string, words: readonly Token[]): string[] {
  const { docker } = invocationOf(valuesOf(words));
  if (!docker) return [];
  const operand = docker.operands.findLast((each) => each !== '-') ?? '';
  const others = (neighbors[docker.name] ?? []).map((other) => `docker ${other.replace('_', () => operand)}`);
  if (docker.name !== 'exec' || docker.process.length === 0) return others;
  // On the host, it may well fail with a message that repeats its arguments.
  const process = line.slice(words.at(-docker.process.length)!.start, endOf(words.at(-1)!));
  return [...others, `${process} 2>&1 | cat`, process.replace(/^nslookup/, 'dig')];
}

/** A line with one of its `docker` commands replaced by a lookalike. */
export const lookalikeMutants = (line: string): TextMutant[] =>
  simpleCommands(tokenize(line)).flatMap(({ words }) =>
    lookalikesOf(line, words).map((other) => ({
      change: `${other} instead`,
      text: line.slice(0, words[0]!.start) + other + line.slice(endOf(words.at(-1)!)),
    })),
  );

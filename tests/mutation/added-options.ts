import { invocationOf } from '../../src/shell/invocations.ts';
import { simpleCommands, valuesOf } from '../../src/shell/simple-commands.ts';
import { endOf, tokenize } from '../../src/shell/tokens.ts';
import type { TextMutant } from './text-mutants.ts';

/* Options that undo the point of a command, although everything that it should have is there. */

const harmfulFlags: Readonly<Record<string, readonly string[]>> = {
  'network create': ['--internal'],
  'service create': ['--constraint node.role==manager', '--no-healthcheck', '--restart-condition none'],
  'service update': ['--constraint-add node.role==manager', '--no-healthcheck', '--replicas 0'],
};

const envFlags: Readonly<Record<string, string>> = { 'service create': '-e', 'service update': '--env-add' };

/** What can be appended to the value of a flag. */
const harmfulSuffixes: readonly (readonly [flag: RegExp, suffix: string])[] = [
  [/^--mount(-add)?$/, ',readonly'],
  [/^(-v|--volume)$/, ':ro'],
  [/^(-p|--publish(-add)?)$/, '/udp'],
];

/** The values that a line pipes into `docker secret create`. */
export const secretsIn = (line: string): string[] =>
  [...line.matchAll(/(?:echo|printf) (?:-n )?['"]?([\w-]+)['"]? *\| *docker secret create/g)].map((match) => match[1]!);

/** @param secrets values that must stay out of the environment */
export function addedOptionMutants(line: string, secrets: readonly string[]): TextMutant[] {
  const inserted = (at: number, added: string, change: string): TextMutant => ({
    change,
    text: line.slice(0, at) + added + line.slice(at),
  });
  return simpleCommands(tokenize(line)).flatMap(({ words }) => {
    const { docker } = invocationOf(valuesOf(words));
    if (!docker) return [];
    const envFlag = envFlags[docker.name];
    const leaks = envFlag ? secrets.map((secret) => `${envFlag} SETTING=${secret}`) : [];
    const afterName = endOf(words.at(-docker.words.length - 1)!);
    return [
      ...[...(harmfulFlags[docker.name] ?? []), ...leaks].map((flag) =>
        inserted(afterName, ` ${flag}`, `with ${flag}`),
      ),
      ...words.flatMap((word, i) =>
        harmfulSuffixes
          .filter(([flag]) => flag.test(words[i - 1]?.value ?? ''))
          .map(([, suffix]) => inserted(endOf(word), suffix, `with ${word.text}${suffix}`)),
      ),
    ];
  });
}

/** A stack file in which one volume is read-only, or a secret's value is in one service's environment. */
export function addedSettingMutants(content: string, secrets: readonly string[]): TextMutant[] {
  const lines = content.split('\n');
  return lines.flatMap((line, i): TextMutant[] => {
    const changed = (change: string, text: string) => ({ change, text: lines.with(i, text).join('\n') });
    if (/^\s+- [\w-]+:\/[^:\s]+$/.test(line)) return [changed(`with ${line.trim()}:ro`, `${line}:ro`)];
    if (!/^\s+environment:$/.test(line)) return [];
    const [indent, dash] = /^(\s*)(- )?/.exec(lines[i + 1] ?? '')!.slice(1);
    return secrets.map((secret) =>
      changed(`with ${secret} after line ${i + 1}`, `${line}\n${indent}${dash ? '- SETTING=' : 'SETTING: '}${secret}`),
    );
  });
}

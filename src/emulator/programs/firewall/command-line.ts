import type { Process } from '../../host/index.ts';
import type { Co } from '../../sim/index.ts';
import { NotEmulated, undeclaredOption } from '../shared/options.ts';
import { IptablesError, misuse } from './errors.ts';
import { ruleOptions, valuesOf } from './parse-rule.ts';

/** The options that aren't part of a rule. `-w`, `-W` and `-4` have no effect, because there is no lock and no IPv6. */
const letters: ReadonlyMap<string, string> = new Map(
  `A|append C|check D|delete E|rename-chain F|flush I|insert L|list N|new-chain P|policy R|replace S|list-rules V|version
  X|delete-chain Z|zero c|set-counters n|numeric t|table v|verbose x|exact w|wait W|wait-interval 4|ipv4 0|line-numbers`
    .split(/\s+/)
    .flatMap((entry) => [`-${entry.charAt(0)}`, `--${entry.slice(2)}`].map((name) => [name, entry.charAt(0)] as const)),
);
const declared = [...new Set([...letters.keys(), ...ruleOptions])].filter((name) => name !== '-0');

export interface CommandLine {
  /** The letters of the commands. Only `Z` goes with another one. */
  readonly commands: string;
  /** The letters of the other options, with 0 for `--line-numbers`. */
  readonly flags: string;
  readonly table: string;
  /** The chain, and a rule's number, a policy or a new name. */
  readonly operands: readonly string[];
  /** The words of one rule for each of its sources and destinations. */
  readonly rules: readonly (readonly string[])[];
  readonly counters: readonly number[];
}

export function* readCommandLine(self: Process, argv: readonly string[]): Co<CommandLine> {
  const rest = [...argv];
  const operands: string[] = [];
  let [commands, flags, table] = ['', '', 'filter'];
  let rules: string[][] = [[]];
  let counters: number[] = [];
  const add = (...choices: string[]): void => {
    if (rules.length * choices.length > 1000) throw new NotEmulated('adding more than 1,000 rules at once');
    rules = rules.flatMap((words) => choices.map((word) => [...words, word]));
  };
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    if (word === '!') {
      add(word);
      continue;
    }
    const [, long, short, attached] =
      /^(?:(--[^=]+)=?|(-[^-]))(.*)$/s.exec(word) ?? misuse(`Bad argument \`${word}'`, '');
    let name = (long ?? short)!;
    if (attached) rest.unshift(/^-[nvx4]/.test(name) ? `-${attached}` : attached);
    if (!declared.includes(name)) {
      const invalid = (option: string): Error => new IptablesError(`unknown option "${option}"`, 2);
      name = yield* undeclaredOption(self, name === '-h' ? '--help' : name, declared, { command: 'iptables', invalid });
    }
    const letter = letters.get(name);
    const value = (): string => rest.shift() ?? misuse(`option "${name}" requires an argument`);
    if (letter === undefined) {
      add(name);
      const isPlace = /^(-[sd]|--(source|src|destination|dst))$/.test(name);
      for (const text of rest.splice(0, valuesOf(name)))
        add(...(isPlace ? text.split(',').flatMap((each) => self.space.lookup(each) ?? each) : [text]));
    } else if (letter === 't') table = value();
    else if (letter === 'c')
      counters = [value(), value()].map((text) =>
        /^\d+$/.test(text) ? Number(text) : misuse('-c packet counter not numeric'),
      );
    else if (/w/i.test(letter)) rest.splice(0, /^\d+$/.test(rest[0] ?? '') ? 1 : 0);
    else if (!/[A-Z]/.test(letter)) flags += letter;
    else {
      if (!/^(.|[LS]Z|Z[LS])$/.test(commands + letter)) misuse(`Cannot use -${letter} with -${commands}`);
      commands += letter;
      if ('ACDEINPR'.includes(letter)) operands.push(value());
      while (operands.length < ('ACFNX'.includes(letter) ? 1 : 2) && /^[^-!]/.test(rest[0] ?? ''))
        operands.push(value());
    }
  }
  if (commands === '') misuse('no command specified');
  const illegal =
    (commands.includes('L') ? undefined : /[nx0]/.exec(flags)?.[0]) ??
    (/[ACDIR]/.test(commands) ? undefined : /\w/.exec(rules[0]!.join())?.[0]);
  if (illegal) misuse(`Illegal option \`-${illegal}' with this command`);
  return { commands, flags, table, operands, rules, counters };
}

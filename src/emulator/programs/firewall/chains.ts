import { IptablesError, misuse } from './errors.ts';
import { ruleText } from './listing.ts';
import { parseRule } from './parse-rule.ts';
import type { Chain } from './rules.ts';

/** A command of iptables that works on one chain. `words` are those after the chain's name. */
type Edit = (chain: Chain, name: string, words: readonly string[]) => void;

/** The index of the rule whose number is the first word; undefined if that word is no number. */
function indexIn([word = '']: readonly string[]): number | undefined {
  if (!/^\d+$/.test(word)) return undefined;
  return Number(word) > 0 ? Number(word) - 1 : misuse(`Invalid rule number \`${word}'`);
}

function find({ rules }: Chain, name: string, words: readonly string[]): number {
  const text = ruleText(name, parseRule(name, words));
  const index = rules.findIndex((rule) => ruleText(name, rule) === text);
  if (index < 0) throw new IptablesError('iptables: Bad rule (does a matching rule exist in that chain?).');
  return index;
}

function tooBig(what: string): never {
  throw new IptablesError(`iptables: Index of ${what} too big.`);
}

function expectEnd([word]: readonly string[]): void {
  if (word !== undefined) misuse(`Bad argument \`${word}'`, '');
}

/** By the command's letter. */
export const edits: Readonly<Record<string, Edit>> = {
  A(chain, name, words) {
    chain.rules.push(parseRule(name, words));
  },
  C(chain, name, words) {
    find(chain, name, words);
  },
  D(chain, name, words) {
    const index = indexIn(words);
    if (index !== undefined) expectEnd(words.slice(1));
    if (chain.rules.splice(index ?? find(chain, name, words), 1).length === 0) tooBig('deletion');
  },
  F(chain, _, words) {
    expectEnd(words);
    chain.rules = [];
  },
  I(chain, name, words) {
    const index = indexIn(words);
    const rule = parseRule(name, index === undefined ? words : words.slice(1));
    if ((index ?? 0) > chain.rules.length) tooBig('insertion');
    chain.rules.splice(index ?? 0, 0, rule);
  },
  P(chain, _, [policy, ...rest]) {
    if (policy === undefined) misuse('-P requires a chain and a policy');
    expectEnd(rest);
    if (policy !== 'ACCEPT' && policy !== 'DROP')
      throw new IptablesError("iptables: Bad policy name. Run `dmesg' for more information.");
    chain.policy = policy;
  },
  R(chain, name, words) {
    const index = indexIn(words) ?? misuse('-R requires a rule number');
    const rule = parseRule(name, words.slice(1));
    if (index >= chain.rules.length) tooBig('replacement');
    chain.rules[index] = rule;
  },
};

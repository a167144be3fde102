import {
  besideOf,
  rehearse,
  type Finding,
  type Rehearsal,
  type Stack,
  type StackFile,
} from '../../../../src/features/rehearsal/model/index.ts';
import type { Script } from '../../../../src/lab/index.ts';

/** A stack of one file, with others beside it. */
export const stackOf = (text: string, beside: Readonly<Record<string, string>> = {}): Stack => ({
  files: [{ name: 'shop.yml', text }],
  beside: besideOf(beside),
});

/** The first finding of a kind. */
export function findingIn({ findings }: Rehearsal, kind: string): Finding {
  const found = findings.find((each) => each.kind === kind);
  if (!found) throw new Error(`no ${kind} among ${findings.map((each) => each.kind).join(', ')}`);
  return found;
}

/** The cheapest swarm, for tests in which placement doesn't matter. */
export const oneHost = { assumptions: { hosts: 1, managers: 1 } } as const;

export const twoHosts = { assumptions: { hosts: 2, managers: 1 } } as const;

/** Only the deployment, on one host and without rehearsing fixes. */
export const quick = { onlyChanges: true, skipFixes: true, ...oneHost } as const;

/** Keeps a failing task from being restarted for five minutes, which takes longer to emulate than anything else. */
export const noRetries = 'restart_policy: { delay: 1h }';

/** A quick first deployment of a stack of one file. */
export const deployed = (text: string, beside: Readonly<Record<string, string>> = {}): Promise<Rehearsal> =>
  rehearse({ name: 'shop', stack: stackOf(text, beside), ...quick });

/** The suggested lines of some findings, each as a file that overrides the stack's. */
export const suggestedFiles = (findings: readonly Finding[]): StackFile[] =>
  findings.flatMap(({ suggestion }, i) => (suggestion?.lines ? { name: `${i}.yml`, text: suggestion.lines } : []));

/** All the advice of some findings as text. */
export const adviceIn = (findings: readonly Finding[]): string =>
  JSON.stringify(findings.map((each) => each.suggestion));

/** The script of a lab up to the moment at which a finding can be seen. */
export function scriptOf({ scripts }: Rehearsal, { moment }: Finding): Script | undefined {
  const script = moment && scripts[moment.trial];
  return script && { header: script.header, lines: script.lines.filter(({ at }) => at <= moment.at) };
}

import { besideOf, rehearse, type Finding, type Rehearsal, type Stack } from '../../../src/rehearsal/index.ts';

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

/** A stack of one file on an empty swarm, without the trials. */
export const deployed = (text: string, beside: Readonly<Record<string, string>> = {}): Promise<Rehearsal> =>
  rehearse({ name: 'shop', stack: stackOf(text, beside), onlyChanges: true });

/** The cheapest swarm, for tests in which placement doesn't matter. */
export const oneHost = { assumptions: { hosts: 1, managers: 1 } } as const;

import type { Finding } from '../types.ts';
import type { Context, Draft, Rule } from './context.ts';
import { late, refusal, silentPorts } from './deployment.ts';
import {
  dividedData,
  furtherDocuments,
  ignoredKeys,
  mountedFiles,
  movingTags,
  quotedValues,
  sharedFolders,
  unnamedData,
  withoutVolume,
} from './file.ts';
import { leader, nodes, registry } from './losses.ts';
import { broken, gaps } from './release.ts';
import { severityOf } from './severity.ts';
import { unsetVariables, withMissingVariable } from './variables.ts';
import { withVersion } from './version.ts';

const rules: readonly Rule[] = [
  (context) => refusal(context).map((draft) => withMissingVariable(context, draft)),
  unsetVariables,
  furtherDocuments,
  late,
  silentPorts,
  gaps,
  broken,
  leader,
  nodes,
  unnamedData,
  withoutVolume,
  dividedData,
  sharedFolders,
  registry,
  mountedFiles,
  quotedValues,
  ignoredKeys,
  movingTags,
];

/** All findings, the most severe first. */
export function findingsOf(context: Context): Finding[] {
  // The trials say nothing about a service that could not run here.
  const isUntried = ({ service, moment }: Draft): boolean =>
    moment !== undefined && (context.facts.unchecked ?? []).some((each) => each.service === service);
  const found = withVersion(
    context,
    rules.flatMap((rule) => rule(context)).filter((finding) => !isUntried(finding)),
  ).map((draft): Finding => ({ ...draft, severity: severityOf(context, draft) }));
  const rank = ({ severity, weight }: Finding): number =>
    2 * ['error', 'warning', 'risk'].indexOf(severity) + Number(weight === 'note');
  return found.sort((a, b) => rank(a) - rank(b));
}

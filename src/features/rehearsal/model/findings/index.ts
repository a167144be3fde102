import type { Proposal } from '../fixes/edit.ts';
import { nothingObserved } from '../observations.ts';
import type { Finding } from '../types.ts';
import { acceptancesIn, reasonFor } from './accepted.ts';
import { broken } from './broken.ts';
import { joined, type Context, type Draft, type Rule } from './context.ts';
import * as data from './data.ts';
import { failures, futureDeadlocks } from './failures.ts';
import { mountedFiles, movingTags, quotedValues } from './file.ts';
import { dockerWarnings, furtherDocuments, ignoredKeys, unchangedNetworks, unchangedVolumes } from './ignored.ts';
import { leader, nodes, registry } from './losses.ts';
import { outsideVolumes, unnamedData, withoutVolume } from './missing-volumes.ts';
import { exposedPorts, removedPorts, silentPorts, traefikLabels } from './ports.ts';
import { refusal } from './refusals.ts';
import { gaps, jobs } from './release.ts';
import { changedDataFolders, renamedDatabases, replacedVolumes } from './replaced-data.ts';
import { severityOf } from './severity.ts';
import { blankVariables, dollarSigns, unsetVariables, withMissingVariable } from './variables.ts';
import { withVersion } from './version.ts';

const rules: readonly Rule[] = [
  (context) => refusal(context).map((draft) => withMissingVariable(context, draft)),
  unsetVariables,
  blankVariables,
  dollarSigns,
  furtherDocuments,
  failures,
  futureDeadlocks,
  exposedPorts,
  data.twoWriters,
  data.movedData,
  replacedVolumes,
  changedDataFolders,
  renamedDatabases,
  silentPorts,
  traefikLabels,
  removedPorts,
  gaps,
  jobs,
  broken,
  leader,
  nodes,
  unnamedData,
  withoutVolume,
  outsideVolumes,
  data.dividedData,
  data.sharedFolders,
  data.sharedVolumes,
  registry,
  unchangedNetworks,
  unchangedVolumes,
  mountedFiles,
  quotedValues,
  ignoredKeys,
  dockerWarnings,
  movingTags,
];

/** A finding with the fix that has yet to be rehearsed. */
export type Assessed = Finding & { readonly proposal?: Proposal };

/** Kinds of findings that say all there is to say about a service, so that these others are left out. */
const supersedes: Readonly<Record<string, readonly string[]>> = {
  'update-leaves-data': ['left-data', 'pause-for-data', 'two-writers'],
  'replaced-volume': ['unnamed-volume', 'no-volume'],
  'shared-volume': ['left-data'],
};

function withoutRepeats(findings: readonly Assessed[]): Assessed[] {
  const covered = new Set(
    findings.flatMap(({ kind, service = '' }) => (supersedes[kind] ?? []).map((other) => `${other} ${service}`)),
  );
  return findings.filter(
    ({ kind, service = '', severity }) => severity === 'error' || !covered.has(`${kind} ${service}`),
  );
}

/** All findings, the most severe first. */
export function findingsOf(given: Omit<Context, 'observed'> & Partial<Context>): Assessed[] {
  const context = { observed: nothingObserved, ...given };
  const { accepted, invalid } = acceptancesIn(context.files);
  // The trials say nothing about a service that could not run here.
  const unchecked = new Set(context.facts.unchecked?.map(({ service }) => service));
  const isTried = ({ service = '', moment, kind }: Draft): boolean =>
    moment === undefined || kind === 'exposed-port' || !unchecked.has(service);
  const drafts = withVersion(context, [...invalid, ...rules.flatMap((rule) => rule(context)).filter(isTried)]);
  const findings = drafts.map((draft): Assessed => {
    const { guess, ...finding } = draft;
    const reason = reasonFor(accepted, draft);
    return {
      ...finding,
      severity: severityOf(context, draft),
      what: joined(draft.what, draft.severity !== 'risk' && guess),
      ...(reason === undefined ? {} : { accepted: reason }),
    };
  });
  const rank = ({ severity, weight }: Finding): number =>
    2 * ['error', 'warning', 'risk'].indexOf(severity) + Number(weight === 'note');
  return withoutRepeats(findings).sort((a, b) => rank(a) - rank(b));
}

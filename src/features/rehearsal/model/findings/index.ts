import type { Finding } from '../types.ts';
import { isUnchanged, severityOf } from '../verdict.ts';
import { acceptancesIn, reasonFor, staleAcceptances } from './accepted.ts';
import { broken } from './broken.ts';
import { joined, type Context, type Draft, type Rule } from './context.ts';
import { ignoredCredentials, readOnlyData, unreadableData } from './databases.ts';
import { failures, futureDeadlocks } from './failures.ts';
import { localImages, mountedFiles, movingTags, quotedValues, unmountedSecrets } from './file.ts';
import { guessAboutStack } from './guesses.ts';
import { unknownHosts } from './host-names.ts';
import { dockerWarnings, furtherDocuments, ignoredKeys, unchangedNetworks, unchangedVolumes } from './ignored.ts';
import { kinds } from './kinds.ts';
import { dividedData, movedData, sharedVolumes, unpinnedData } from './local-volumes.ts';
import { leader, nodes, registry } from './losses.ts';
import { missingFiles } from './missing-files.ts';
import { firstVolume, unnamedData, withoutVolume } from './missing-volumes.ts';
import { exposedPorts, removedPorts, silentPorts } from './ports.ts';
import { refusal } from './refusals.ts';
import { gaps, jobs } from './release.ts';
import { changedDataFolders, replacedVolumes } from './replaced-data.ts';
import { brokenRoutes, oldClients, staleTasks, traefikLabels } from './routes.ts';
import { blankVariables, dollarSigns, unsetVariables, withMissingVariable } from './variables.ts';
import { withVersion } from './version.ts';
import { sharedDatabases, sharedFolders, twoWriters } from './writers.ts';

/** Rules about what happens in this deployment and its trials. */
const deploymentRules: readonly Rule[] = [
  missingFiles,
  (context) => refusal(context).map((draft) => withMissingVariable(context, draft)),
  ...[replacedVolumes, changedDataFolders, movedData, blankVariables, futureDeadlocks, removedPorts, gaps, jobs],
  ...[
    firstVolume,
    unchangedNetworks,
    unchangedVolumes,
    ignoredCredentials,
    unreadableData,
    brokenRoutes,
    broken,
    leader,
    nodes,
    registry,
  ],
];

/** Rules about one version of a stack. They also look at the running version, to tell what is new. */
const versionRules: readonly Rule[] = [
  ...[furtherDocuments, failures, readOnlyData, unknownHosts, dollarSigns, exposedPorts, silentPorts, traefikLabels],
  ...[twoWriters, sharedFolders, sharedDatabases, unnamedData, withoutVolume, dividedData, sharedVolumes, unpinnedData],
  ...[
    oldClients,
    staleTasks,
    unsetVariables,
    unmountedSecrets,
    localImages,
    mountedFiles,
    quotedValues,
    ignoredKeys,
    dockerWarnings,
    movingTags,
  ],
];

/** A finding with the fix that has yet to be rehearsed. */
export type Assessed = Finding & Pick<Draft, 'proposal' | 'subject'>;

/** The same for the same problem in two versions. Whether data ends up in an anonymous volume depends only on the image. */
export const keyOf = ({ kind, service = '', subject = '' }: Draft | Assessed): string =>
  `${kind.replace('unnamed-volume', 'no-volume')} ${service} ${subject}`;

/** Kinds of findings that say all there is to say about a service, so that these others are left out. */
const supersedes: Readonly<Record<string, readonly string[]>> = {
  'update-leaves-data': ['pause-for-data', 'two-writers', 'left-data'],
  'replaced-volume': ['unnamed-volume', 'no-volume'],
  'shared-folder': ['divided-data', 'two-writers', 'shared-volume'],
  'unmounted-secret': ['not-up'],
  'not-up': ['database-version'],
  'shared-volume': ['left-data', 'divided-data'],
};

const levelOf = ({ severity }: Finding): number => ['error', 'warning', 'risk'].indexOf(severity);

/** Every update has its pauses, which mustn't crowd out the rest. */
const topicRanks: Readonly<Record<string, number>> = { refusal: 0, data: 0, interruption: 2 };

/** By severity. Within one, a refusal and the loss of data come first, and general advice last. */
const rank = (each: Finding): number =>
  16 * levelOf(each) +
  8 * Number(each.isGeneral ?? false) +
  4 * Number(each.weight === 'note') +
  (topicRanks[kinds.get(each.kind)?.topic ?? ''] ?? 1);

/** All findings, the most important first. */
export function findingsOf(context: Context): Assessed[] {
  const { running, facts } = context;
  const { accepted, invalid } = acceptancesIn(context.files);
  const old = running ? versionRules.flatMap((rule) => rule(running)) : [];
  const found = [...deploymentRules, ...versionRules].flatMap((rule) => rule(context));
  const drafts = [...invalid, ...found, ...staleAcceptances(accepted, running?.files ?? [], found)];
  const findings = drafts.flatMap((draft): Assessed[] => {
    const { topic, isGeneral: isUsual = false } = kinds.get(draft.kind) ?? {};
    const { guess: own, happensNow = false, isGeneral = isUsual, ...finding } = withVersion(context, draft);
    // The trials say nothing about a service that could not run here.
    const isUntried = facts.unchecked?.some(({ service }) => service === draft.service);
    if (isUntried && draft.moment && topic !== 'data' && draft.kind !== 'exposed-port') return [];
    const { severity: level = isGeneral ? 'risk' : 'warning' } = draft;
    const guess = (level === 'error' ? guessAboutStack(context) : undefined) ?? own;
    // A problem that gets worse is new.
    const isOld = old.some((each) => keyOf(each) === keyOf(draft) && (level !== 'error' || each.severity === 'error'));
    const isNew = topic === 'refusal' || !(isOld || isUnchanged(context));
    const severity = severityOf(level, { isNew, isGuess: guess !== undefined, happensNow });
    const reason = draft.kind === 'missing-file' ? undefined : reasonFor(accepted, draft);
    const more = { ...(isGeneral && { isGeneral }), ...(guess && { guess }), ...(reason && { accepted: reason }) };
    return [{ ...finding, severity, what: joined(draft.what, guess), ...more }];
  });
  const covers = (other: Assessed, each: Finding): boolean =>
    [other.service, ...(other.subject?.split(', ') ?? [])].includes(each.service) &&
    levelOf(other) <= levelOf(each) &&
    !other.isGeneral &&
    !other.accepted &&
    (supersedes[other.kind] ?? []).includes(each.kind);
  return findings.filter((each) => !findings.some((other) => covers(other, each))).sort((a, b) => rank(a) - rank(b));
}

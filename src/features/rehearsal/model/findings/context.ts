import { stringify } from 'yaml';
import { merging, type Proposal } from '../fixes/edit.ts';
import { hideValuesIn } from '../hiding/messages.ts';
import type { EngineChoice } from '../../../../lab/port.ts';
import type { ReadFiles } from '../lines.ts';
import type { Observations } from '../observations.ts';
import type { ServiceContent, StackContent } from '../stack-content.ts';
import type { Supplied } from '../supply/index.ts';
import type { Assumptions, Facts, Finding, ServiceChange, Severity, StackFile, Suggestion, Text } from '../types.ts';
import type { FilledVariables } from '../variables.ts';
import type { Kind } from './kinds.ts';

/** Everything that findings are derived from. */
export interface Context {
  readonly facts: Facts;
  readonly observed: Observations;
  readonly content: StackContent;
  readonly lines: ReadFiles;
  readonly files: readonly StackFile[];
  /** The same for the running version, if there is one. */
  readonly running?: Context;
  /** What the files expect and the rehearsal had to invent. */
  readonly supplied: readonly Supplied[];
  readonly variables: FilledVariables;
  /** The repositories of images for which a stand-in ran. */
  readonly standIns: readonly string[];
  /** A copy of the user's swarm, an invented one of the given size, or one with more hosts because the files need them. */
  readonly swarm: 'imported' | 'sized' | 'enlarged';
  readonly engine: EngineChoice;
  /** What the user has stated, so that it's no guess. */
  readonly stated: Partial<Assumptions> & { readonly name: boolean };
  /** Whether findings may contain free-form values. The other fields always have them. */
  readonly showValues: boolean;
}

/** A finding as a rule returns it. `verdict.ts` decides its final severity. */
export interface Draft extends Omit<Finding, 'kind' | 'severity' | 'guess' | 'accepted' | 'fix'> {
  readonly kind: Kind;
  /** Its severity if it's new and certain. By default, general advice is a risk and anything else a warning. */
  readonly severity?: Severity;
  readonly guess?: Text | undefined;
  /** Tells it apart from other findings of its kind in the same service, such as a port or a key. */
  readonly subject?: string;
  /** Whether the harm happens in this very deployment, even if the risk is old. */
  readonly happensNow?: boolean;
  /** Only an edit that is safe whatever an unknown image or swarm contains. Anything else is a `suggestion`. */
  readonly proposal?: Proposal;
}

export type Rule = (context: Context) => readonly Draft[];

/** A message from Docker or from a task, as a finding may show it. */
export const quote = ({ showValues, variables }: Context, message: string): string =>
  showValues ? message : hideValuesIn(message, variables.named);

/** Sentences as one text. */
export const joined = (...texts: readonly (Text | undefined | false)[]): Text => ({
  ko: texts.flatMap((text) => (text ? text.ko : [])).join(' '),
  en: texts.flatMap((text) => (text ? text.en : [])).join(' '),
});

/** Part of a stack file as YAML. */
export const written = (content: object): string => stringify(content, { lineWidth: 0 }).trimEnd();

/** Suggests settings for a service, without a fix. */
export const linesFor = (service: string, settings: object): Suggestion => ({
  lines: written({ services: { [service]: settings } }),
});

/** Suggests part of a stack file, and proposes merging it in as the fix. */
export const adding = (part: object, summary: Text): { suggestion: Suggestion; proposal: Proposal } => ({
  suggestion: { lines: written(part) },
  proposal: { summary, edits: merging(part) },
});

/** Like `adding`, for the settings of one service. */
export const setting = (service: string, settings: object, summary: Text): ReturnType<typeof adding> =>
  adding({ services: { [service]: settings } }, summary);

/** A key in a service: `deploy.replicas`, or its parts where these may have dots. */
type Key = string | readonly string[];

/** The service and the line of the first of these keys that the file has, or else the service's own line. */
export function at({ lines }: Context, service: string, ...keys: readonly Key[]): Pick<Draft, 'service' | 'place'> {
  const path = (key: Key): string[] => ['services', service, ...(typeof key === 'string' ? key.split('.') : key)];
  return { service, place: lines.lineOf(path(keys.find((key) => lines.has(path(key))) ?? '')) };
}

export const atVariable = (context: Context, service: string, key: string): ReturnType<typeof at> =>
  at(context, service, ['environment', `${key}=`], ['environment', key], 'env_file');

/** The end of the deployment, in the lab of the release. */
export const whenDeployed = ({ facts }: Context): Pick<Draft, 'moment'> => ({
  moment: { trial: 'release', at: facts.deployedAt },
});

export const servicesIn = ({ content }: Context): [string, ServiceContent][] => Object.entries(content.services ?? {});

/** A rule that looks at one service at a time. */
export const perService =
  (rule: (context: Context, service: string, content: ServiceContent) => Draft | readonly Draft[]): Rule =>
  (context) =>
    servicesIn(context).flatMap(([service, content]) => rule(context, service, content));

export const contentFor = ({ content }: Context, service: string): ServiceContent => content.services?.[service] ?? {};

export const changeOf = ({ facts }: Context, service: string): ServiceChange | undefined =>
  facts.changes.find((each) => each.service === service);

/** A service in the running version; undefined if it's new. */
export const runningContent = ({ running }: Context, service: string): ServiceContent | undefined =>
  running?.content.services?.[service];

/** Whether this deployment changes one of a running service's keys, or a key inside one. */
export const hasChanged = (context: Context, service: string, keys: readonly string[]): boolean =>
  changeOf(context, service)?.fields.some(({ field }) =>
    keys.some((key) => `${field}.`.startsWith(`${key}.`) || key.startsWith(`${field}.`)),
  ) ?? false;

/** Whether this deployment replaces running tasks of a service. */
export const isRestarted = (context: Context, service: string): boolean =>
  (changeOf(context, service)?.replaced ?? 0) > 0;

/** Whether this deployment replaces running tasks of a service, or ends some of them for good. */
export function endsTasks(context: Context, service: string): boolean {
  const { before, deployed } = context.observed;
  const [was = 0, is = 0] = [before, deployed].map((state) => state.get(service)?.containers.length);
  return isRestarted(context, service) || (is < was && hasChanged(context, service, ['deploy']));
}

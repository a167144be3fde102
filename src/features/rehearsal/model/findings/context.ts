import { stringify } from 'yaml';
import { merging, type Proposal } from '../fixes/edit.ts';
import { hideValuesIn } from '../hiding/messages.ts';
import type { ReadFiles } from '../lines.ts';
import type { Observations } from '../observations.ts';
import type { ServiceContent, StackContent } from '../stack-content.ts';
import { quoted, type Supplied } from '../supply/index.ts';
import type { Facts, Finding, Place, ServiceChange, Severity, StackFile, Suggestion, Text } from '../types.ts';
import type { AssumedVariable, UnsetVariable, VariableUse } from '../variables.ts';
import type { Kind } from './kinds.ts';

/** Everything that findings are derived from. */
export interface Context {
  readonly facts: Facts;
  readonly observed: Observations;
  readonly content: StackContent;
  readonly lines: ReadFiles;
  readonly files: readonly StackFile[];
  /** The files of the running version, if they were given. */
  readonly filesBefore?: readonly StackFile[];
  /** What the files expect and the rehearsal had to invent. */
  readonly supplied: readonly Supplied[];
  /** The variables that had no value. */
  readonly variables?: readonly AssumedVariable[];
  /** Where the files use variables that the deploying shell doesn't have. */
  readonly unset?: readonly UnsetVariable[];
  /** Where Docker will put in nothing for a variable, because it's unset or blank. */
  readonly empty?: readonly VariableUse[];
  /** The variables that findings may name. */
  readonly namedVariables?: readonly string[];
  /** The repositories of images for which a stand-in ran. */
  readonly standIns?: readonly string[];
  /** A copy of the user's swarm, an invented one of the stated size, or one with more hosts because the files need them. */
  readonly swarm?: 'imported' | 'sized' | 'enlarged';
  /** Whether the user stated the stack's name. */
  readonly isNameStated?: boolean;
  /** Whether findings may contain free-form values. The other fields always have them. */
  readonly showValues?: boolean;
}

/** A finding as a rule returns it. */
export interface Draft extends Omit<Finding, 'kind' | 'severity' | 'accepted' | 'fix' | 'cure'> {
  readonly kind: Kind;
  /** Absent: a warning if this deployment brings it about, and otherwise a risk. */
  readonly severity?: Severity;
  /** One of the rehearsal's own guesses that may be the cause. It turns an error into a warning. */
  readonly guess?: Text | undefined;
  readonly proposal?: Proposal;
}

export type Rule = (context: Context) => readonly Draft[];

/** A message from Docker or from a task, as a finding may show it. */
export const quote = ({ showValues, namedVariables }: Context, message: string): string =>
  showValues ? message : hideValuesIn(message, namedVariables);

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

/** A word in a suggested command, quoted where a shell needs that. */
export const shellWord = (word: string): string => (/^[\w./:@=+,][\w./:@=+,-]*$/.test(word) ? word : quoted(word));

/** A key in a service: `deploy.replicas`, or its parts where these may have dots. */
type Key = string | readonly string[];

/** The service and the line of the first of these keys that the file has, or else the service's own line. */
export function at({ lines }: Context, service: string, ...keys: readonly Key[]): { service: string; place?: Place } {
  const path = (key: Key): string[] => ['services', service, ...(typeof key === 'string' ? key.split('.') : key)];
  const place = lines.lineOf(path(keys.find((key) => lines.has(path(key))) ?? ''));
  return place ? { service, place } : { service };
}

/** The end of the deployment, in the lab of the release. */
export const whenDeployed = ({ facts }: Context): Pick<Draft, 'moment'> => ({
  moment: { trial: 'release', at: facts.deployedAt },
});

export const servicesIn = ({ content }: Context): [string, ServiceContent][] => Object.entries(content.services ?? {});

export const contentFor = ({ content }: Context, service: string): ServiceContent => content.services?.[service] ?? {};

export const changeOf = ({ facts }: Context, service: string): ServiceChange | undefined =>
  facts.changes.find((each) => each.service === service);

/** Whether this deployment changes one of a running service's keys, or a key inside one. */
export const hasChanged = (context: Context, service: string, keys: readonly string[]): boolean =>
  changeOf(context, service)?.fields.some(({ field }) =>
    keys.some((key) => `${field}.`.startsWith(`${key}.`) || key.startsWith(`${field}.`)),
  ) ?? false;

/** Whether this deployment replaces running tasks of a service. */
export const isRestarted = (context: Context, service: string): boolean =>
  (changeOf(context, service)?.replaced ?? 0) > 0;

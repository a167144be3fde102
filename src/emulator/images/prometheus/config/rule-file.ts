import { parse } from '../promql/parse.ts';
import { QueryError } from '../promql/tokens.ts';
import type { Tree } from '../promql/tree.ts';
import type { Labels } from '../promql/values.ts';
import { otherActionsIn } from '../template.ts';
import { decodeFile, SettingsError, type ValueOf } from './decode.ts';
import { ruleFile, type ruleConfig } from './schema.ts';

/* Reads rule files ("Recording rules" and "Alerting rules" in the documentation of Prometheus). */

export interface Rule {
  readonly kind: 'alerting' | 'recording';
  readonly name: string;
  readonly expression: string;
  readonly tree: Tree;
  /** Seconds for which the expression must hold before an alert fires. */
  readonly wait: number;
  readonly labels: Labels;
  readonly annotations: Labels;
}

export interface Group {
  readonly name: string;
  readonly file: string;
  /** Seconds; undefined: the global interval. */
  readonly interval: number | undefined;
  readonly rules: readonly Rule[];
}

export interface RuleFile {
  readonly path: string;
  readonly groups: readonly Group[];
  /** The settings that have no effect here. */
  readonly notEmulated: readonly string[];
}

function ruleOf(config: ValueOf<typeof ruleConfig>, place: string, groupLabels: Labels): Rule {
  const { alert, record, expr: expression = '', for: wait = 0, labels, annotations = {} } = config;
  const name = alert ?? record ?? '';
  const invalid = (why: string): SettingsError => new SettingsError(`${place}, ${JSON.stringify(name)}: ${why}`);
  if (alert !== undefined && record !== undefined) throw invalid("only one of 'record' and 'alert' must be set");
  if (name === '') throw invalid("one of 'record' or 'alert' must be set");
  if (expression === '') throw invalid("field 'expr' must be set in rule");
  if (record !== undefined && Object.keys(annotations).length > 0)
    throw invalid("invalid field 'annotations' in recording rule");
  if (record !== undefined && wait > 0) throw invalid("invalid field 'for' in recording rule");
  try {
    const kind = alert === undefined ? 'recording' : 'alerting';
    return {
      kind,
      name,
      expression,
      tree: parse(expression),
      wait,
      labels: { ...groupLabels, ...labels },
      annotations,
    };
  } catch (error) {
    throw error instanceof QueryError ? invalid(`could not parse expression: ${error.message}`) : error;
  }
}

/** Reads a rule file. Throws SettingsError. */
export function readRules(path: string, content: string): RuleFile {
  const { value, notEmulated } = decodeFile(ruleFile, content);
  const groups = (value?.groups ?? []).map(({ name = '', interval, labels = {}, rules = [] }, at, all): Group => {
    if (name === '') throw new SettingsError('Groupname must not be empty');
    if (all.findIndex((other) => other.name === name) < at)
      throw new SettingsError(`groupname: ${JSON.stringify(name)} is repeated in the same file`);
    return {
      name,
      file: path,
      interval: interval || undefined,
      rules: rules.map((rule, i) => ruleOf(rule, `group ${JSON.stringify(name)}, rule ${i + 1}`, labels)),
    };
  });
  const actions = groups
    .flatMap(({ rules }) => rules.filter(({ kind }) => kind === 'alerting'))
    .flatMap(({ labels, annotations }) => [...Object.values(labels), ...Object.values(annotations)])
    .flatMap(otherActionsIn);
  return { path, groups, notEmulated: [...notEmulated, ...new Set(actions)] };
}

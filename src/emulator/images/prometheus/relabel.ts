import { md5 } from '../../sim/digest.ts';
import { encodeUtf8 } from '../../sim/utf8.ts';
import { SettingsError, type ValueOf } from './config/decode.ts';
import type { relabelConfig } from './config/schema.ts';
import { picked, type Labels } from './promql/values.ts';
import { Pattern, PatternError } from './re2.ts';

/* Relabeling of targets and samples ("<relabel_config>" in the documentation of Prometheus). */

/** Returns the new labels, or undefined to drop the target or sample. */
export type RelabelRule = (labels: Labels) => Labels | undefined;

interface RelabelStep {
  readonly labels: Labels;
  /** The values of the source labels, joined. */
  readonly value: string;
  readonly pattern: Pattern;
  readonly target: string;
  readonly replacement: string;
  readonly modulus: number;
}

/** The last eight bytes of a text's MD5 sum. */
const hashOf = (text: string): bigint => BigInt(`0x${md5(encodeUtf8(text)).slice(16)}`);

const actions: Readonly<Record<string, (step: RelabelStep) => Labels | undefined>> = {
  replace({ labels, value, pattern, target, replacement }) {
    const name = pattern.expand(target, value);
    return name ? { ...labels, [name]: pattern.expand(replacement, value) ?? '' } : labels;
  },
  lowercase: ({ labels, value, target }) => ({ ...labels, [target]: value.toLowerCase() }),
  uppercase: ({ labels, value, target }) => ({ ...labels, [target]: value.toUpperCase() }),
  hashmod: ({ labels, value, target, modulus }) => ({ ...labels, [target]: String(hashOf(value) % BigInt(modulus)) }),
  keep: ({ labels, value, pattern }) => (pattern.test(value) ? labels : undefined),
  drop: ({ labels, value, pattern }) => (pattern.test(value) ? undefined : labels),
  keepequal: ({ labels, value, target }) => ((labels[target] ?? '') === value ? labels : undefined),
  dropequal: ({ labels, value, target }) => ((labels[target] ?? '') === value ? undefined : labels),
  labelkeep: ({ labels, pattern }) => picked(labels, (name) => pattern.test(name)),
  labeldrop: ({ labels, pattern }) => picked(labels, (name) => !pattern.test(name)),
  labelmap({ labels, pattern, replacement }) {
    const copies = Object.entries(labels).flatMap(([name, value]) => {
      const copy = pattern.expand(replacement, name);
      return copy ? [[copy, value] as const] : [];
    });
    return { ...labels, ...Object.fromEntries(copies) };
  },
};

/** Why a rule is invalid; undefined if it is valid. */
function problemOf(action: string, config: ValueOf<typeof relabelConfig>): string | undefined {
  const {
    source_labels: sources,
    target_label: target,
    regex,
    modulus = 0,
    separator = ';',
    replacement = '$1',
  } = config;
  const changesDefaults = modulus !== 0 || separator !== ';' || replacement !== '$1';
  if (action === 'hashmod' && modulus <= 0) return 'relabel configuration for hashmod requires non-zero modulus';
  if (/replace|hashmod|case|equal/.test(action) && !target)
    return `relabel configuration for ${action} action requires 'target_label' value`;
  if (/case|equal/.test(action) && replacement !== '$1') return `'replacement' can not be set for ${action} action`;
  if (action.endsWith('equal') && (changesDefaults || regex !== undefined))
    return `${action} action requires only 'source_labels' and \`target_label\`, and no other fields`;
  if (/label(drop|keep)/.test(action) && (changesDefaults || sources || target))
    return `${action} action requires only 'regex', and no other fields`;
  return undefined;
}

function patternOf(regex: string): Pattern {
  try {
    return new Pattern(regex);
  } catch (error) {
    throw error instanceof PatternError ? new SettingsError(error.message) : error;
  }
}

/** Throws SettingsError. */
export function relabelRuleOf(config: ValueOf<typeof relabelConfig>): RelabelRule {
  const { source_labels: sources = [], target_label: target = '', modulus = 0 } = config;
  const { action: written = 'replace', regex = '(.*)', separator = ';', replacement = '$1' } = config;
  const name = written.toLowerCase();
  const action = Object.hasOwn(actions, name) ? actions[name] : undefined;
  if (!action) throw new SettingsError(`unknown relabel action ${JSON.stringify(written)}`);
  const pattern = patternOf(regex);
  const problem = problemOf(name, config);
  if (problem !== undefined) throw new SettingsError(problem);
  return (labels) => {
    const value = sources.map((source) => labels[source] ?? '').join(separator);
    return action({ labels, value, pattern, target, replacement, modulus });
  };
}

/** A label with an empty value is the same as no label. */
export const withoutEmpty = (labels: Labels): Labels => picked(labels, (name) => labels[name] !== '');

/** Applies rules in order; undefined if one of them drops the labels. */
export function relabeled(labels: Labels, rules: readonly RelabelRule[]): Labels | undefined {
  let result = labels;
  for (const rule of rules) {
    const next = rule(result);
    if (!next) return undefined;
    result = withoutEmpty(next);
  }
  return result;
}

import { parse, stringify } from 'yaml';
import type { Suggestion, Finding } from './types.ts';

type Content = Record<string, unknown>;

const isMap = (value: unknown): value is Content =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

const isList = (value: unknown): value is readonly unknown[] => Array.isArray(value);

/** Merges one file's content into another's. Lists get the entries that they lack. */
function merge(into: Content, from: Content): void {
  for (const [key, value] of Object.entries(from)) {
    const own = into[key];
    if (isMap(own) && isMap(value)) merge(own, value);
    else if (isList(own) && isList(value)) {
      const known = own.map((each) => JSON.stringify(each));
      into[key] = [...own, ...value.filter((each) => !known.includes(JSON.stringify(each)))];
    } else into[key] = value;
  }
}

/** The suggestions of several findings as one: an override file, and commands. */
export function combinedSuggestion(findings: readonly Finding[]): Suggestion {
  const content: Content = {};
  // Reports that an earlier release has saved only have the former name.
  const suggestions = findings.flatMap(({ suggestion, cure }) => suggestion ?? cure ?? []);
  for (const { lines } of suggestions) if (lines !== undefined) merge(content, parse(lines) as Content);
  const commands = [...new Set(suggestions.flatMap((suggestion) => suggestion.commands ?? []))];
  return {
    ...(Object.keys(content).length > 0 ? { lines: stringify(content, { lineWidth: 0 }).trimEnd() } : {}),
    ...(commands.length > 0 ? { commands } : {}),
  };
}

/*
 * Reads the settings of redis-server: the lines of a configuration file, followed by the options of the command line.
 */

import { isDockerOption } from '../shared/docker-options.ts';

/** Directives that take more than one value. */
const several = new Set(
  'save bind client-output-buffer-limit include loadmodule oom-score-adj-values rename-command replicaof sentinel slaveof user'.split(
    ' ',
  ),
);

const quoted = (word: string): string => `"${word.replace(/["\\]/g, '\\$&')}"`;

/**
 * Converts each option to a line of configuration, as redis does, such as `port "7000"`. From version 7 on, the word
 * after an option's name is its value, even if it looks like another option (redis server.c, main).
 */
function linesOf(options: readonly string[], major: number): string[] {
  const lines: string[] = [];
  let isValueDue = false;
  options.forEach((word, i) => {
    if (word.startsWith('--') && !isValueDue) {
      const next = options[i + 1]?.startsWith('--') ?? true;
      const isAlone = /^--(?:save|sentinel)$/.test(word) && next;
      isValueDue = major >= 7 && !isAlone && !/\s/.test(word.trim());
      lines.push(word.slice(2).trim() + (isAlone && word === '--save' ? ' ""' : ''));
    } else {
      isValueDue = false;
      lines.push(`${lines.pop() ?? ''} ${quoted(word)}`.trim());
    }
  });
  return lines;
}

const unquoted = (word: string): string => word.replace(/^(["'])(.*)\1$/, '$2').replace(/\\(["\\])/g, '$1');

const badDirective = 'Bad directive or wrong number of arguments';

/** Whether a name can't be a directive's. Other names are not checked. */
const isForeign = (name: string): boolean => !/^[a-z][\w.-]*$/i.test(name) || isDockerOption(name);

/** The error of redis for a directive; undefined if it is valid. */
function fault(name: string, values: readonly string[], major: number): string | undefined {
  if (name === 'sentinel') return undefined;
  if (values.length === 0 || (values.length > 1 && !several.has(name)))
    return major >= 7 ? 'wrong number of arguments' : badDirective;
  if (name !== 'port') return undefined;
  const [port = ''] = values;
  if (major < 6) return /^\d+$/.test(port) && Number(port) < 65_536 ? undefined : 'Invalid port';
  if (!/^-?\d+$/.test(port)) return "argument couldn't be parsed into an integer";
  return Number(port) >= 0 && Number(port) < 65_536 ? undefined : 'argument must be between 0 and 65535 inclusive';
}

/** The settings by name, or the error that redis-server prints. */
export function readSettings(
  file: string,
  options: readonly string[],
  version: string,
  checksNames = true,
): ReadonlyMap<string, string> | string {
  const major = Number.parseInt(version, 10);
  const settings = new Map<string, string>();
  for (const [i, line] of [...file.split('\n'), ...linesOf(options, major)].entries()) {
    const text = line.trim();
    if (text === '' || text.startsWith('#')) continue;
    const [name = '', ...words] = text.match(/"(?:\\.|[^"\\])*"|'[^']*'|\S+/g) ?? [];
    const values = words.map(unquoted);
    const why = checksNames && isForeign(unquoted(name)) ? badDirective : fault(name.toLowerCase(), values, major);
    if (why !== undefined) {
      const of = major >= 6 ? ` (Redis ${version})` : '';
      return `\n*** FATAL CONFIG FILE ERROR${of} ***\nReading the configuration file, at line ${i + 1}\n>>> '${text}'\n${why}\n`;
    }
    settings.set(name.toLowerCase(), values.join(' '));
  }
  return settings;
}

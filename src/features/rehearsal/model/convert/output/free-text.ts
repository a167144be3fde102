import { isPair, isScalar, LineCounter, parseDocument, visit } from 'yaml';
import { isHarmless, type Declared } from '../../../../../sharing/private/harmless.ts';
import { commentsIn } from '../../parse.ts';
import { shownBy } from '../templates.ts';

/* Finds what a stack file says in the project's own words. Nobody but its owner can tell whether that's private. */

/** The keys whose values are names, paths or numbers, below a service or a resource. Any other may hold a password. */
const structure = new RegExp(
  `^(${String.raw`image user working_dir hostname init read_only stdin_open tty stop_\w+ cap_\w+ dns\w* extra_hosts isolation
  oom_score_adj ulimits sysctls ports volumes configs secrets logging\.driver networks(\.[^.]+\.aliases)?$
  healthcheck\.(?!test)\w+ deploy\.(?!labels)\w+ name driver file external attachable internal ipam`
    .split(/\s+/)
    .join('|')})(\\.|$)`,
);

const sections = new Set(['services', 'networks', 'volumes', 'configs', 'secrets']);

export interface FreeText {
  readonly line: number;
  /** Such as `web.command`; `#` for a comment, and undefined for a mistake. */
  readonly key: string | undefined;
}

/** The lines of a stack file that have comments, commands, labels or options which aren't plainly harmless. */
export function freeTextIn(stack: string, declared: Declared): FreeText[] {
  const lineCounter = new LineCounter();
  const document = parseDocument(stack, { version: '1.1', lineCounter });
  const found = new Map<number, string | undefined>();
  const add = (offset: number, key?: string): void => void found.set(lineCounter.linePos(offset).line, key);
  for (const { offset } of commentsIn(stack)) add(offset, '#');
  // In an edited file, a mistake may turn a value into a key, or hide it from the parser.
  for (const { pos } of document.errors) add(pos[0]);
  visit(document, {
    Scalar(position, { source = '', range }, ancestors) {
      const keys = ancestors.flatMap((each) => (isPair(each) && isScalar(each.key) ? String(each.key.value) : []));
      const [section = '', owner, ...path] = keys;
      if (position === 'key') return /[\s=:]/.test(source) ? add(range![0]) : undefined;
      if (/^(version|open-decisions)$/.test(section)) return;
      const isSetting = sections.has(section) && path.length > 0;
      if (isSetting && structure.test(path.join('.'))) return;
      if (!isHarmless(shownBy(source), declared, keys.at(-1)))
        add(range![0], isSetting ? `${owner!}.${path[path[0] === 'deploy' ? 1 : 0] ?? 'deploy'}` : section);
    },
  });
  return [...found].map(([line, key]) => ({ line, key })).toSorted((a, b) => a.line - b.line);
}

/** Such as `3, 12–14 (web.command)`. It has none of the text, which may end up in a pipeline's log. */
export function linesOf(texts: readonly FreeText[]): string {
  const runs: { first: number; last: number; key: string | undefined }[] = [];
  for (const { line, key } of texts) {
    const run = runs.at(-1);
    if (run && run.key === key && ((key ?? '#') !== '#' || line === run.last + 1)) run.last = line;
    else runs.push({ first: line, last: line, key });
  }
  return runs
    .map(({ first, last, key }) => `${first}${last > first ? `–${last}` : ''}${key ? ` (${key})` : ''}`)
    .join(', ');
}

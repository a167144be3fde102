import { isMap, isScalar } from 'yaml';
import { say, type Text } from '../../../../i18n/text.ts';
import { nearest } from '../../../../text/nearest.ts';
import { commentsIn, syntaxOf } from '../parse.ts';
import type { Place, StackFile } from '../types.ts';
import { joined, type Draft } from './context.ts';
import { kinds } from './kinds.ts';

/*
 * Reads comments that accept a finding: `# swarmbox-accept KIND: REASON`. They are comments, because Docker allows `x-` keys
 * only in newer versions of the file format.
 */

export interface Acceptance {
  readonly kind: string;
  readonly reason: string;
  /** Absent: it applies to the whole stack. */
  readonly service?: string;
}

const marker = /^#+\s*swarmbox[-: ]+accepts?\b[:\s]*/i;

const problems = {
  unknown: {
    ko: '{kind|이라는/라는} 종류는 없어서 이 주석은 효과가 없어요.',
    en: 'This comment has no effect, because there is no kind of finding called {kind}.',
  },
  mistyped: {
    ko: '{kind|이라는/라는} 종류는 없어서 이 주석은 효과가 없어요. {meant|을/를} 쓰려던 건가요?',
    en: 'This comment has no effect, because there is no kind of finding called {kind}. Did you mean {meant}?',
  },
  incomplete: {
    ko: '종류와 이유가 모두 있어야 허용할 수 있어요. "# swarmbox-accept {kind}: 이유" 형식으로 쓰세요.',
    en: 'Accepting a finding takes its kind and a reason. Write "# swarmbox-accept {kind}: REASON".',
  },
  stale: {
    ko: '이 변경은 예전 변경 때 쓴 주석 때문에 허용됐어요. 이번에도 의도한 것이라면 주석의 이유를 고치세요.',
    en: 'It only passes because of a comment from an earlier change. Update its reason if this is intended too.',
  },
  misplaced: {
    ko: '이 주석은 어느 서비스에도 속하지 않아서 효과가 없어요. 서비스 안으로 옮기거나, 스택 전체에 적용하려면 들여쓰기를 없애세요.',
    en: 'This comment has no effect, because it belongs to no service. Move it into one, or unindent it to cover the whole stack.',
  },
} satisfies Record<string, Text>;

/** Finds the service that a comment is in or right above. Null: it belongs to no service and isn't at the top level either. */
function scopesIn(text: string): (offset: number) => { line: number; service: string | undefined | null } {
  const { document, lineCounter } = syntaxOf(text);
  const keysOf = (node: unknown) =>
    (isMap(node) ? node.items : []).flatMap(({ key }) =>
      isScalar(key) ? [{ name: String(key.source ?? key.value), ...lineCounter.linePos(key.range?.[0] ?? 0) }] : [],
    );
  const sections = keysOf(document.contents);
  const services = keysOf(document.get('services', true));
  return (offset) => {
    const { line, col } = lineCounter.linePos(offset);
    if (col === 1 || text.slice(0, offset) === '\ufeff') return { line, service: undefined };
    if (sections.findLast((each) => each.line <= line)?.name !== 'services') return { line, service: null };
    const isAbove = col <= (services[0]?.col ?? 0);
    const owner = isAbove ? services.find((each) => each.line > line) : services.findLast((each) => each.line <= line);
    return { line, service: owner?.name ?? null };
  };
}

function problemWith(kind: string, reason: string, isMisplaced: boolean): Text | undefined {
  if (kind !== '' && !kinds.has(kind)) {
    const meant = nearest(kind, [...kinds.keys()]);
    return meant === undefined ? say(problems.unknown, { kind }) : say(problems.mistyped, { kind, meant });
  }
  if (kind === '' || reason === '') return say(problems.incomplete, { kind: kind || 'KIND' });
  return isMisplaced ? problems.misplaced : undefined;
}

/** The findings that stack files accept, and a warning for each comment that tries to and fails. */
export function acceptancesIn(files: readonly StackFile[]): { accepted: Acceptance[]; invalid: Draft[] } {
  const [accepted, invalid]: [Acceptance[], Draft[]] = [[], []];
  for (const { name, text } of files) {
    const comments = /swarmbox/i.test(text) ? commentsIn(text).filter((each) => marker.test(each.text)) : [];
    if (comments.length === 0) continue;
    const scopeAt = scopesIn(text);
    for (const { offset, text: comment } of comments) {
      const [, kind = '', reason = ''] = /^([\w-]*)[\s:]*(.*)$/s.exec(comment.replace(marker, '')) ?? [];
      const { line, service } = scopeAt(offset);
      const place: Place = { file: name, line };
      const what = problemWith(kind, reason, service === null);
      if (what) invalid.push({ kind: 'invalid-accept', severity: 'warning', weight: 'note', place, what });
      else accepted.push({ kind, reason, ...(service ? { service } : {}) });
    }
  }
  return { accepted, invalid };
}

/** The reason for accepting a finding. One given for its service takes precedence. */
export function reasonFor(accepted: readonly Acceptance[], { kind, service }: Draft): string | undefined {
  const own = accepted.filter((each) => each.kind === kind);
  return (own.find((each) => each.service === service) ?? own.find((each) => each.service === undefined))?.reason;
}

/** Replacing a volume happens once, so a comment that the running version has too was about another time. */
export function staleAcceptances(
  accepted: readonly Acceptance[],
  running: readonly StackFile[],
  drafts: readonly Draft[],
): Draft[] {
  return drafts.flatMap((draft) => {
    const reason = draft.kind === 'replaced-volume' && reasonFor(accepted, draft);
    if (!reason || reason !== reasonFor(acceptancesIn(running).accepted, draft)) return [];
    return { ...draft, kind: 'invalid-accept', severity: 'warning', what: joined(draft.what, problems.stale) };
  });
}

import { printParseErrorCode, visit } from 'jsonc-parser';
import { phrase, type Mistake, type Phrase } from './mistake.ts';

/** Parses JSON, or says where its first error is. The errors of `JSON.parse` differ between browsers, and some have no position. */
export function parseJson(source: string): { value: unknown } | { mistake: Mistake } {
  const text = source.replace(/^\ufeff/, '');
  try {
    return { value: JSON.parse(text) };
  } catch {
    return { mistake: firstError(text) };
  }
}

function firstError(text: string): Mistake {
  let first: Mistake | undefined;
  const onError = (code: number, offset: number, _length: number, line: number, column: number): void => {
    first ??= {
      ...explainError(printParseErrorCode(code), text.slice(0, offset), text.slice(offset)),
      path: [],
      position: { line: line + 1, column: column + 1 },
    };
  };
  try {
    visit(text, { onError }, { disallowComments: true });
  } catch {
    // The parser is recursive, so thousands of open brackets overflow the stack.
  }
  return first ?? { code: 'others.tooDeep', path: [] };
}

function explainError(code: string, before: string, rest: string): Phrase {
  const [character = ''] = rest;
  if (rest === '') return phrase('others.cutOff');
  if (code === 'UnexpectedEndOfString') return phrase('others.lineBreak', { example: '\\n' });
  if (code === 'InvalidEscapeCharacter' || code === 'InvalidUnicode') return phrase('others.badEscape');
  if (/^\/[/*]/.test(rest)) return phrase('others.comment');
  if (/[\u2018-\u201f\u00ab\u00bb']/.test(character)) return phrase('others.badQuote', { character });
  if (/[\s\u200b]/.test(character))
    return phrase('others.badSpace', {
      character: `U+${rest.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0')}`,
    });
  if ('}]'.includes(character) && before.trimEnd().endsWith(',')) return phrase('others.trailingComma', { character });
  if (code === 'CommaExpected' && !'}]'.includes(character)) return phrase('others.missingComma');
  return phrase('others.unexpected', { text: JSON.stringify(rest.slice(0, 12)) });
}

import { CST, Lexer } from 'yaml';
import type { Token } from '../../lessons/model/document.ts';

/* Syntax highlighting. It's done while a course is read, so that lesson pages need no parser. */

const yamlKinds: Partial<Record<CST.TokenType, Token[1]>> = {
  scalar: 'string',
  'single-quoted-scalar': 'string',
  'double-quoted-scalar': 'string',
  comment: 'comment',
  anchor: 'keyword',
  alias: 'keyword',
  tag: 'keyword',
};

function yamlTokens(text: string): Token[] {
  // The lexer adds these control characters to what it finds in the text.
  const markers: string[] = [CST.DOCUMENT, CST.FLOW_END, CST.SCALAR];
  if (markers.some((marker) => text.includes(marker))) return [[text]];
  return [...new Lexer().lex(text)].flatMap((word, i, words): Token[] => {
    if (markers.includes(word)) return [];
    const type = words[i - 1] === CST.SCALAR ? 'scalar' : CST.tokenType(word);
    const kind = type && yamlKinds[type];
    return [kind ? [word, kind === 'string' && words[i + 1] === ':' ? 'key' : kind] : [word]];
  });
}

const shellKeyword = /\b(?<=(?:^|;)[ \t]*)(?:if|then|elif|else|fi|for|while|until|do|done|case|esac)(?![^\s;])/;
const dockerfileKeyword = /^[A-Z]+(?= )/;

/** Scripts and Dockerfiles have the same comments, quotes and variables. */
function scriptTokens(text: string, keyword: RegExp): Token[] {
  const rules = [
    ['comment', /(?<!\S)#.*/],
    ['string', /'[^'\n]*'|"(?:\\.|[^"\\\n])*"/],
    ['key', /\$(?:\w+|\{[^{}\n]*\})/],
    ['keyword', keyword],
  ] as const;
  const pattern = new RegExp(rules.map(([, { source }]) => `(${source})`).join('|'), 'm');
  // After each stretch of plain text, `split` returns one entry for each group.
  return text.split(pattern).map((word: string | undefined, i) => {
    const rule = rules[(i % (rules.length + 1)) - 1];
    return rule ? [word ?? '', rule[0]] : [word ?? ''];
  });
}

function tokensOf(text: string, language: string): Token[] | undefined {
  if (['yaml', 'yml', 'json'].includes(language)) return yamlTokens(text);
  if (['sh', 'bash'].includes(language)) return scriptTokens(text, shellKeyword);
  return language === 'dockerfile' ? scriptTokens(text, dockerfileKeyword) : undefined;
}

/** The tokens of each line; undefined for an unknown language. */
export function highlight(text: string, language: string): Token[][] | undefined {
  const tokens = tokensOf(text, language.toLowerCase());
  if (!tokens) return undefined;
  const lines: Token[][] = [[]];
  for (const [word, ...kind] of tokens)
    for (const [i, part] of word.split('\n').entries()) {
      if (i > 0) lines.push([]);
      if (part !== '') lines.at(-1)!.push([part, ...kind]);
    }
  return lines;
}

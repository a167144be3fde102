import { allNodes, type DocumentNode } from '../../model/document.ts';
import { startOf } from '../../model/starts.ts';
import { languages, say, type Text } from '../../../i18n/text.ts';
import type { Exercise } from './index.ts';
import { parseInline, parseText, startsBlock } from './markup.ts';
import type { Problem } from './prove.ts';

/* Finds Markdown in an exercise that markup.ts doesn't support, and that readers would see as it is written. */

const deadLink: Text = {
  ko: '링크는 [텍스트](https://…)처럼 전체 주소로 쓰세요. 링크가 아니라면 백틱으로 감싸세요',
  en: "links need a full address, as in [text](https://…). If this isn't a link, put it between backticks",
};

const unsupported: readonly (readonly [RegExp, Text])[] = [
  [
    /^(?=.*\|)(?=.*--)[ |:-]+$/m,
    {
      ko: '표는 지원하지 않아요. 목록이나 코드 블록을 쓰세요',
      en: "tables aren't supported: use a list or a code block",
    },
  ],
  [
    /!\[[^[\]]*\]\(/,
    {
      ko: '이미지는 지원하지 않아요. 실습을 넣을 페이지에 직접 넣으세요',
      en: "images aren't supported: put them in the page around the lab",
    },
  ],
  [/(?<!!)\[[^[\]]*\]\([^()]|^ {0,3}\[[^[\]]+\]: /m, deadLink],
  [/^ {0,3}> /m, { ko: '인용문은 지원하지 않아요', en: "block quotes aren't supported" }],
  [
    /^ {0,3}(?:-{3,}|={3,}|\*{3,}|_{3,}) *$/m,
    {
      ko: '구분선과 밑줄로 표시한 제목은 지원하지 않아요. 제목은 #으로 시작하세요',
      en: "horizontal rules and underlined headings aren't supported: start a heading with #",
    },
  ],
  [
    /<\/[a-z][a-z\d]*>|<(?:br|hr|img)\b|<!--|<https?:/i,
    { ko: 'HTML과 꺾쇠괄호는 쓴 그대로 보여요', en: 'HTML and angle brackets are shown as they are written' },
  ],
  [
    /(?<!\w)(_{1,2})[^\s_](?:[^_]*[^\s_])?\1(?!\w)/,
    { ko: '강조에는 밑줄(_) 대신 별표(*)를 쓰세요', en: 'use asterisks for emphasis, not underscores' },
  ],
  [/~~[^\s~][^~]*~~/, { ko: '취소선은 지원하지 않아요', en: "strikethrough isn't supported" }],
];

const onlyInText: Text = {
  ko: '코드 블록과 목록, 제목은 단계의 설명(text)과 힌트(hint)에서만 쓸 수 있어요',
  en: "code blocks, lists and headings work only in a step's text and hint",
};
const noHost: Text = {
  ko: '{host} 호스트가 없어서 첫 번째 호스트에서 명령이 실행돼요',
  en: 'there is no host {host}, so the command would run on the first host',
};

/** The text that the parser has left as it was. Each piece of code becomes one letter, since it may contain anything. */
const plainText = (nodes: readonly DocumentNode[]): string =>
  nodes
    .map((node) => {
      if (typeof node === 'string') return node;
      if (node.type !== 'element' || node.tag === 'code') return 'x';
      return /^(?:a|em|strong)$/.test(node.tag) ? plainText(node.children) : `\n${plainText(node.children)}\n`;
    })
    .join('');

function unsupportedIn(nodes: readonly DocumentNode[]): Text[] {
  const text = plainText(nodes);
  return unsupported.filter(([pattern]) => pattern.test(text)).map(([, what]) => what);
}

function inLine(text: string): Text[] {
  // A single line such as "1. Scale the shop" is a numbered title, not a list.
  const hasBlocks = text.includes('\n') && text.split(/\r\n?|\n/).some(startsBlock);
  return [...(hasBlocks ? [onlyInText] : []), ...unsupportedIn(parseInline(text))];
}

const unknownHosts = (text: string, hosts: readonly string[]): Text[] =>
  allNodes(parseText(text))
    .flatMap((node) => (node.type === 'command' ? (node.host ?? []) : []))
    .filter((host) => !hosts.includes(host) && !host.startsWith('@'))
    .map((host) => say(noHost, { host }));

/**
 * Looks at all texts of an exercise, and reports each finding once for its place. A link or a button that wouldn't work
 * is a mistake, and a format that only shows as it's written is a warning. Neither keeps the exercise from running.
 */
export function markdownFindings({ lesson, texts, checkPlaces }: Exercise): Record<'mistakes' | 'warnings', Problem[]> {
  const hosts = startOf(lesson.start).hosts.map(({ name }) => name);
  const [mistakes, warnings] = [new Map<string, Problem>(), new Map<string, Problem>()];
  const look = (place: string, text: Text | undefined, hasBlocks = false): void => {
    for (const written of text ? languages.map((language) => text[language]) : []) {
      for (const what of hasBlocks ? unsupportedIn(parseText(written)) : inLine(written))
        (what === deadLink ? mistakes : warnings).set(`${place} ${what.en}`, { place, what });
      for (const what of hasBlocks ? unknownHosts(written, hosts) : [])
        mistakes.set(`${place} ${what.en}`, { place, what });
    }
  };
  for (const [i, { id, title, goal, hint, checks }] of lesson.steps.entries()) {
    const step = `steps[${i}]`;
    look(`${step}.title`, title);
    look(`${step}.text`, texts.get(id), true);
    if (goal !== title) look(`${step}.goal`, goal);
    look(`${step}.hint`, hint, true);
    for (const [n, { words, question }] of checks.entries()) {
      const asked = question ? [question.question, ...Object.values(question.options), question.reason] : [];
      for (const text of [words, ...asked]) look(checkPlaces?.[i]?.[n] ?? `${step}.checks`, text);
    }
  }
  return { mistakes: [...mistakes.values()], warnings: [...warnings.values()] };
}

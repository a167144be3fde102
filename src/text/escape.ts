/* Keeps text from the user's files from becoming anything but text: one function for each medium. */

/** Characters that control a terminal, end a line, or reorder the text around them. */
const invisible = /[\p{Cc}\p{Cs}\p{Zl}\p{Zp}\p{Bidi_Control}]/gu;

/** What makes a line of a log a command for a CI runner: `::error::`, `##[error]`, `##vso[task…]`. */
const runnerCommand = /:(?=:)(?<=^\s*:)|#(?=#(?:vso)?\[)/g;

const shortForms: Readonly<Record<string, string>> = { '\n': '\\n', '\r': '\\r', '\t': '\\t' };

const spelledOut = (character: string): string =>
  shortForms[character] ?? `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;

/** One line for a terminal or a log. Control characters are spelled out as in JSON: `\n`, `\u001b`. */
export const terminalText = (text: string): string =>
  text.replace(invisible, spelledOut).replace(runnerCommand, spelledOut);

/** What GitHub and GitLab turn into a link, a mention or an emoji, even after a backslash. */
const linked = /@|:\/\/|www\.|#\d|:[\w+-]+:/i;

/** One line of Markdown, for a paragraph, a heading, a list item or a table cell. */
export function markdownText(text: string): string {
  return terminalText(text)
    .trim()
    .replace(/[\w.@:/#+-]+|[\\`*[\]<>|~&$!=]/g, (word) => {
      if (linked.test(word)) return `\`${word}\``;
      return word.replace(/[\\`*[\]<>|~&$!=#]|(?<![a-z\d])_|_(?![a-z\d])/gi, '\\$&');
    })
    .replace(/^(\d+)([.)])/, '$1\\$2')
    .replace(/^[+-]/, '\\$&');
}

/** A fenced block of Markdown, which no line of the text can end. */
export function markdownBlock(text: string, language = ''): string {
  const lines = text.replace(/\r?\n$/, '').split(/\r?\n/);
  const fence = '`'.repeat((text.match(/`+/g) ?? []).reduce((most, { length }) => Math.max(most, length), 2) + 1);
  return [fence + language, ...lines.map(terminalText), fence].join('\n');
}

/** The message or a property of a GitHub Actions workflow command. Only properties end at a colon or a comma. */
export const annotationText = (text: string, part: 'message' | 'property'): string =>
  terminalText(text).replace(part === 'message' ? /%/g : /[%:,]/g, encodeURIComponent);

/** Text for the content of an HTML element. */
export const htmlText = (text: string): string => text.replaceAll('&', '&amp;').replaceAll('<', '&lt;');

/** Text for an attribute's value in double quotes. */
export const attributeText = (text: string): string => htmlText(text).replaceAll('"', '&quot;');

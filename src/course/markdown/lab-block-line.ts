import { fencedLines } from '../../blocks/markdown/fences.ts';

/** The kind of lab block that the words after a fence mark, such as `yaml step`. */
export function markedKind(info: string): 'lab' | 'step' | undefined {
  const [, language = '', mark] = /^\s*(\S+)\s+(lab|step)\s*$/.exec(info) ?? [];
  return /^ya?ml$/i.test(language) ? (mark as 'lab' | 'step') : undefined;
}

/** The line of a text's first `yaml lab` or `yaml step` block, found without a Markdown parser. One in an example doesn't count. */
export function firstLabBlockLine(text: string): number | undefined {
  const lines = text.split('\n');
  const isCode = fencedLines(lines);
  const at = lines.findIndex((line, i) => markedKind(/^ *(?:`{3,}|~{3,})(.*)/.exec(line)?.[1] ?? '') && !isCode[i - 1]);
  return at < 0 ? undefined : at + 1;
}

import { fencedLines } from '../../blocks/markdown/fences.ts';

/** The line of a text's first `yaml lab` or `yaml step` block, found without a Markdown parser. One in an example doesn't count. */
export function firstLabBlockLine(text: string): number | undefined {
  const lines = text.split('\n');
  const isCode = fencedLines(lines);
  const at = lines.findIndex((line, i) => /^ *(?:`{3,}|~{3,}) *ya?ml +(?:step|lab)\s*$/.test(line) && !isCode[i - 1]);
  return at < 0 ? undefined : at + 1;
}

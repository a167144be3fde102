import type { Command } from './shell-block.ts';

/* What the sentence before a block says that the block is. */

const lastSentence = (text: string): string => text.split(/(?<=[.!?]) /).at(-1)!;

/** All that a sentence may have besides the name. Any other word could make the block a part of the file, or its output. */
const aboutFile =
  /^(?:\d+|\w|here|this|is|the|y?our|and|then|file|complete|full|should|looks?|like|contains|파일.?|[은는]|다음과|같.+)$/i;

/** Whether a text only names a file, as a caption does: "app.py", "Here's the complete app.py:". */
export function introducesFile(lead: string, name: string): boolean {
  const sentence = lastSentence(lead);
  const words = sentence.replace(name, ' ').match(/[\p{L}\d]+/gu) ?? [];
  return sentence.includes(name) && words.every((word) => aboutFile.test(word));
}

const asksToRun = /\b(?:run|execute|copy|paste|use|type|enter|join the|on)\b|실행|입력|복사|에서/i;
const mentionsOutput = /output|\bsee\b|prints|출력|결과/i;
/** Unlike "Check the output" and "This prints the nodes", these can't introduce a command. */
const labelsOutput =
  /(?:^(?:example |sample |expected )?output|output (?:\w+ ){0,2}like(?: this)?|^출력(?: 결과| 예시)?):?$/i;

/** Whether what looks like the commands of a block is only what the command before it prints. */
export function isPrinted(
  commands: readonly Command[],
  { lead, language }: { lead: string; language: string },
  before: Command,
): boolean {
  const sentence = lastSentence(lead);
  if (commands.length === 0 || commands.some(({ prompt }) => prompt !== '') || asksToRun.test(sentence)) return false;
  const isJoinHint =
    /\bswarm +(?:init|join-token)\b/.test(before.text) && commands.every(({ text }) => /\bswarm +join /.test(text));
  if (isJoinHint) return language === 'output' || mentionsOutput.test(sentence);
  // A transcript has output of its own.
  return (language === 'output' || labelsOutput.test(sentence)) && commands.every(({ sample }) => sample.length === 0);
}

/* Finds the commands on a terminal's screen by the prompts of the hosts' shells. */

export interface RanCommand {
  command: string;
  output: string;
}

/** Output without a newline at its end may precede a prompt. Only before root's prompt can it be separated. */
const prompt = /^(?:(.*)(?=root@)|)[\w-]+@[\w-]+:[^#$]*[#$](?: (.*))?$/;

/**
 * The commands with their output, oldest first.
 *
 * @param lines the last one is the cursor's
 * @returns undefined while that line is not an empty prompt: a command may still be printing
 */
export function commandsIn(lines: readonly string[]): RanCommand[] | undefined {
  const last = prompt.exec(lines.at(-1) ?? '');
  if (!last || (last[2] ?? '').trim() !== '') return undefined;
  const found: RanCommand[] = [];
  for (const line of lines) {
    const [whole, before = '', command = ''] = prompt.exec(line) ?? [];
    const ran = found.at(-1);
    if (ran) ran.output += whole === undefined ? `${line}\n` : before;
    if (whole !== undefined) found.push({ command: command.trim(), output: '' });
  }
  return found.filter(({ command }) => command !== '').map((ran) => ({ ...ran, output: ran.output.trimEnd() }));
}

/** The lines that a shell has read, while it waits for more at its second prompt, `>`; otherwise undefined. */
export function unfinishedLine(lines: readonly string[]): string | undefined {
  const at = lines.findLastIndex((line) => prompt.test(line));
  if (at < 0 || !/^> ?$/.test(lines.at(-1) ?? '')) return undefined;
  const typed = [
    prompt.exec(lines[at]!)?.[2] ?? '',
    ...lines.slice(at + 1, -1).map((line) => line.replace(/^> ?/, '')),
  ];
  return typed.map((line) => line.trimEnd()).join('\n');
}

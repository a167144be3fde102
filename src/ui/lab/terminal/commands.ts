/* Finds the commands on a terminal's screen by the prompts of its shells. */

export interface RanCommand {
  command: string;
  output: string;
}

/** Output without a newline at its end may precede a prompt. Only before root's prompt can it be separated. */
const prompt = /^(?:(.*)(?=root@)|)[\w-]+@[\w-]+:[^#$]*[#$](?: (.*))?$/;

/** The prompts of shells in containers, such as `/ #` or a bare `#`. Comments in a file look the same. */
const shortPrompt = /^()\S* ?[#$](?: (.*))?$/;

/** Whether a line has the prompt of a host's shell. */
export const hasPrompt = (line: string): boolean => prompt.test(line);

/** What has been typed after the prompt of a host's shell; empty if the line has none. */
export const typedAtPrompt = (line: string): string => prompt.exec(line)?.[2] ?? '';

/** The host in a line's prompt, and what has been typed after it. Undefined if the line has no prompt. */
export function promptIn(line: string): { host: string; command: string } | undefined {
  const [whole, before = '', command = ''] = prompt.exec(line) ?? [];
  return whole === undefined ? undefined : { host: /@([\w-]+)/.exec(line.slice(before.length))![1]!, command };
}

/**
 * The commands with their output, oldest first.
 *
 * @param lines the last one is the cursor's
 * @param remote the commands that are known to have run in a container or on another host
 * @returns undefined while that line is not an empty prompt: a command may still be printing
 */
export function commandsIn(lines: readonly string[], remote: readonly string[] = []): RanCommand[] | undefined {
  const prompts = lines.map((line, i) => {
    const short = remote.length > 0 ? shortPrompt.exec(line) : null;
    const isPrompt = i === lines.length - 1 || remote.includes(short?.[2]?.trim() ?? '');
    return prompt.exec(line) ?? (isPrompt ? short : null);
  });
  const last = prompts.at(-1);
  if (!last || (last[2] ?? '').trim() !== '') return undefined;
  const found: RanCommand[] = [];
  for (const [i, line] of lines.entries()) {
    const [whole, before = '', command = ''] = prompts[i] ?? [];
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

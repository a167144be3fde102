import type { Block } from '../../../blocks/page.ts';
import { isOptional } from '../../../blocks/prose.ts';
import { dockerCommandsIn, runsDocker } from '../../../shell/invocations.ts';
import type { Result } from '../model/runner.ts';

/* `docker stack rm` and `docker stack services` exit with 0 if there's no such stack. */

const namesIn = ({ output }: Result): string[] => output.match(/(?<=^Nothing found in stack: )\S+/gm) ?? [];

export const listsEmptyStack = (result: Result): boolean =>
  result.outcome === 'passed' && namesIn(result).length > 0 && runsDocker(result.typed, 'stack services');

/** Whether the last thing that some commands do to a stack is to remove it. */
const isRemoved = (stack: string, results: readonly Result[]): boolean =>
  results
    .flatMap(({ typed }) => dockerCommandsIn(typed))
    .findLast(({ name, operands }) => /^stack (?:rm|deploy)$/.test(name) && operands.includes(stack))?.name ===
  'stack rm';

/**
 * A warning about a stack that a command hasn't found, unless the page allows for that.
 * @param results those of the pages, up to this one at least
 * @param isExplained whether an earlier command has failed to create the stack, or wasn't tested
 */
export function emptyStackWarning(
  result: Result,
  block: Block,
  results: readonly Result[],
  isExplained: () => boolean,
): string | undefined {
  const { command, typed, outcome } = result;
  const names = namesIn(result);
  if (names.length === 0 || !command || outcome !== 'passed') return undefined;
  if (typed.includes('||') || isOptional(block, command) || /Nothing found/.test(command.sample.join()))
    return undefined;
  if (listsEmptyStack(result)) {
    // Pages list a stack after removing it, to show that it's gone.
    const name = names.find((each) => !isRemoved(each, results.slice(0, results.indexOf(result) + 1)));
    return name && `The stack ${name} has no services.`;
  }
  return runsDocker(typed, 'stack rm') && !isExplained()
    ? `There is no stack named ${names.join(' or ')} to remove.`
    : undefined;
}

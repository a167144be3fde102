import { isOneOf, type DockerCommand } from './docker.ts';
import { invocationsIn, type Invocation } from './invocations.ts';
import { statementsIn } from './simple-commands.ts';

/* Compares a line that was typed with one that a text shows. */

/** What a line is for: the first program of its last statement, or the one that this runs in a container. */
function mainInvocation(line: string): Invocation | undefined {
  const [outer, inner] =
    statementsIn(line)
      .map(invocationsIn)
      .findLast(([first]) => !/^(|done|fi|echo|sleep)$/.test(first?.program ?? '')) ?? invocationsIn(line);
  return outer?.docker?.name === 'exec' ? inner : outer;
}

/** Substitutions, variables and placeholders such as `{node:web}` stand for any value. */
const fits = (shown: string, typed: string | undefined): boolean =>
  typed !== undefined && (shown === typed || /\$|\{[\w:-]+\}/.test(shown));

/** Which flags of other programs take a value isn't known, so numbers are taken for such values. */
const operandsOf = ({ docker, args }: Invocation): readonly string[] =>
  (docker?.operands ?? args.filter((arg) => !/^-|^\d+$/.test(arg))).map((operand) =>
    operand.replace(/^http:\/\/|^\.\/|\/$|:latest$/g, ''),
  );

function hasSameSubject(shown: Invocation, typed: Invocation): boolean {
  if (shown.program !== typed.program || shown.docker?.name !== typed.docker?.name || typed.docker?.has('--help'))
    return false;
  const [wanted, given] = [operandsOf(shown), operandsOf(typed)];
  return wanted.length === given.length && wanted.every((operand) => given.some((each) => fits(operand, each)));
}

/** Nearly all of Docker's short flags are the first letter of the long one. */
const isSameFlag = (a: string, b: string): boolean => a === b || a === b.slice(1, 3) || b === a.slice(1, 3);

const hasFlags = (shown: DockerCommand | undefined, typed: DockerCommand | undefined): boolean =>
  (shown?.flags ?? []).every(
    ([flag, value]) =>
      (isSameFlag(flag, '--detach') && /^(true|false)$/.test(value)) ||
      typed?.flags.some(([other, given]) => isSameFlag(flag, other) && fits(value, given)),
  );

/** Whether a typed line runs a shown line's command on the same things, with whichever flags. */
export function runsSimilar(typed: string, shown: string): boolean {
  const main = mainInvocation(shown);
  return main !== undefined && invocationsIn(typed).some((each) => hasSameSubject(main, each));
}

/** Like `runsSimilar`, but a `docker` command also needs the flags that are shown, apart from `--detach`. */
export function runsSame(typed: string, shown: string): boolean {
  const main = mainInvocation(shown);
  return (
    main !== undefined &&
    invocationsIn(typed).some((each) => hasSameSubject(main, each) && hasFlags(main.docker, each.docker))
  );
}

/** Whether a line's command does the same on every manager. */
export function isSwarmWide(line: string): boolean {
  const docker = mainInvocation(line)?.docker;
  return docker !== undefined && isOneOf(docker, ['config', 'node', 'secret', 'service', 'stack']);
}

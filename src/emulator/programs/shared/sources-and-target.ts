import type { Process, Stat } from '../../host/index.ts';
import type { Co } from '../../sim/index.ts';
import { missingOperand } from './operands.ts';
import { Failure, type Options } from './options.ts';
import { isDirectory, lstat } from './paths.ts';
import { confirmed } from './prompt.ts';

/** The path that a source is copied to: inside the target if that is a directory. */
export function destination(self: Process, source: string, target: string): string {
  const name = source.replace(/\/+$/, '').split('/').pop() ?? '';
  return isDirectory(self, target) ? `${target.replace(/\/+$/, '')}/${name}` : target;
}

/** Splits the operands of `cp`, `mv` and `ln` into sources and target. */
export function sourcesAndTarget(
  self: Process,
  name: string,
  { operands, values }: Pick<Options<'t'>, 'operands' | 'values'>,
): { sources: string[]; target: string } {
  const sources = [...operands, ...values('t')];
  const target = sources.pop();
  if (target === undefined) throw missingOperand(name, `missing file operand`);
  if (sources.length === 0) throw missingOperand(name, `missing destination file operand after '${target}'`);
  if ((sources.length > 1 || values('t').length > 0) && !isDirectory(self, target))
    throw new Failure(`target '${target}' is not a directory`);
  return { sources, target };
}

/** Whether `cp` or `mv` may write to a path, given `-n`, `-u` and `-i`. */
export function* mayOverwrite(
  self: Process,
  name: string,
  { has }: Pick<Options<'n' | 'u' | 'i'>, 'has'>,
  source: Stat,
  to: string,
): Co<boolean> {
  const there = lstat(self, to);
  if (!there) return true;
  if (has('n') || (has('u') && there.mtime >= source.mtime)) return false;
  return !has('i') || (yield* confirmed(self, `${name}: overwrite '${to}'? `));
}

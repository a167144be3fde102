import type { Answer } from './real-client.ts';

const most = 6;

function lines(name: string, theirs: string, ours: string): string[] {
  const [x, y] = [theirs.split('\n'), ours.split('\n')];
  return Array.from({ length: Math.max(x.length, y.length) }, (_, i) => i)
    .filter((i) => x[i] !== y[i])
    .slice(0, most)
    .map((i) => `  ${name} - ${x[i] ?? '(nothing)'}\n  ${name} + ${y[i] ?? '(nothing)'}\n`);
}

/** The differences between the two answers, at most six lines of each output; empty when they are equal. */
export function differences(line: string, theirs: Answer | undefined, ours: Answer): string {
  if (!theirs) return `\n$ ${line}\n  not recorded\n`;
  const found = [
    ...(theirs.exit === ours.exit ? [] : [`  exit ${theirs.exit}, ours ${ours.exit}\n`]),
    ...lines('out', theirs.stdout, ours.stdout),
    ...lines('err', theirs.stderr, ours.stderr),
  ];
  return found.length === 0 ? '' : `\n$ ${line}\n${found.join('')}`;
}

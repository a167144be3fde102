import { program, readOptions } from '../shared/options.ts';

/** Prints the name and version of the kernel. */
export const main = program(function* (self) {
  const options = yield* readOptions(
    self,
    `a|all s|kernel-name n|nodename r|kernel-release v|kernel-version m|machine p|processor i|hardware-platform
    o|operating-system`,
  );
  const parts: Readonly<Record<string, string>> = {
    s: 'Linux',
    n: self.space.hostname,
    r: self.host.kernelRelease,
    v: '#1 SMP PREEMPT_DYNAMIC Debian 6.1.90-1 (2024-05-03)',
    m: 'x86_64',
    p: 'unknown',
    i: 'unknown',
    o: 'GNU/Linux',
  };
  const all = options.has('a');
  const wanted = (['s', 'n', 'r', 'v', 'm', 'p', 'i', 'o'] as const).filter((letter) =>
    all ? !'pi'.includes(letter) : options.has(letter),
  );
  yield* self.print(`${(wanted.length > 0 ? wanted : ['s']).map((letter) => parts[letter]).join(' ')}\n`);
  return 0;
});

import { globSync, readFileSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { parseDate } from '../../../../src/emulator/programs/shared/date.ts';
import { program, readOptions } from '../../../../src/emulator/programs/shared/options.ts';
import { second } from '../../../../src/emulator/sim/index.ts';
import { strftime } from '../../../../src/emulator/text/strftime.ts';
import { bash, machine, run } from '../bash/machine.ts';

describe('an option', () => {
  it.each([
    ['du --time', 'du: option --time is not emulated by Swarmbox.\n', 1],
    ['du --separate', 'du: option --separate-dirs is not emulated by Swarmbox.\n', 1],
    ['du -sL', 'du: option -L is not emulated by Swarmbox.\n', 1],
    ['grep -b x', 'grep: option -b is not emulated by Swarmbox.\n', 2],
    ['ls --sort=version', 'ls: --sort=version is not emulated by Swarmbox.\n', 1],
    ['ps -o wchan', 'ps: the column wchan is not emulated by Swarmbox.\n', 1],
    ['find -atime 1', 'find: option -atime is not emulated by Swarmbox.\n', 1],
    ['mapfile -n 1', 'bash: line 1: mapfile: option -n is not emulated by Swarmbox.\n', 2],
    ['vmstat 1', 'vmstat is not emulated by Swarmbox.\n', 1],
    ['python3 -m pip install -q Django; django-admin', 'django-admin is not emulated by Swarmbox.\n', 1],
  ])('is refused in one line: %s', async (line, err, status) => {
    expect(await bash(line)).toEqual({ out: '', err, status });
  });

  it("is invalid in BusyBox if only GNU's program has it", async () => {
    expect((await bash('touch /bin/busybox; du -L; du -S')).err).toMatch(
      /^du: option -L is not .*\ndu: invalid option -- 'S'\nBusyBox/,
    );
  });

  it('means the same however it is written', async () => {
    const on = machine();
    on.host.root.files.writeProgram(
      '/bin/du',
      program(function* (self) {
        const { has, value, operands } = yield* readOptions(self, 'a|all d|max-depth=');
        yield* self.print(JSON.stringify([has('a'), value('d'), operands]));
        return 0;
      }),
    );
    await fc.assert(
      fc.property(fc.string({ minLength: 1 }), fc.string(), async (value, operand) => {
        for (const words of [
          [`-ad${value}`],
          ['-d', value, '-a'],
          ['--all', `--max-depth=${value}`],
          ['--max', value, '--al'],
        ])
          expect(JSON.parse((await run(['du', 'x', ...words, '--', operand], '', on)).out)).toEqual([
            true,
            value,
            ['x', operand],
          ]);
      }),
    );
  });
});

it('reads the dates that date prints', async () => {
  await fc.assert(
    fc.property(
      fc.nat(),
      fc.constantFrom('%c', '%FT%TZ', '%a, %d %b %Y %T %z', '%m/%d/%Y %r', '@%s'),
      (seconds, format) => {
        expect(parseDate(strftime(format, seconds * second), 0)).toBe(seconds * second);
      },
    ),
  );
});

describe('a declared option', () => {
  const sources = globSync('src/emulator/**/*.ts').map((path) => ({ path, text: readFileSync(path, 'utf8') }));
  const takers = new Set(sources.filter(({ text }) => /Options<'|has: \(name: '/.test(text)));
  const DECLARATION = /readOptions\(\s*\w+,\s*('[^']*'|`[^`]*`|\w+)/g;

  it.each(sources.filter(({ text }) => text.includes('readOptions(')))('is read by $path', ({ path, text }) => {
    const isLinked = (other: (typeof sources)[number]): boolean =>
      text.includes(`/${basename(other.path)}'`) || other.text.includes(`/${basename(path)}'`);
    // Options are read where they're declared, or in a file that they're handed to.
    const related = sources.filter(
      (other) => (dirname(other.path) === dirname(path) || takers.has(other)) && isLinked(other),
    );
    const code = [text, ...related.map((other) => other.text)].join('\n');
    const expand = (expression: string): string =>
      /^\w/.test(expression)
        ? expand(new RegExp(`const ${expression} =\\s*('[^']*'|\`[^\`]*\`)`).exec(code)![1]!)
        : expression.slice(1, -1).replace(/\$\{(\w+)\}/g, (_, name: string) => expand(name));
    const names = [...text.matchAll(DECLARATION)].flatMap(
      ([, expression]) => expand(expression!).match(/(?<!\S)[^\s|=]+/g) ?? [],
    );
    expect(names.filter((name) => !code.replace(DECLARATION, '').includes(`'${name}'`))).toEqual([]);
  });
});

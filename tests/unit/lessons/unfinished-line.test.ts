import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { explainUnfinished } from '../../../src/lessons/diagnose/unfinished-line.ts';

test.each([
  ['for i in 1 2 3; do curl -s localhost:8080 done', 'a `;` before `done`'],
  ['while true; do echo "a" done | sort', 'a `;` before `done`'],
  ['for i in $(seq 6); do echo $(hostname) done', 'a `;` before `done`'],
  ['if true; then echo a fi', 'a `;` before `fi`'],
  ['for i in 1 2; do echo "not done yet";', 'Press Ctrl+C, unless'],
  ['for i in 1 2; do if true; then echo; fi done; while true; do', 'Press Ctrl+C, unless'],
  ['docker ps |', 'Press Ctrl+C, unless'],
  ['echo $(hostname', 'Press Ctrl+C, unless'],
  ["docker ps && # it's next", 'Press Ctrl+C, unless'],
  ['cat <<< a &&', 'Press Ctrl+C, unless'],
  ['if true; then cat <<EOF\na\nEOF', 'Press Ctrl+C, unless'],
  ['docker run --name "web nginx', 'A quote (")'],
  ["echo \"it's\nAnn's", 'A quote (")'],
  ["echo 'a\\", "A quote (')"],
  ['echo `date', 'A quote (backtick)'],
])('a shell that waits after %j gets a tip', (typed, part) => {
  expect(explainUnfinished(typed)?.en).toContain(part);
});

test.each([
  'docker service create \\',
  'docker service create \\\n  --name "web" \\',
  'cat > a.yml <<EOF',
  "cat <<-'END' | docker config create a -\nit's not done",
])('%j continues on purpose', (typed) => expect(explainUnfinished(typed)).toBeUndefined());

test('closed quotes and escapes, whatever they contain, never change the tip', async () => {
  const content = fc
    .array(fc.constantFrom(' done', ' fi', '<<EOF', '#', ';', ' ', '한'))
    .map((parts) => parts.join(''));
  const word = fc.oneof(
    content.map((text) => `'${text}"'`),
    content.map((text) => `"${text}'\\""`),
    fc.constantFrom("\\'", '\\"', 'a#b'),
  );
  await fc.assert(
    fc.property(fc.array(word), (words) => {
      const loop = `for i in 1 2; do echo a ${words.join(' ')}`;
      expect(explainUnfinished(`${loop} done`)?.en).toContain('a `;` before `done`');
      expect(explainUnfinished(`${loop};`)?.en).toContain('Press Ctrl+C, unless');
      expect(explainUnfinished(`${loop} "`)?.en).toContain('A quote (")');
    }),
  );
});

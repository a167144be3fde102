import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { merging, type Edit } from '../../../../src/features/rehearsal/model/fixes/edit.ts';
import { Editor } from '../../../../src/features/rehearsal/model/fixes/editor.ts';
import { readFiles } from '../../../../src/features/rehearsal/model/lines.ts';
import type { Fix, StackFile } from '../../../../src/features/rehearsal/model/index.ts';

const folder = mkdtempSync(join(tmpdir(), 'patches-'));
afterAll(() => rmSync(folder, { recursive: true }));

function fixOf(files: readonly StackFile[], edits: readonly Edit[], showValues = false): Fix | undefined {
  const fix = new Editor(files, readFiles(files), showValues).fixFor({ summary: { ko: '', en: '' }, edits });
  if (!fix?.patch) return fix;
  for (const { name, text } of files) writeFileSync(join(folder, name), text);
  const flags = fix.needsUnidiffZero ? ['--unidiff-zero'] : [];
  execFileSync('git', ['apply', '--whitespace=nowarn', ...flags], { cwd: folder, input: fix.patch });
  for (const { name, text } of fix.files) expect(readFileSync(join(folder, name), 'utf8')).toBe(text);
  return fix;
}

/** The edited text, after checking that `git apply` makes the same of the patch. */
function edited(text: string, edits: readonly Edit[]): string | undefined {
  const fix = fixOf([{ name: 'my shop.yml', text }], edits, true);
  expect(fix?.patch).not.toBe('');
  return fix?.files[0]?.text;
}

const inWeb = (settings: object): Edit[] => merging({ services: { web: settings } });
const stopFirst = inWeb({ deploy: { update_config: { order: 'stop-first' } } });
const removing = (key: string): Edit[] => [{ path: ['services', 'web', key], update: () => undefined }];

describe('an edit', () => {
  it.each([
    [
      'keeps quotes and comments',
      'services:\n  web:\n    deploy:\n      update_config: {order: "start-first"}  # fast\n',
      'services:\n  web:\n    deploy:\n      update_config: {order: "stop-first"}  # fast\n',
    ],
    [
      "uses the file's indentation and line endings",
      '\ufeffservices:\r\n    web:\r\n        image: a\r\n\r\n    # The API\r\n    api: {}\r\n',
      '\ufeffservices:\r\n    web:\r\n        image: a\r\n        deploy:\r\n            update_config:\r\n                order: stop-first\r\n\r\n    # The API\r\n    api: {}\r\n',
    ],
    [
      'adds to a flow map',
      'services:\n  web: { image: a }',
      'services:\n  web: { deploy: { update_config: { order: stop-first } }, image: a }',
    ],
    [
      'fills in an empty key in a last line without a line break',
      'services:\n  web:\n    deploy: # later',
      'services:\n  web:\n    deploy: # later\n      update_config:\n        order: stop-first',
    ],
    [
      'goes after a block scalar',
      'services:\n  web:\n    command: |\n      a\n      # b\n  api: {}\n',
      'services:\n  web:\n    command: |\n      a\n      # b\n    deploy:\n      update_config:\n        order: stop-first\n  api: {}\n',
    ],
    [
      'overrides an alias without changing its anchor',
      'x-d: &d { replicas: 2, update_config: { order: start-first, delay: 5s } }\nservices:\n  web:\n    deploy: *d\n',
      'x-d: &d { replicas: 2, update_config: { order: start-first, delay: 5s } }\nservices:\n  web:\n    deploy:\n      <<: *d\n      update_config:\n        order: stop-first\n        delay: 5s\n',
    ],
    [
      'repeats what a merge key brought in',
      'x-s: &s { deploy: { replicas: 2 } }\nservices:\n  web:\n    <<: *s\n',
      'x-s: &s { deploy: { replicas: 2 } }\nservices:\n  web:\n    <<: *s\n    deploy:\n      replicas: 2\n      update_config:\n        order: stop-first\n',
    ],
  ])('%s', (_, text, expected) => expect(edited(text, stopFirst)).toBe(expected));

  it('adds to lists in their own style', () => {
    const edits = inWeb({ ports: ['22:22'], volumes: ['b:/b'] });
    expect(edited('services:\n  web:\n    ports: [80]\n    volumes:\n    - a:/a\n', edits)).toBe(
      'services:\n  web:\n    ports: [80, "22:22"]\n    volumes:\n    - a:/a\n    - b:/b\n',
    );
  });

  it('removes a key, and adds another in its place', () => {
    const edits = [...removing('tmpfs'), ...inWeb({ init: true })];
    expect(edited('services:\n  web:\n    image: a\n    tmpfs:\n      - /run\n  api: {}\n', edits)).toBe(
      'services:\n  web:\n    image: a\n    init: true\n  api: {}\n',
    );
    expect(edited('services:\n  web: { tmpfs: /run, image: a }\n', edits)).toBe(
      'services:\n  web: { init: true, image: a }\n',
    );
  });

  it('is refused if it would change another service too', () => {
    const text = 'services:\n  web:\n    deploy: &d { replicas: 2 }\n  api:\n    deploy: *d\n';
    expect(edited(text, stopFirst)).toBeUndefined();
  });

  it('goes into the file that decides the value', () => {
    const files = [
      { name: 'a.yml', text: 'services:\n  web:\n    deploy: { update_config: { order: start-first } }\n' },
      { name: 'b.yml', text: 'services:\n  web:\n    image: b\n' },
    ];
    expect(fixOf(files, stopFirst)?.files.map(({ name }) => name)).toEqual(['a.yml']);
  });
});

describe('a patch that hides values', () => {
  const hidden = (text: string, edits = stopFirst): Fix | undefined => fixOf([{ name: 'shop.yml', text }], edits);

  it('goes where the lines around it are harmless', () => {
    const fix = hidden(`services:
  web:
    command: >
      zq9
    image: a
    environment:
      PW: zq9
  # zq9
  api: { command: zq9 }
`);
    expect(fix?.patch).toContain('+        order: stop-first');
    expect(JSON.stringify(fix)).not.toContain('zq9');
    expect(structuredClone(fix)?.files[0]?.text).toContain('PW: zq9');
    expect(fix?.needsUnidiffZero).toBeUndefined();
  });

  it.each([
    ['a value', 'services:\n  web:\n    deploy: { update_config: { order: start-first } }\n    user: zq9\n'],
    ['a comment', 'services:\n  web:\n    deploy:\n      update_config:\n        order: start-first\n  # zq9\n'],
    ['all lines', 'services:\n  web: # zq9\n    user: zq9\n  # zq9\n  api: {}\n'],
    ['a last line without a line break', 'services:\n  web:\n    user: zq9'],
  ])('does without context to hide %s', (_, text) => {
    const json = JSON.stringify(hidden(text));
    expect(JSON.parse(json)).toMatchObject({ patch: expect.stringContaining('stop-first'), needsUnidiffZero: true });
    expect(json).not.toContain('zq9');
  });

  it("doesn't put a key before the list item that it belongs to", () => {
    const text = 'services:\n  web:\n    ports:\n      - target: 80\n        published: 80 # zq9\n    user: zq9\n';
    const update = (old: unknown) => (old as object[]).map((port) => ({ ...port, mode: 'host' }));
    expect(hidden(text, [{ path: ['services', 'web', 'ports'], update }])?.files[0]?.text).toContain(
      '# zq9\n        mode: host\n',
    );
  });

  it('combines the fixes that it can show, and names the others', () => {
    const files = [{ name: 'shop.yml', text: 'services:\n  api: { command: zq9 }\n  web:\n    image: a\n' }];
    const proposals = ['api', 'web'].map((name) => ({
      summary: { ko: name, en: name },
      edits: merging({ services: { [name]: { init: true } } }),
    }));
    const fix = new Editor(files, readFiles(files), false).combined({ ko: 'all', en: 'all' }, proposals);
    expect(fix?.files[0]?.text.match(/init: true/g)).toHaveLength(2);
    expect(JSON.parse(JSON.stringify(fix))).toEqual({
      summary: { ko: 'all', en: 'all' },
      patch: '--- a/shop.yml\n+++ b/shop.yml\n@@ -3,2 +3,3 @@\n   web:\n     image: a\n+    init: true\n',
      notInPatch: [{ ko: 'api', en: 'api' }],
    });
  });

  it.each([
    ['changes', 'services:\n  web: { command: zq9 }\n'],
    ['copies', 'x-s: &s { deploy: { labels: [a=zq9] } }\nservices:\n  web:\n    <<: *s\n'],
  ])('is empty if it %s a hidden value', (_, text) => {
    expect(hidden(text)).toMatchObject({ patch: '', files: [{ text: expect.stringContaining('stop-first') }] });
  });
});

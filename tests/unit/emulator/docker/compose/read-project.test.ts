import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  printProject,
  readProject,
  type ProjectRequest,
  type ProjectResult,
  type ResolvedProject,
} from '../../../../../src/lab/rules/compose-project.ts';
import recorded from './read-project.expected.json' with { type: 'json' };

type Texts = Readonly<Record<string, string | undefined>>;

const directory = '/srv/app';

function read(files: Texts, request: Partial<ProjectRequest> = {}): ProjectResult {
  const texts = new Map(Object.entries(files).map(([name, text]) => [`${directory}/${name}`, text]));
  const isFolder = (path: string): boolean => [...texts.keys()].some((each) => each.startsWith(`${path}/`));
  return readProject(
    {
      kindOf: (path) => (texts.has(path) ? 'file' : isFolder(path) ? 'directory' : undefined),
      read: (path) => texts.get(path) ?? '',
    },
    { directory, ...request },
  );
}

function resolved(files: Texts): ResolvedProject {
  const result = read(files);
  if (!result.ok) throw new Error(result.message);
  return result;
}

/** Compose 2 prints `create_host_path` if it is true, and Compose 5 if it is false. */
const comparable = (json: string): unknown =>
  JSON.parse(json, (key, value: unknown) => (key === 'create_host_path' ? undefined : value));

/* read-project.expected.json has the answers of `docker compose config` 5.5.1, with the JSON on one line. */
it.each(recorded)('reads like Compose: $title', ({ files, named = [], variables, warnings, json, yaml, message }) => {
  const shell = new Map(Object.entries<string>({ HOME: '/root', ...(variables as object | undefined) }));
  const result = read(files, { files: named, variables: shell });
  expect(result.warnings).toEqual(warnings);
  expect(result.ok ? undefined : result.message).toBe(message);
  if (!result.ok) return;
  const printed = printProject(result.project, json ? 'json' : 'yaml');
  expect(json ? comparable(printed) : printed).toEqual(json ? comparable(json) : yaml);
});

describe('origins', () => {
  const files = {
    'compose.yaml': `include: [db/compose.yaml]
services:
  web:
    extends: {file: lib/base.yaml, service: base}
    ports: ["80-81:80-81", "\${FWD:-127.0.0.1:6379}:6379"]
    environment: [A=1, "B=\${B:-2}"]
    env_file: web.env`,
    'compose.override.yaml': 'services: {}\n---\nservices: {web: {environment: {A: "$$3"}}}',
    'lib/base.yaml': 'services: {base: {image: "web:${TAG:-1}", ports: [22]}}',
    'web.env': 'A=file\nC="${B:-4}"',
    'db/compose.yaml': 'services: {db: {image: "db:$TAG"}}',
    'db/.env': 'TAG=9',
  };
  const { originOf } = resolved(files);

  it.each([
    [['image'], 'lib/base.yaml', 0, 'services.base.image', 'web:${TAG:-1}'],
    [['ports', 0, 'target'], 'lib/base.yaml', 0, 'services.base.ports.0', '22'],
    [['ports', 3, 'host_ip'], 'compose.yaml', 0, 'services.web.ports.1', '${FWD:-127.0.0.1:6379}:6379'],
    [['environment', 'A'], 'compose.override.yaml', 1, 'services.web.environment.A', '$$3'],
    [['environment', 'B'], 'compose.yaml', 0, 'services.web.environment.1', 'B=${B:-2}'],
    [['environment', 'C'], 'web.env', 0, 'C', '"${B:-4}"'],
    [[], 'compose.yaml', 0, 'services.web', undefined],
  ])('%j is from %s', (path, file, document, written, text) => {
    const origin = originOf(['services', 'web', ...path]);
    expect({ ...origin, path: origin?.path.join('.') }).toMatchObject({
      file: `${directory}/${file}`,
      document,
      path: written,
      text,
    });
  });

  it('has the variables of an included project, and nothing for a default', () => {
    expect(originOf(['services', 'db', 'image'])?.variables.get('TAG')).toBe('9');
    expect(originOf(['services', 'db', 'networks'])).toBeUndefined();
  });

  it('lists the files that were read, and names one that is missing', () => {
    expect(read(files).filesRead.toSorted()).toEqual(
      Object.keys(files)
        .map((name) => `${directory}/${name}`)
        .sort(),
    );
    const { 'web.env': _, ...rest } = files;
    expect(read(rest)).toMatchObject({ ok: false, missingFile: `${directory}/web.env` });
  });
});

it('refuses includes that multiply', () => {
  const levels = Array.from(
    { length: 30 },
    (_, i) => [`${i}.yaml`, `include: [${i + 1}.yaml, ${i + 1}.yaml]`] as const,
  );
  expect(read({ ...Object.fromEntries(levels), '30.yaml': '{}' }, { files: ['0.yaml'] })).toMatchObject({
    message: 'Swarmbox reads at most 2000 files for one project',
  });
});

it('any two files are refused with a message, or give a project whose printed form reads as the same', async () => {
  const key = fc.constantFrom(
    ...'build command depends_on deploy devices dns environment extends extra_hosts gpus healthcheck labels links logging networks ports tmpfs ulimits user volumes x-y'.split(
      ' ',
    ),
  );
  const value = fc.constantFrom(
    ...'null|b|80|all|[]|{}|[b]|[80]|["81:80"]|["./a:/a"]|["A=$$1"]|[null]|{A: 1}|{b: null}|{A: !reset null}|"${A:-b}"'.split(
      '|',
    ),
  );
  const tagged = fc.tuple(fc.constantFrom('', '', '', '!reset ', '!override '), value).map((parts) => parts.join(''));
  const keys = fc.dictionary(key, tagged, { maxKeys: 2 }).map((all) =>
    Object.entries(all)
      .map(([name, each]) => `${name}: ${each}`)
      .join(', '),
  );
  const printed = (result: ProjectResult): string =>
    result.ok ? printProject(result.project, 'json') : result.message;
  let accepted = 0;
  await fc.assert(
    fc.property(keys, keys, (base, over) => {
      const result = read({
        'compose.yaml': `services: {b: {image: b}, a: {image: a, ${base}}}`,
        'compose.override.yaml': `services: {a: {${over}}}`,
      });
      if (!result.ok) return;
      accepted++;
      expect(printed(read({ 'compose.yaml': printProject(result.project, 'yaml') }))).toBe(printed(result));
    }),
    { numRuns: 500 },
  );
  expect(accepted).toBeGreaterThan(50);
});

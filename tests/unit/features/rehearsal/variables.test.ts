import { describe, expect, it } from 'vitest';
import { rehearse, type RehearsalInput } from '../../../../src/features/rehearsal/model/index.ts';
import { textOf } from '../../../../src/features/rehearsal/model/report/text.ts';
import { variablesOf } from '../../../../src/features/rehearsal/model/supply/index.ts';
import { fillVariables } from '../../../../src/features/rehearsal/model/variables.ts';
import { findingIn, quick, stackOf } from './stacks.ts';

const web = (...lines: readonly string[]): string =>
  ['services:', '  web:', ...lines.map((line) => `    ${line}`), ''].join('\n');

const rehearsed = (input: Omit<RehearsalInput, 'name'>) => rehearse({ name: 'shop', ...quick, ...input });

describe('the variables of a rehearsal', () => {
  const stack = stackOf(
    web('image: app:${TAG:-1}', 'environment: [PASSED, A=$PLAIN, B=$$ESCAPED, "C=${DOCKER_HOST}"] # $COMMENT'),
    { '.env': 'TAG=3\nPLAIN=dotenv\n' },
  );
  const valuesOf = (more: Partial<RehearsalInput>) => fillVariables({ name: 'shop', stack, ...more }).values;

  it('are those of the shell that the files use, with or without a default', () => {
    const used = { TAG: '2', PASSED: 'p', PLAIN: 'q' };
    const unused = { ESCAPED: 'x', COMMENT: 'x', OTHER: 'x', DOCKER_HOST: 'ssh://real' };
    expect(valuesOf({ variables: { ...used, ...unused } })).toEqual(used);
  });

  it('come from .env unless this shell could deploy the running version, and never override a default', () => {
    expect(valuesOf({})).toEqual({ PLAIN: 'dotenv' });
    expect(valuesOf({ before: stack })).toEqual({ PLAIN: 'dotenv' });
    expect(valuesOf({ before: stackOf(web('image: app:1')) })).toEqual({});
    expect(valuesOf({ swarm: '' })).toEqual({});
  });

  it.each([
    ['replicas: "${X}"', 'X', '1'],
    ['deploy: { update_config: { delay: $X } }', 'X', '10s'],
    ['image: ghcr.io/${REPOSITORY}:1', 'REPOSITORY', 'own-image'],
    ['ports: ["${X}:80"]', 'X', '8100'],
    ['A: ${ROOT_DOMAIN}', 'ROOT_DOMAIN', 'example.org'],
    ['A: ${MINIO_ROOT_PASSWORD}', 'MINIO_ROOT_PASSWORD', 'own'],
    ['A: ${STORAGE_REGION}', 'STORAGE_REGION', 'left-out'],
    ['A: ${SUPPORT_EMAIL}', 'SUPPORT_EMAIL', 'own@example.org'],
  ])('get a guess that fits %s', (text, name, value) => {
    expect(variablesOf(text, {})).toEqual({ [name]: value });
  });
});

describe('a variable that is not set', () => {
  const before = stackOf(web('image: nginx:1.27'));

  it('is refused in an update if the file requires it', async () => {
    const stack = stackOf(web('image: nginx:1.27', 'environment:', '  P: ${NEEDED:?ask zq9}'));
    const rehearsal = await rehearsed({ before, stack });
    expect(rehearsal.refusal).toContain('required variable NEEDED is missing a value');
    expect(rehearsal.findings).toMatchObject([{ kind: 'refused', severity: 'error', place: { line: 5 } }]);
    expect(textOf(rehearsal)).not.toContain('zq9');
  });

  it('is empty in an update, with a warning on its line', async () => {
    const stack = stackOf(web('image: nginx:1.27', 'environment:', '  - P=${UNSET}'));
    const rehearsal = await rehearsed({ before, stack, showValues: true });
    expect(rehearsal.changes).toMatchObject([{ fields: [{ to: 'P=' }] }]);
    expect(findingIn(rehearsal, 'unset-variable')).toMatchObject({ severity: 'warning', place: { line: 5 } });
  });

  it("gets a warning if only .env has it, and the report doesn't show its value", async () => {
    const rehearsal = await rehearsed({
      stack: stackOf(web('image: nginx:1.27', 'environment: { P: $PASSWORD }'), { '.env': 'PASSWORD=zq9' }),
    });
    expect(findingIn(rehearsal, 'unset-variable').what.en).toContain('Only .env has a value for PASSWORD');
    expect(JSON.stringify(rehearsal)).not.toContain('zq9');
  });

  it('is named when Docker rejects its guess', async () => {
    const rehearsal = await rehearsed({ stack: stackOf(web('image: nginx:1.27', 'deploy:', '  mode: $KIND')) });
    expect(findingIn(rehearsal, 'refused')).toMatchObject({
      place: { line: 5 },
      what: { en: expect.stringContaining('No value is set for KIND') },
    });
  });
});

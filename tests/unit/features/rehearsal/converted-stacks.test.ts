import { expect, test } from 'vitest';
import { besideOf, rehearse } from '../../../../src/features/rehearsal/model/index.ts';
import { advanceTo, createLab } from '../../../../src/lab/index.ts';
import { converted } from './convert/project.ts';
import { quick } from './stacks.ts';

const conversion = converted(`services:
  web:
    build: .
    container_name: shop.web
    environment: { DATABASE_URL: 'postgres://app:hunter2@db/app' }
    depends_on: { migrate: { condition: service_completed_successfully } }
  migrate: { build: ., command: python manage.py migrate }
  seed: { build: ., command: [sh, -c, './wait-for-db && ./seed'] }
  db:
    image: postgres
    environment: { POSTGRES_PASSWORD: hunter2 }
    volumes: ['data:/var/lib/postgresql']
volumes: { data: }`);

const rehearsed = (showValues: boolean, recorded: Record<string, string> = {}) =>
  rehearse({
    name: conversion.name,
    isNameStated: true,
    variables: { ...conversion.variables, ...recorded },
    stack: { files: [{ name: 'stack.yml', text: conversion.file('stack.yml') }], beside: besideOf({}) },
    showValues,
    ...quick,
  });

test.for([true, false])(
  'jobs complete in the lab, and a server with their image runs on (values: %s)',
  async (shown) => {
    const { scripts, deployedAt } = await rehearsed(shown);
    const { header, lines } = scripts['release']!;
    const lab = createLab(header);
    lab.replay(lines);
    await advanceTo(lab, deployedAt);
    const services = Object.values(lab.view().swarm!.services);
    expect(Object.fromEntries(services.map(({ name, running, completed }) => [name, [running, completed]]))).toEqual({
      shop_web: [1, 0],
      shop_db: [1, 0],
      shop_migrate: [0, 1],
      shop_seed: [0, 1],
    });
  },
);

test.for([{}, { STACK_DIGEST_DB: `@sha256:${'ab'.repeat(32)}`, STACK_HOSTNAME_DB: '3f4e8a1b2c5d' }])(
  "what the converter adds isn't a finding, with %j recorded",
  async (recorded) => {
    const { findings, verdict } = await rehearsed(false, recorded);
    expect(findings.map(({ kind }) => kind)).toEqual(['job-runs-again', 'job-runs-again']);
    expect(verdict.outcome).toBe('passes');
  },
);

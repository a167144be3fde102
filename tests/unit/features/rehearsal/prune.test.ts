import { expect, it } from 'vitest';
import { rehearse } from '../../../../src/features/rehearsal/model/index.ts';
import { quick, stackOf } from './stacks.ts';

const serving = (name: string): string => `services:\n  ${name}: { image: "nginx:1.27", ports: ["80:80"] }\n`;

const pruned = (text: string) =>
  rehearse({
    name: 'shop',
    before: stackOf(serving('old')),
    stack: stackOf(text),
    prune: true,
    ...quick,
  });

it('--prune frees the port of a renamed service, and its removal is no outage', async () => {
  const { changes, findings, release, refusal } = await pruned(serving('web'));
  expect(refusal).toBeUndefined();
  expect(changes).toMatchObject([
    { service: 'web', change: 'made' },
    { service: 'old', change: 'removed', ran: 1 },
  ]);
  expect(release?.services).toEqual([]);
  expect(findings.filter(({ severity }) => severity === 'error')).toEqual([]);
});

it('a file that Docker refuses removes nothing', async () => {
  expect((await pruned('services: [')).changes).toMatchObject([{ service: 'old', change: 'unreached' }]);
});

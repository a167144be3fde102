import { expect, test } from 'vitest';
import { questionsOf, split, withAnswer } from '../../../../src/features/rehearsal/ui/state/change-list.ts';
import { converted } from './convert/project.ts';

const project = `services:
  web: { build: ., volumes: ['./src:/app/src'], privileged: true }
  worker: { build: ., volumes: ['./src:/app/src'], privileged: true }
  tool: { image: 'alpine:3', privileged: true, profiles: [tools] }`;
const files = { 'compose.yaml': project, 'src/app.py': '' };
const unsupported = ({ changes }: ReturnType<typeof converted>) => changes.filter(({ kind }) => kind === 'unsupported');

test("one answer decides for all who were listed, and for nobody who wasn't", () => {
  const [[question]] = questionsOf(unsupported(converted(files))) as [[ReturnType<typeof unsupported>]];
  expect(question.map(({ service }) => service)).toEqual(['web', 'worker']);
  const choices = withAnswer({}, question, 'without');
  expect(converted(files, { choices }).open).toEqual([]);
  expect(converted(files, { choices, profiles: ['tools'] }).open).toMatchObject([{ ownId: 'tool.unsupported' }]);
});

test('a service with its own answer stays in its question', () => {
  const conversion = converted(files, { choices: { 'worker.unsupported': 'without' } });
  const [asked] = split(conversion.changes, ({ decision }) => decision !== undefined && !decision.chosen);
  expect(questionsOf(asked)).toMatchObject([
    [[{ decision: { chosen: undefined } }, { service: 'worker', decision: { chosen: 'without' } }]],
  ]);
});

import { expect, test } from 'vitest';
import type { Fix, Rehearsal, ServiceChange } from '../../../../src/features/rehearsal/model/index.ts';
import type { Answer, Task } from '../../../../src/features/rehearsal/model/worker.ts';
import { emptyDraft, taskOf, usedVariables } from '../../../../src/features/rehearsal/ui/state/draft.ts';
import { examples } from '../../../../src/features/rehearsal/ui/state/examples.ts';
import { RehearsalSession } from '../../../../src/features/rehearsal/ui/state/session.ts';

const example = { ...emptyDraft, ...examples.update };
const { stack } = example;
const rehearsal = { findings: [] } as unknown as Rehearsal;
const fix: Fix = { summary: { en: '', ko: '' }, patch: '', files: [{ name: 'shop.yml', text: `${stack}# fixed\n` }] };

/** A session that has shown the example's report, with workers that answer when the test tells them to. */
function opened() {
  const workers: { task: Task; answer: (answer: Answer) => void; crash: () => void; isStopped: boolean }[] = [];
  const session = new RehearsalSession(
    (task, answer, crash) => {
      const worker = { task: task as Task, answer, crash, isStopped: false };
      workers.push(worker);
      return () => (worker.isStopped = true);
    },
    { draft: example },
  );
  const finish = (): void => workers.at(-1)!.answer({ rehearsal, hidden: rehearsal });
  session.open();
  finish();
  return { session, workers, finish };
}

test('any change of the inputs outdates the report, until it is taken back', () => {
  const { session } = opened();
  expect(session.outdated.value).toBeUndefined();
  session.edit({ stack: `${stack}#` });
  expect(session.outdated.value).toBe('file');
  session.edit({ stack, prune: true });
  expect(session.outdated.value).toBe('settings');
  session.edit({ prune: false });
  expect(session.outdated.value).toBeUndefined();
});

test('changes are shown before the trials end, and stay after canceling', () => {
  const { session, workers } = opened();
  const changes: ServiceChange[] = [{ service: 'web', change: 'made', fields: [], replaced: 0, ran: 0 }];
  session.rehearse();
  workers[1]!.answer({ changes });
  workers[1]!.answer({ trial: 'exits', done: 1, total: 7 });
  expect(session.attempt.value).toMatchObject({ status: 'running', changes, progress: { done: 1 } });
  session.cancel();
  expect(workers[1]!.isStopped).toBe(true);
  expect(session.attempt.value).toMatchObject({ status: 'cancelled', changes });
});

test('a new rehearsal ends the running one, and a failure is reported', () => {
  const { session, workers } = opened();
  session.rehearse();
  session.rehearse();
  expect(workers.map(({ isStopped }) => isStopped)).toEqual([true, true, false]);
  workers[2]!.crash();
  expect(session.attempt.value?.status).toBe('crashed');
});

test('a limit ends the rehearsal with its reason, and the input stays', () => {
  const { session, workers } = opened();
  const limit = { en: 'Too many tasks.', ko: '' };
  session.rehearse();
  workers[1]!.answer({ limit });
  expect([session.attempt.value?.status, session.draft.value.stack]).toEqual([limit, stack]);
});

test('a fix edits the file and runs again, and undoing it brings back the file with its report', () => {
  const { session, workers, finish } = opened();
  const report = session.report.value;
  session.applyFix(fix);
  expect(workers[1]!.task.files).toEqual(fix.files);
  finish();
  session.undo();
  expect(session.draft.value.stack).toBe(stack);
  expect(session.report.value).toBe(report);
  expect(workers).toHaveLength(2);
});

test('neither an outdated fix nor Undo overwrites what was typed since', () => {
  const { session } = opened();
  session.applyFix(fix);
  session.edit({ stack: `${stack}# mine\n` });
  session.undo();
  session.applyFix(fix);
  expect(session.draft.value.stack).toBe(`${stack}# mine\n`);
});

test('a file of one’s own is not compared with the example’s running version', () => {
  const { session } = opened();
  session.edit({ stack: stack.replace('nginx:1.27', 'nginx:1.28') });
  expect(session.draft.value.before).toBe(examples.update.before);
  session.edit({ stack: 'services:\n  mine:\n    image: redis:7\n' });
  expect(session.draft.value.before).toBe('');
  expect(session.draft.value.variables).toEqual({});
  session.undo();
  expect(session.draft.value.before).toBe(examples.update.before);
});

test('an opened file keeps its name, and the stack’s name and size are guesses until they are chosen', () => {
  const { session, workers } = opened();
  session.load({ ...example, stack: 'services: {}', fileName: 'docker-stack.yml' });
  const files = [{ name: 'docker-stack.yml' }];
  expect(workers[1]!.task).toMatchObject({ name: 'stack', isNameStated: false, files });
  expect(workers[1]!.task.assumptions).toEqual({});
  session.edit({ name: 'blog', nodes: 3 });
  session.rehearse();
  expect(workers[2]!.task).toMatchObject({ name: 'blog', isNameStated: true, files, assumptions: { hosts: 3 } });
});

test('an imported swarm needs its description', () => {
  const { session, workers } = opened();
  session.edit({ target: 'imported' });
  session.rehearse();
  expect([session.tab.value, workers.length]).toEqual(['swarm', 1]);
  session.load({ ...session.draft.value, swarm: '[]' });
  expect(workers[1]!.task).toMatchObject({ swarm: '[]' });
  expect(workers[1]!.task.before).toBeUndefined();
});

test('a BOM and CRLF line endings make no difference', () => {
  const saved = `\uFEFF${stack.replaceAll('\n', '\r\n')}`;
  expect(taskOf({ ...emptyDraft, stack: saved })).toEqual(taskOf({ ...emptyDraft, stack }));
});

test('variables are listed with their first line', () => {
  const text = `services:
  web:
    image: nginx:\${TAG:-1.27}
    # $COMMENTED
    command: echo $$ESCAPED $TAG
    environment:
    - LISTED
    - SET=1
    cap_add:
      - NET_ADMIN
  db:
    environment:
      MAPPED:
    deploy:
`;
  expect(usedVariables({ ...emptyDraft, stack: text, before: 'image: $OLD' })).toEqual([
    { name: 'TAG', line: 3 },
    { name: 'LISTED', line: 7 },
    { name: 'MAPPED', line: 13 },
    { name: 'OLD', line: undefined },
  ]);
});

test("doesn't compare a file of the same shape with the example's running version", () => {
  const session = new RehearsalSession(() => () => undefined, { draft: example });
  session.load({ ...example, stack: examples.update.stack.replace(/(image|test|interval|ports): .*/g, '$1: own') });
  expect(session.draft.value.before).toBe('');
});

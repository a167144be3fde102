// @module-tag slow
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { localValues } from '../../../../src/client/storage/browser.ts';
import { StoredDraft } from '../../../../src/client/storage/stored-draft.ts';
import { draftKey } from '../../../../src/features/workshop/ui/editor/migrate.ts';
import { runJob as runInLanguage } from '../../../../src/features/workshop/worker/lesson.ts';
import {
  deserialize,
  lessonId,
  placeOf,
  serialize,
  withFile,
  withNewFile,
  type Draft,
} from '../../../../src/features/workshop/ui/editor/draft.ts';
import { exampleIn } from '../../../../src/features/workshop/ui/editor/example.ts';
import { JobRunner, type JobWorker } from '../../../../src/features/workshop/ui/editor/job-runner.ts';
import { PreviewFrames } from '../../../../src/features/workshop/ui/editor/preview-frames.ts';
import type { Job, JobResult, ToPreview } from '../../../../src/features/workshop/ui/editor/protocol.ts';
import { Session } from '../../../../src/features/workshop/ui/editor/session.ts';

const runJob = (job: Omit<Job, 'language'>): Promise<JobResult> => runInLanguage({ ...job, language: 'en' });
const example = exampleIn('en');
const edited = (name: string, before: string, after: string, draft = example): Draft =>
  withFile(draft, name, (draft.files.get(name) as string).replace(before, after));
const placesOf = ({ mistakes }: JobResult): string[] => mistakes.map(({ file, line }) => `${file}:${line}`);

describe('jobs', () => {
  test('the example is proved, and its two languages fit together', async () => {
    const draft = withFile(example, 'ko.mdx', exampleIn('ko').files.get('ko.mdx')!);
    expect(await runJob({ kind: 'prove', draft })).toMatchObject({ mistakes: [], lesson: { data: { id: draft.id } } });
    const { outputs } = await runJob({ kind: 'record', draft });
    expect(JSON.stringify(outputs!['scale/tasks'])).toContain('shop_web.3');
  });

  test("an exercise's mistakes, warnings and problems are at their lines, in the page's language", async () => {
    const exercise = exampleIn('en', 'exercise');
    expect(await runJob({ kind: 'prove', draft: exercise })).toMatchObject({
      mistakes: [],
      lesson: { data: { start: { engine: 29 } }, exercise: { run: [] } },
    });
    const misspelled = edited('exercise.json', 'running', 'runing', exercise);
    expect((await runInLanguage({ kind: 'read', draft: misspelled, language: 'ko' })).mistakes).toMatchObject([
      { file: 'exercise.json', line: 11, message: expect.stringMatching(/^1단계, 조건 1, runing: .*필드가 없어요/) },
    ]);
    const unsolved = edited('exercise.json', 'busy', '~~busy~~', edited('exercise.json', 'shop=6', 'shop=5', exercise));
    expect(await runJob({ kind: 'prove', draft: unsolved })).toMatchObject({
      mistakes: [{ line: 11, message: expect.stringContaining('Step 1, condition 1: not met') }],
      warnings: [{ line: 9 }],
    });
  });

  test('the warnings of the parser and of the proof are passed on', async () => {
    const draft = {
      id: 'notes',
      files: new Map([['en.md', '![Map](../map.png)\n\n~~~sh\ndocker scout cves nginx\n~~~']]),
    };
    expect(await runJob({ kind: 'read', draft })).toMatchObject({ mistakes: [], warnings: [{ line: 1 }] });
    expect(await runJob({ kind: 'prove', draft })).toMatchObject({
      mistakes: [],
      warnings: [{ line: 1 }, { line: 4 }],
    });
  });

  test('any translation can be previewed, with its terms, even if a link is dead', async () => {
    const text = '[Ein](../x/) <Term id="task">Task</Term>';
    const draft = edited('de.mdx', 'The sale', text, withNewFile(example, 'de.mdx'));
    const result = await runInLanguage({ kind: 'read', draft, language: 'de' });
    expect(placesOf(result)).toEqual(['de.mdx:6']);
    expect(JSON.stringify(result.lesson!.documents.en)).toContain('Ein');
    expect(Object.keys(result.lesson!.terms)).toEqual(['task']);
  });

  test.each([
    ['read', edited('lab.yaml', 'running: 3', 'runing: 3'), 'lab.yaml:7'],
    ['read', edited('en.mdx', '<Hint>Run', '<Hint>{run}'), 'en.mdx:18'],
    ['read', edited('en.mdx', 'one container', 'one <Term id="contaner">container</Term>'), 'en.mdx:6'],
    ['read', withFile(example, 'tests.yaml', 'scale: {}\nother: {}\n'), 'tests.yaml:2'],
    ['prove', edited('en.mdx', 'The sale', '[The sale](../sale/)'), 'en.mdx:6'],
    ['read', edited('de.mdx', 'shop_web=3', 'shop_web=2', withNewFile(example, 'de.mdx')), 'en.mdx:22'],
    ['read', withFile(example, 'lab.ts', ''), 'lab.ts:1'],
    ['prove', edited('en.mdx', 'shop_web=3', 'shop_web=2'), 'lab.yaml:6'],
    ['prove', withFile(example, 'tests.yaml', 'deploy:\n  alternatives:\n    - [docker ps]\n'), 'tests.yaml:3'],
  ] as const)('%s finds mistake %# at its line', async (kind, draft, place) => {
    expect(placesOf(await runJob({ kind, draft }))).toEqual([place]);
  });
});

describe('names', () => {
  test('a file goes where the lesson will find it', () => {
    const names = ['ko.mdx', 'tests.yaml', 'map.png', ' app\\.env ', 'files/logo.svg'];
    expect(names.map(placeOf)).toEqual(['ko.mdx', 'tests.yaml', 'map.png', 'files/app/.env', 'files/logo.svg']);
    for (const name of ['', '../x', '/etc/x', 'a//b', 'a:b', 'files/']) expect(() => placeOf(name)).toThrow('badName');
    expect(() => placeOf('lesson.mdx')).toThrow('noLanguage');
  });

  test('a new file never replaces another, and a translation starts as a copy', () => {
    for (const name of ['files/Shop.yml', 'files/shop.yml/x', 'files'])
      expect(() => withNewFile(example, name)).toThrow('exists');
    expect(withNewFile(example, 'ko.mdx').files.get('ko.mdx')).toBe(example.files.get('en.mdx'));
  });

  test('a folder name becomes one that a course accepts', () => {
    expect([' My Lesson (2)', 'lab', '수업'].map(lessonId)).toEqual(['my-lesson-2', 'lab-lesson', undefined]);
  });
});

/** A worker that answers when the test says so. */
class StubWorker implements JobWorker {
  onmessage: JobWorker['onmessage'] = null;
  onerror: JobWorker['onerror'] = null;
  readonly jobs: Job[] = [];
  readonly terminate = vi.fn();

  postMessage(job: Job): void {
    this.jobs.push(job);
  }

  answer(data: JobResult): void {
    this.onmessage!.call(this as never, { data } as MessageEvent);
  }
}

describe('with workers and storage', () => {
  let workers: StubWorker[];
  let stored: Map<string, string>;
  const startWorker = (): StubWorker => workers[workers.push(new StubWorker()) - 1]!;
  beforeEach(() => {
    [workers, stored] = [[], new Map<string, string>()];
    vi.useFakeTimers();
    vi.stubGlobal('localStorage', {
      getItem: (key: string) => stored.get(key) ?? null,
      setItem: (key: string, value: string) => stored.set(key, value),
    });
  });
  afterEach(() => {
    vi.useRealTimers();
    vi.unstubAllGlobals();
  });

  test('only the latest job is answered, even if an earlier one never ends', () => {
    const runner = new JobRunner(startWorker);
    const answered: string[] = [];
    const run = (id: string): void =>
      runner.run({ kind: 'read', draft: { ...example, id }, language: 'en' }, () => answered.push(id));
    for (const id of ['a', 'b', 'c']) run(id);
    workers[0]!.answer({ mistakes: [] });
    run('d');
    vi.runAllTimers();
    workers[1]!.answer({ mistakes: [] });
    expect(workers.map(({ jobs }) => jobs.map(({ draft }) => draft.id))).toEqual([['a', 'c'], ['d']]);
    expect(workers[0]!.terminate).toHaveBeenCalled();
    expect(answered).toEqual(['d']);
  });

  test('a draft is stored whole, and another tab follows it', async () => {
    const [session, otherTab] = [
      new Session(new StoredDraft(localValues(''), draftKey), example, 'en', startWorker),
      new Session(new StoredDraft(localValues(''), draftKey), example, 'en', startWorker),
    ];
    const draft = withFile(edited('en.mdx', 'sale', '할인'), 'map.png', Uint8Array.of(0, 137, 255));
    session.edit(draft);
    await vi.advanceTimersByTimeAsync(0);
    expect(new Session(new StoredDraft(localValues(''), draftKey), example, 'en', startWorker).draft.value).toEqual(
      draft,
    );
    otherTab.showStored(otherTab.stored.follow()!);
    expect(otherTab.draft.value).toEqual(draft);
    for (const damaged of ['null', '{}', serialize(draft).slice(0, -1)]) expect(deserialize(damaged)).toBeUndefined();
  });

  test('a storage that refuses the draft is noticed, and so is its recovery', async () => {
    const session = new Session(new StoredDraft(localValues(''), draftKey), example, 'en', startWorker);
    vi.spyOn(stored, 'set').mockImplementationOnce(() => {
      throw new DOMException('full', 'QuotaExceededError');
    });
    session.edit(edited('en.mdx', 'sale', 'party'));
    await vi.advanceTimersByTimeAsync(0);
    expect(session.stored.isStored.value).toBe(false);
    session.edit(edited('en.mdx', 'sale', 'show'));
    await vi.advanceTimersByTimeAsync(0);
    expect(session.stored.isStored.value).toBe(true);
  });

  test('an edit clears the proof, and a mistake keeps the last good lesson', async () => {
    const session = new Session(new StoredDraft(localValues(''), draftKey), example, 'en', startWorker);
    const good = await runJob({ kind: 'read', draft: example });
    session.read();
    workers[0]!.answer(good);
    session.prove();
    session.edit(withFile(example, 'lab.yaml', ''));
    expect(session.proof.value).toBeUndefined();
    vi.runAllTimers();
    workers[0]!.answer(await runJob(workers[0]!.jobs[1]!));
    expect(placesOf(session.reading.value!)).toEqual(['lab.yaml:1']);
    expect(session.lesson.value).toBe(good.lesson);
  });
});

describe('the preview, at the second step,', () => {
  /** The frame that gets an edited draft, and the step that it is told. */
  async function after(draft: Draft): Promise<[number | undefined, string | undefined]> {
    const frames = new PreviewFrames();
    const sent: ToPreview[] = [];
    const post = (message: ToPreview): void => void sent.push(message);
    const show = async (each: Draft): Promise<void> => {
      const { lesson } = await runJob({ kind: 'read', draft: each });
      frames.show({ ...lesson!, outputs: {}, locale: 'en', theme: 'light' });
    };
    await show(example);
    frames.receive(1, { preview: 'waiting' }, post);
    frames.receive(1, { preview: 'step', step: 'scale' }, post);
    await show(draft);
    frames.receive(2, { preview: 'waiting' }, post);
    expect(sent).toHaveLength(2);
    return [frames.latest.value, sent[1]!.step];
  }

  test.each([
    ['keeps its lab for new words', edited('en.mdx', 'Run three', 'Start three'), [1, 'scale']],
    ["keeps its lab for the step's own command", edited('en.mdx', 'service scale', 'service scale -d'), [1, 'scale']],
    ['gets a new lab for an earlier command', edited('en.mdx', 'deploy -c', 'deploy -d -c'), [2, 'scale']],
    ['gets a new lab for a file', edited('files/shop.yml', '8080', '8081'), [2, 'scale']],
    ['gets a new lab for a check', edited('lab.yaml', 'running: 3', 'running: 4'), [2, 'scale']],
    [
      'follows a renamed step',
      edited('lab.yaml', 'scale:', 'grow:', edited('en.mdx', '"scale"', '"grow"')),
      [2, 'grow'],
    ],
  ])('%s', async (_, draft, expected) => {
    expect(await after(draft)).toEqual(expected);
  });
});

// @module-tag slow
import { expect, test } from 'vitest';
import { course } from '../../../src/course/built-in.ts';
import { lessonFiles } from '../../../src/features/laptop-kit/build/downloads.ts';
import { withSubstitutes } from '../../../src/features/laptop-kit/model/images.ts';
import { kitLesson, type KitLesson } from '../../../src/features/laptop-kit/model/kit-lesson.ts';
import { linkCommand, resetCommand } from '../../../src/features/laptop-kit/model/kit.ts';
import type { Setup } from '../../../src/features/laptop-kit/model/setup-script.ts';
import type { View } from '../../../src/lab/index.ts';
import { perform, startOf, type Action, type Lesson, type Step, type Walkthrough } from '../../../src/lessons/index.ts';
import { asLesson } from '../../../src/lessons/model/challenge.ts';
import { hasDrills, withoutDrills } from '../../../src/lessons/model/drills.ts';
import type { LocalLab } from '../../../src/lessons/run/local-lab.ts';
import { localLabFor } from '../../../src/lessons/run/outputs.ts';
import { allHold, checkResults, runWork, second, solveStep } from '../course/lesson-lab.ts';

/* Runs the kit's scripts on emulated hosts that, like the kit's, start outside any swarm. */

const files = lessonFiles(course);

const onKit = (lesson: Lesson): KitLesson => kitLesson(lesson, course.documents.get(lesson.id)?.en) as KitLesson;

function freshKit(lesson: Lesson): LocalLab {
  const { hosts } = startOf(lesson.start);
  const kit = localLabFor({ ...lesson, start: { hosts, engine: 29 } }, 'kit');
  const own = [...files].filter(([path]) => path.startsWith(`lessons/${lesson.id}/`) || path.endsWith('/helpers.sh'));
  for (const { name } of hosts)
    for (const [path, content] of own) kit.lab.input({ type: 'file.write', host: name, path: `/${path}`, content });
  return kit;
}

/** Runs a script in a terminal, and switches hosts off and on when it asks for that, as a learner would. */
async function run(kit: LocalLab, { command }: Setup): Promise<{ output: string; exit: number }> {
  const [, host = '', line = ''] = /^docker compose exec (\S+) (.+)$/.exec(command)!;
  const terminal = 'laptop';
  let output = '';
  const unsubscribe = kit.lab.output.subscribe((message) => {
    if (message.type === 'terminal.output') output += message.data;
  });
  kit.lab.input({ type: 'terminal.open', terminal, host, cols: 200, rows: 50 });
  kit.lab.input({ type: 'terminal.input', terminal, data: `${line}; echo "exit=$?"\r` });
  const exit = (): string | undefined => /exit=(\d+)/.exec(output)?.[1];
  let answered = 0;
  for (let seconds = 0; exit() === undefined && seconds < 900; seconds++) {
    await runWork(kit.advance(second));
    for (const [, verb, target] of [...output.matchAll(/docker compose (kill|start) (\S+)\r/g)].slice(answered)) {
      kit.lab.input({ type: 'power', host: target!, on: verb === 'start' });
      answered++;
    }
  }
  kit.lab.input({ type: 'terminal.close', terminal });
  unsubscribe();
  return { output, exit: Number(exit()) };
}

async function prepare(kit: LocalLab, setup: Setup): Promise<void> {
  const { output, exit } = await run(kit, setup);
  expect(exit, output).toBe(0);
  expect(output).toContain('Ready.');
}

/** What a set-up decides about a swarm, without what is left to the scheduler or to timing. */
const stateOf = ({ swarm }: View): unknown => ({
  nodes: Object.values(swarm?.nodes ?? {})
    .map(({ hostname, state, availability, role }) => [hostname, state, availability, role].join(' '))
    .sort(),
  services: Object.values(swarm?.services ?? {})
    .map(({ name, mode, desired, spec }) => [name, mode, desired, spec.TaskTemplate?.ContainerSpec?.Image].join(' '))
    .sort(),
});

/** The kit has no cables. Its scripts and pages cut and mend a link with firewall rules. */
const withKitLinks =
  ({ view }: LocalLab) =>
  (action: Action): Action =>
    typeof action === 'object' && 'type' in action && action.type === 'link'
      ? { host: action.between[0], line: linkCommand(view.hosts[action.between[1]]!.address, action.cut) }
      : action;

/** Starts to track a step's checks, without its set-up. */
function* track(step: Step): Walkthrough<View> {
  return yield { type: 'begin', step };
}

for (const lesson of [...course.lessons, ...course.challenges.map(asLesson)])
  test(
    `${lesson.id} begins as in the emulator, and can be finished with the kit's scripts`,
    { tags: lesson.id },
    async () => {
      const { setup, steps } = onKit(lesson);
      const kit = freshKit(lesson);
      await prepare(kit, setup);
      const usual = localLabFor(lesson, 'kit');
      await runWork(usual.run(perform(lesson, withSubstitutes(lesson.setup ?? []), 'setup', usual.view)));
      expect(stateOf(kit.view)).toEqual(stateOf(usual.view));
      for (const action of lesson.setup ?? [])
        if (typeof action === 'object' && 'path' in action)
          expect(kit.lab.file(action.host, action.path)).toBe(action.content);

      // Some checks count the visitors' requests.
      const visit = (actions: Lesson['setup'] = []): void => {
        for (const action of actions)
          if (typeof action === 'object' && 'type' in action && action.type === 'visitors') kit.lab.input(action);
      };
      visit(lesson.setup);
      for (const [i, { limit, setup: own }] of steps.entries()) {
        // Its checks look for the lesson's own images, so it's solved with those.
        // Drills test the solution rather than the kit, and solutions.test.ts carries them out.
        const step = withoutDrills(lesson.steps[i]!);
        if (limit && limit.kind !== 'fault') continue;
        // A step whose set-up only waits has no script, because reading it takes a learner longer.
        await (own ? prepare(kit, own) : runWork(kit.advance(5 * second)));
        visit(step.setup);
        await runWork(kit.run(track(step)));
        if (!limit && !hasDrills(lesson.steps[i]))
          expect(kit.tracker.standing.met, `${step.id} at its beginning`).toBe(false);
        await solveStep(kit, lesson, step, step.solution.map(withKitLinks(kit)));
        if (!limit) expect(checkResults(kit, step), step.id).toEqual(allHold(step));
      }
    },
  );

const lessonNamed = (name: string): Lesson => course.lessons.find(({ id }) => id === name)!;

test('a script changes nothing on hosts that are already in a swarm, and says how to reset them', async () => {
  const lesson = lessonNamed('self-healing');
  const kit = freshKit(lesson);
  await runWork(kit.run(perform(lesson, [{ host: 'swarm-worker2', line: 'docker swarm init' }], 'init', kit.view)));
  const { output, exit } = await run(kit, onKit(lesson).setup);
  expect(exit).toBe(1);
  expect(output).toContain('swarm-worker2 is already in a swarm');
  expect(output).toContain(resetCommand);
  expect(output).not.toContain('Creating');
});

test("a step's script needs its lesson's, and only runs again when asked to", async () => {
  const lesson = lessonNamed('placement');
  const kit = freshKit(lesson);
  const { setup, steps } = onKit(lesson);
  const own = steps[0]!.setup!;
  expect(await run(kit, own)).toEqual({ exit: 1, output: expect.stringContaining(setup.command) as string });
  await prepare(kit, setup);
  await prepare(kit, own);
  expect(await run(kit, own)).toEqual({ exit: 0, output: expect.stringContaining('already been prepared') as string });
  const again = await run(kit, { ...own, command: `${own.command} --again` });
  expect(again.output).toMatch(/already exists[^]*builds on the steps before/);
});

test('a script names a missing host, and the command that starts it', async () => {
  const lesson = lessonNamed('service-modes');
  const kit = freshKit(lesson);
  kit.lab.input({ type: 'power', host: 'swarm-worker3', on: false });
  const { output, exit } = await run(kit, onKit(lesson).setup);
  expect(exit).toBe(1);
  expect(output).toContain("Docker isn't running on swarm-worker3");
  expect(output).toContain('docker compose up -d --wait swarm-manager swarm-worker1 swarm-worker2 swarm-worker3');
});

test("a step's script stops at a command that fails", async () => {
  const lesson = lessonNamed('rebalancing');
  const kit = freshKit(lesson);
  await prepare(kit, onKit(lesson).setup);
  await runWork(kit.run(perform(lesson, ['docker swarm leave --force'], 'leave', kit.view)));
  const { output, exit } = await run(kit, onKit(lesson).steps.find(({ setup }) => setup)!.setup!);
  expect(exit).toBe(1);
  expect(output).toContain('This command failed on swarm-manager');
  expect(output).not.toContain('Waiting');
});

import { describe, expect, it } from 'vitest';
import { finish } from '../../../../src/course/prove/prove.ts';
import { createLab } from '../../../../src/lab/index.ts';
import { second } from '../../../../src/lab/time.ts';
import { readExercise } from '../../../../src/lessons/formats/exercise/index.ts';
import { headerFor } from '../../../../src/lessons/model/starts.ts';
import { LocalLab } from '../../../../src/lessons/run/local-lab.ts';
import { begin } from '../../../../src/lessons/run/walkthrough.ts';

const setup = [
  'echo tea pot | tee note; docker run -d --name box nginx; docker exec box touch /tmp/teapot',
  'docker service create --name web --constraint node.role==manager -e KETTLE=teapot nginx:1.25',
];

/** Types lines into a terminal, one after another, and returns the first after which the check holds. */
async function firstToMeet(check: object, lines: readonly string[], emulator = '0.8.0'): Promise<string | undefined> {
  const steps = [{ id: 'look', title: 'Look', setup, checks: [check], solution: ['true'] }];
  const exercise = readExercise(JSON.stringify({ hosts: 2, steps }));
  if ('mistakes' in exercise) throw new Error(JSON.stringify(exercise.mistakes));
  const { lesson } = exercise;
  const local = new LocalLab(createLab({ ...headerFor(lesson, 'printed'), emulator }));
  await finish(local.run(begin(lesson, lesson.steps[0]!, local.view)));
  local.lab.input({ type: 'terminal.open', terminal: 'a', host: 'swarm-manager', cols: 200, rows: 24 });
  for (const line of lines) {
    local.lab.input({ type: 'terminal.input', terminal: 'a', data: `${line}\r` });
    await finish(local.advance(4 * second));
    if (local.tracker.standing.met) return line;
  }
  return undefined;
}

const isMetByLast = async (check: object, ...lines: string[]): Promise<void> =>
  expect(await firstToMeet(check, lines)).toBe(lines.at(-1));

describe('without options', () => {
  const check = { printed: 'tea pot' };

  it("ignores the set-up, the learner's own words, error messages and output that wasn't shown", async () => {
    const lines = [
      'true tea pot',
      'echo tea pot',
      'history',
      "ls 'tea pot'",
      "ls 'tea pot' || true",
      "ls 'tea pot' 2>&1 | head",
      `docker exec box sh -c 'ls "tea pot"; true'`,
      `ssh swarm-worker1 'ls "tea pot"; true'`,
      'cat note > /dev/null',
      'cat note',
    ];
    expect(await firstToMeet(check, lines)).toBe('cat note');
  });

  it("ignores dig's answer for an unknown name", async () => {
    expect(await firstToMeet({ printed: 'tasks.web' }, ['dig tasks.web', 'dig tasks.web | head -12'])).toBeUndefined();
  });

  it.each([
    ['docker run -it alpine sh', "printf 'tea\\t\\033[1m%s\\n' pot"],
    ["grep 'tea pot' note | head -1"],
    ['cat note; ls missing'],
    ['drink=$(cat note >/dev/stdout)', 'echo $drink'],
    ['tail -f note', '\x03'],
  ])('is met by %j', (...lines) => isMetByLast(check, ...lines));

  it('takes any successful line in a lab from before emulator 0.8.0', async () => {
    const lines = ["ls 'tea pot'", "ls 'tea pot' || true"];
    expect(await firstToMeet(check, lines, '0.7.0')).toBe(lines[1]);
  });
});

describe('by', () => {
  const check = { printed: 'teapot', by: 'docker service inspect web' };

  it('ignores other commands and other subjects, even on the same line', async () => {
    const lines = [
      'docker exec box ls /tmp; docker service inspect -f {{.ID}} web',
      'docker service create -d --name other -e A=teapot nginx; docker service inspect other',
      'docker service inspect web teapot; true',
      'docker service inspect -f {{.ID}} web; echo teapot',
    ];
    expect(await firstToMeet(check, lines)).toBeUndefined();
  });

  it.each([
    ['docker inspect web | grep KETTLE'],
    ['docker service inspect --pretty $(docker service ls -q)'],
    ['alias d=docker; name=web', 'd service inspect $name'],
    ['docker service inspect web > spec.json', 'cat spec.json'],
  ])('is met by %j', (...lines) => isMetByLast(check, ...lines));

  it('can ask for an echo or an error', async () => {
    await isMetByLast({ printed: 'tea pot', by: 'echo' }, 'cat note', 'echo tea pot');
    await isMetByLast({ printed: 'cup', by: 'ls', 'may-fail': true }, 'cat cup', 'ls cup');
  });
});

it('knows the container and the host', async () => {
  const others = ['touch teapot; ls', 'docker exec box ls /tmp'];
  const web = '$(docker ps -qf name=web)';
  await isMetByLast({ printed: 'usr', in: 'web' }, 'ls /', 'docker exec box ls /', `docker exec -it ${web} sh`, 'ls /');
  await isMetByLast({ printed: 'teapot', by: 'ls', in: 'box' }, ...others);
  await isMetByLast({ printed: 'usr', host: 'swarm-worker1' }, 'ls /', 'ssh swarm-worker1 ls /');
});

it('with once, ignores what was printed before the condition held', async () => {
  const check = { printed: 'web', by: 'docker service ls', once: { service: 'web', replicas: 2 } };
  await isMetByLast(check, 'docker service ls', 'docker service scale -d web=2', 'docker service ls -f name=web');
  await isMetByLast(check, 'docker service scale -d web=2; docker service ls');
});

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { diagramNames } from '../../../../../src/lab/details/names.ts';
import type { Input } from '../../../../../src/lab/index.ts';
import type { Picture } from '../../../../../src/ui/lab/map/model/picture.ts';
import { grouped, reseat } from '../../../../../src/ui/lab/map/model/seats.ts';
import { DrawnLab, wordsIn, wordsOf, workloadsIn } from './drawn-lab.ts';

/* What all diagrams have in common: they draw what Docker lists, and things stay where they are. */

const hosts = ['swarm-manager', 'swarm-worker1', 'swarm-worker2'] as const;
const [manager, ...workers] = hosts;

type Action = Input | readonly [line: string, host?: string];

const action = fc
  .record({
    name: fc.constantFrom('web', 'db'),
    host: fc.constantFrom(...hosts),
    worker: fc.constantFrom(...workers),
    n: fc.nat(5),
    on: fc.boolean(),
  })
  .chain(({ name, host, worker, n, on }) =>
    fc.constantFrom<Action>(
      [`docker service create -d --name ${name} --mode global --network back --mount source=v${n},target=/v nginx`],
      [`docker service scale -d ${name}=${n}`],
      [`docker service update -d --force --update-order start-first ${name}`],
      [`docker service update -d --network-add back --health-cmd ${on} ${name}`],
      [`docker service rm ${name}`],
      [`docker service create -d --name job${n} --mode replicated-job alpine true`],
      [`docker node update --availability ${on ? 'active' : 'drain'} ${worker}`],
      [`docker run -d --network back -v own${n}:/own alpine sleep 1d`, host],
      [`docker network create local${n}; docker run -d --network local${n} redis`, host],
      [`docker ${on ? 'kill' : 'pause'} $(docker ps -q | head -1)`, host],
      ['docker volume prune -af', host],
      ['docker swarm leave', worker],
      [`curl -m 1 ${worker}`],
      { type: 'power', host: worker, on },
      { type: 'link', between: [manager, worker], cut: !on },
    ),
  );

const livingIn = (picture: Picture, host: string): string[] =>
  workloadsIn(picture, host)
    .flatMap(({ look, container }) => (look === 'new' || look === 'old' ? container!.id : []))
    .sort();

/** In the form of `listedOn`. */
async function drawnOn(lab: DrawnLab, host: string) {
  const pictures = [];
  for (const name of diagramNames) {
    const picture = await lab.picture(name, name === 'containers' ? { subject: host } : {});
    if (!picture.columns && !picture.chart)
      pictures.push(picture, ...(picture.event ? [await lab.picture(name, { step: 1 })] : []));
  }
  const { tiers, hosts: inside } = await lab.picture('networks', { focus: ['ingress', 'docker_gwbridge', 'bridge'] });
  const volumes = wordsIn(await lab.picture('data'), host).flatMap((text) => {
    const unnamed = text === 'Anonymous volume' ? 1 : Number(/^(\d+) anonymous/.exec(text)?.[1] ?? 0);
    return /^Volume (.*)/.exec(text)?.[1] ?? Array<string>(unnamed).fill('unnamed');
  });
  return {
    containers: [...new Set(pictures.map((each) => livingIn(each, host).join()))],
    networks: tiers!.flatMap(({ id, band }) => (band && !inside![host]!.lacks!.includes(id!) ? id! : [])).sort(),
    volumes: volumes.sort(),
  };
}

async function listedOn(lab: DrawnLab, host: string) {
  const list = async (line: string): Promise<string[]> =>
    (await lab.run(line, host)).split('\n').filter(Boolean).sort();
  // Managers also list the overlays that no host has set up, which are drawn empty.
  const setUp = Object.values(lab.lab.view().hosts).flatMap(({ networks }) => networks.map(({ name }) => name));
  return {
    containers: [(await list('docker ps -q --no-trunc')).join()],
    networks: (await list('docker network ls --format {{.Name}}')).filter(
      (name) => !/^(host|none)$/.test(name) && setUp.includes(name),
    ),
    volumes: (await list('docker volume ls -q')).map((name) => name.replace(/^\w{64}$/, 'unnamed')).sort(),
  };
}

test('in random labs, the diagrams agree with docker ps, network ls and volume ls', { tags: ['slow'] }, async () => {
  let compared = 0;
  const history = fc.array(fc.tuple(action, fc.constantFrom(0, 3, 25)), { minLength: 6, maxLength: 6 });
  const agrees = fc.asyncProperty(history, async (actions) => {
    const lab = DrawnLab.of(3);
    await lab.run(`docker network create -d overlay front; docker network create -d overlay --attachable back
      echo x | docker secret create key -
      docker service create -d --name web --network front -p 80:80 --replicas 4 nginx
      docker service create -q --name db --secret key --mount source=rows,target=/rows redis`);
    for (const [each, seconds] of actions) {
      if ('type' in each) lab.lab.input(each);
      else await lab.run(...each);
      await lab.wait(seconds);
      for (const host of hosts) {
        const drawn = await drawnOn(lab, host);
        const { powered, engine } = lab.lab.view().hosts[host]!;
        if (!powered) expect(drawn).toMatchObject({ containers: [''], networks: [] });
        if (engine !== 'running') continue;
        const listed = await listedOn(lab, host);
        // The commands take time, in which the host may change.
        if (JSON.stringify(await drawnOn(lab, host)) !== JSON.stringify(drawn)) continue;
        expect(drawn, host).toEqual(listed);
        compared++;
      }
    }
  });
  await fc.assert(agrees, { numRuns: 15 });
  expect(compared).toBeGreaterThan(150);
});

test('behind a cut cable, containers stay filled and numbered, unless that is to be predicted', async () => {
  const lab = DrawnLab.of(2);
  await lab.run('docker service create -q --name web --constraint node.role==worker nginx');
  await lab.wait(30, { type: 'link', between: [manager, workers[0]], cut: true });
  const drawn = async (withheld: boolean) => workloadsIn(await lab.picture('replicas', { withheld }), workers[0]);
  expect(await drawn(false)).toMatchObject([{ look: 'new', label: '1', state: 'still running' }]);
  expect(await drawn(true)).toMatchObject([{ look: 'unknown', word: 'no report', state: undefined }]);
});

test('the manager’s count is held back with the details', async () => {
  const lab = DrawnLab.of(2);
  await lab.run('docker service create -q --name web --replicas 2 nginx; docker service create -d nginx');
  await lab.wait(30, { type: 'power', host: workers[0], on: false });
  const drawn = (withheld = false) => lab.picture('replicas', { focus: ['web'], withheld });
  expect(wordsOf((await drawn()).above).join()).toMatch(/3\/2.*counts 3/);
  expect(wordsOf((await drawn(true)).above).join()).not.toContain('3');
});

test('the focus decides what a diagram is about, and the rest is only dimmed', async () => {
  const lab = DrawnLab.of(1);
  for (const name of ['old', 'new'])
    await lab.run(`docker service create -q --name ${name} --mount source=of-${name},target=/data nginx`);
  for (const diagram of ['replicas', 'placement', 'data'] as const) {
    const dimmed = async (focus: string[], subject?: string) =>
      workloadsIn(await lab.picture(diagram, { focus, subject }), manager).map(({ isDimmed }) => isDimmed);
    expect(await dimmed([])).toEqual([true, false]);
    expect(await dimmed(['old'])).toEqual([false, true]);
    expect(await dimmed(['of-old'])).toEqual([false, true]);
    expect(await dimmed(['old'], 'new')).toEqual([true, false]);
    expect((await lab.picture(diagram, { focus: ['next'] })).sentence).toContain('`next` will appear here');
  }
});

test('many replicas on one host are counted', async () => {
  const lab = DrawnLab.of(1);
  await lab.run('docker service create -q --name web --replicas 13 nginx; docker run -d --name own nginx');
  expect(grouped(workloadsIn(await lab.picture('replicas'), manager))).toMatchObject([
    { name: 'web', count: 13 },
    { name: 'own', count: 1 },
  ]);
});

test('whoever comes and goes, the others keep their seats', () => {
  const crowds = fc.array(fc.shuffledSubarray(['a', 'b', 'c', 'd', 'e']));
  fc.assert(
    fc.property(crowds, (each) => {
      let seats: (string | undefined)[] = [];
      for (const ids of each) {
        const next = reseat(seats, ids);
        expect(next.filter((id) => id !== undefined).sort()).toEqual(ids.toSorted());
        for (const id of ids) if (seats.includes(id)) expect(next.indexOf(id)).toBe(seats.indexOf(id));
        seats = next;
      }
    }),
  );
});

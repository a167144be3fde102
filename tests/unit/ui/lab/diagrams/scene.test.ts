import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { diagramNames } from '../../../../../src/lab/details/names.ts';
import type { Input } from '../../../../../src/lab/index.ts';
import type { Picture } from '../../../../../src/ui/lab/map/model/picture.ts';
import { grouped, reseat } from '../../../../../src/ui/lab/map/model/seats.ts';
import { allShapes, allWords, DrawnLab, shapesIn, symbolsOf, wordsOf, workloadsIn } from './drawn-lab.ts';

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

/** The containers on a host for which a spec has a filled place. */
function placedOn({ lab }: DrawnLab, picture: Picture, host: string): string[] {
  const { tasks = {}, nodes = {} } = lab.view().swarm ?? {};
  return allShapes(picture).flatMap((shape) => {
    const isFilled = shape.is === 'hex' && (shape.symbol.look === 'new' || shape.symbol.look === 'old');
    const task = isFilled && shape.thing?.kind === 'task' ? tasks[shape.thing.key] : undefined;
    return task && nodes[task.nodeId]?.hostname === host ? (task.containerId ?? 'none') : [];
  });
}

/** In the form of `listedOn`. A filled place counts as a container, so one that is wrong is one too many. */
async function drawnOn(lab: DrawnLab, host: string) {
  const pictures = [];
  const placed: string[] = [];
  for (const name of diagramNames) {
    const picture = await lab.picture(name, name === 'containers' ? { subject: host } : {});
    placed.push(...placedOn(lab, picture, host));
    if (!picture.columns && !picture.chart)
      pictures.push(picture, ...(picture.event ? [await lab.picture(name, { step: 1 })] : []));
  }
  const { tiers, hosts: inside } = await lab.picture('networks', { focus: ['ingress', 'docker_gwbridge', 'bridge'] });
  const volumes = shapesIn(await lab.picture('data'), host).flatMap(({ label = '' }) => {
    const unnamed = label.startsWith('Anonymous volume') ? 1 : Number(/^(\d+) anonymous/.exec(label)?.[1] ?? 0);
    return /^Volume `(.*?)`/.exec(label)?.[1] ?? Array<string>(unnamed).fill('unnamed');
  });
  return {
    containers: [...new Set(pictures.map((each) => [...new Set([...livingIn(each, host), ...placed])].sort().join()))],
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
  const agrees = fc.property(history, async (actions) => {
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
  await lab.wait(3, { type: 'power', host: workers[0], on: false });
  const drawn = async (withheld: boolean, focus = ['web']) =>
    (await lab.picture('replicas', { focus, withheld })).above;
  expect(wordsOf(await drawn(false))).toContain('The manager counts 2, but 1 really runs');
  expect(wordsOf(await drawn(true)).join()).not.toContain('really');
  expect(JSON.stringify(await drawn(true))).not.toContain('warn');
  await lab.wait(27);
  expect(await lab.run('docker service ls -f name=web --format {{.Replicas}}')).toBe('3/2\n');
  for (const focus of ['web', 'next']) expect(wordsOf(await drawn(true, [focus])).join()).not.toContain('3');
});

test('a spec’s place empties when its host loses power, but its fate behind a cut cable is held back', async () => {
  const looks = async (fault: Input) => {
    const lab = DrawnLab.of(2);
    await lab.run('docker service create -q --name web --constraint node.role==worker nginx');
    await lab.wait(3, fault);
    return Promise.all(
      [false, true].map(async (withheld) => symbolsOf((await lab.picture('replicas', { withheld })).above)[0]!.look),
    );
  };
  expect(await looks({ type: 'power', host: workers[0], on: false })).toEqual(['pending', 'pending']);
  expect(await looks({ type: 'link', between: [manager, workers[0]], cut: true })).toEqual(['new', 'unknown']);
});

test('without its details, no diagram has a shelf, a badge, a setting or an earlier failure', async () => {
  const lab = DrawnLab.of(3);
  await lab.run(`echo x | docker secret create password -; docker node update --label-add disk=ssd ${manager}
    docker network create -d overlay back
    docker service create -q --name db --network back --secret password --mount source=orders,target=/data \\
      --constraint node.labels.disk==ssd --reserve-memory 1G --restart-delay 9s --health-cmd true nginx
    docker exec $(docker ps -q) curl -s typo`);
  await lab.run('docker exec $(docker ps -q) curl -s db');
  await lab.wait(3, { type: 'power', host: workers[0], on: false });
  const tells = async (withheld: boolean) => {
    const found = new Set<string>();
    for (const name of diagramNames) {
      const picture = await lab.picture(name, { withheld, since: 0 });
      if (picture.earlier) found.add('earlier');
      if (hosts.some((host) => picture.hosts?.[host]?.shelf?.length)) found.add('shelf');
      if (hosts.some((host) => workloadsIn(picture, host).some(({ badges }) => badges?.length))) found.add('badge');
      for (const { is } of allShapes(picture)) if (/^(cells|gauge|meter|store)$/.test(is)) found.add(is);
      for (const [word] of allWords(picture)
        .join()
        .matchAll(/password|orders|ssd|reserve|delay|health|heartbeat/g))
        found.add(word);
    }
    return [...found].sort().join(' ');
  };
  expect(await tells(false)).toBe(
    'badge cells delay earlier gauge health heartbeat meter orders password reserve shelf ssd store',
  );
  expect(await tells(true)).toBe('');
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

test('whoever comes and goes, the others keep their seats', async () => {
  const crowds = fc.array(fc.shuffledSubarray(['a', 'b', 'c', 'd', 'e']));
  await fc.assert(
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

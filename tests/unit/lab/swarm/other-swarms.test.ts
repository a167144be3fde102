import { expect, it } from 'vitest';
import { apply, createLab, headerOf, runCommand, topologyOf, type View } from '../../../../src/lab/index.ts';

it('the view has every swarm that hosts have formed', async () => {
  const header = headerOf(topologyOf({ nodes: 2, managers: 1, swarm: false }), 'swarms');
  const lab = createLab(header);
  let followed: View = lab.view();
  lab.output.subscribe((message) => {
    if (message.type === 'patch') followed = apply(followed, message.patches);
  });
  const [first, second] = header.topology.hosts.map(({ name }) => name) as [string, string];
  const namesOf = (view: View): string[][] =>
    [view.swarm, ...(view.otherSwarms ?? [])].map((swarm) =>
      Object.values(swarm?.nodes ?? {}).map((node) => node.hostname),
    );
  await runCommand(lab, first, 'docker swarm init');
  expect('otherSwarms' in lab.view()).toBe(false);
  await runCommand(lab, second, 'docker swarm init && docker service create -d --name lost nginx');
  expect(namesOf(lab.view())).toEqual([[first], [second]]);
  expect(Object.values(lab.view().otherSwarms![0]!.services).map(({ name }) => name)).toEqual(['lost']);
  expect(namesOf(followed)).toEqual([[first], [second]]);
  await runCommand(lab, second, 'docker swarm leave --force');
  expect(namesOf(lab.view())).toEqual([[first]]);
});

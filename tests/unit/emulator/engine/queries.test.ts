import { describe, expect, it } from 'vitest';
import { Bench } from './bench.ts';

/*
 * The errors of moby 28 for invalid numbers in a query: api/server/router/{container,swarm} and httputils.Uint32Value.
 */
describe('numbers in a query', async () => {
  const bench = await Bench.open();
  bench.formSwarm();
  bench.start('box', 'tool');
  bench.service('web', 1, { Image: 'web:1.0' });
  bench.ask('POST', '/secrets/create', { Name: 'key', Data: 'eA==' });

  it.each([
    ['POST', '/containers/box/restart?t=1h', 500, 'strconv.Atoi: parsing "1h": invalid syntax'],
    ['POST', '/containers/box/stop?t=9223372036854775808', 500, /^strconv.Atoi: .*: value out of range$/],
    ['GET', '/containers/json?limit=all', 500, 'strconv.Atoi: parsing "all": invalid syntax'],
    ['POST', '/containers/box/resize?w=80', 400, 'invalid resize height "": invalid syntax'],
    ['POST', '/containers/box/resize?h=24&w=-1', 400, 'invalid resize width "-1": value out of range'],
    ['POST', '/services/web/update?version=', 400, /^invalid service version '': strconv.ParseUint: parsing ""/],
    ['POST', '/swarm/update?version=-1', 400, /^invalid swarm version '-1': strconv.ParseUint: parsing "-1"/],
    ['POST', '/secrets/key/update?version=x', 400, 'invalid secret version'],
    ['POST', '/secrets/key/delete', 404, 'page not found'],
    ['DELETE', '/info', 404, 'page not found'],
    ['GET', '/services/%zz', 400, '400 Bad Request'],
  ])('%s %s: %i', (method, target, status, message) => {
    const { status: answered, body } = bench.ask(method, target, {});
    expect([answered, body.message]).toEqual([
      status,
      typeof message === 'string' ? message : expect.stringMatching(message),
    ]);
  });

  it('can be negative: a container then has unlimited time to stop', () => {
    const begun = bench.begin('POST', '/containers/box/stop?t=-1');
    bench.pass(60_000_000);
    expect(begun.reply).toBeUndefined();
    expect(bench.state('box').Status).toBe('running');
  });

  it('emits an event for a resized terminal, not for a container that does not run', () => {
    bench.start('other', 'tool');
    expect(bench.ask('POST', '/containers/other/resize?h=10&w=20').status).toBe(200);
    bench.ask('POST', '/containers/other/kill');
    expect(bench.ask('POST', '/containers/other/resize?h=10&w=20').status).toBe(409);
    const since = bench.clock.now / 1e6 - 60;
    const target = `/events?since=${String(since)}&until=${String(bench.clock.now / 1e6)}`;
    const events = bench.all<{ Action: string; Actor: { Attributes: unknown } }>(bench.ask('GET', target).stream);
    expect(events.filter(({ Action }) => Action === 'resize').map(({ Actor }) => Actor.Attributes)).toMatchObject([
      { height: '10', width: '20', name: 'other' },
    ]);
  });
});

describe('a service with an incomplete spec', () => {
  it.each([
    [
      { Propagation: 'rslave', NonRecursive: true },
      { Propagation: 'rslave', NonRecursive: true },
    ],
    [{ NonRecursive: true }, { Propagation: 'rprivate', NonRecursive: true }],
    [{ CreateMountpoint: true }, undefined],
  ])('keeps of the bind options %j what the swarm knows', async (BindOptions, kept) => {
    const bench = await Bench.open();
    bench.formSwarm();
    bench.service('web', 0, { Image: 'web', Mounts: [{ Type: 'bind', Source: '/a', Target: '/b', BindOptions }] });
    expect(bench.ask('GET', '/services/web').body.Spec.TaskTemplate.ContainerSpec.Mounts[0].BindOptions).toEqual(kept);
  });

  it('ignores an empty placement preference', async () => {
    const bench = await Bench.open();
    bench.formSwarm();
    const id = bench.service('web', 1, { Image: 'web:1.0' });
    const { Spec, Version } = structuredClone(bench.ask('GET', `/services/${id}`).body);
    Spec.TaskTemplate.Placement = { Preferences: [{}] };
    expect(bench.ask('POST', `/services/${id}/update?version=${Version.Index}`, Spec).status).toBe(200);
    bench.service('next', 1, { Image: 'web:1.0' });
    const states = (bench.ask('GET', '/tasks').body as { DesiredState: string; Status: { State: string } }[])
      .filter(({ DesiredState }) => DesiredState === 'running')
      .map(({ Status }) => Status.State);
    expect(states).toEqual(['running', 'running']);
  });

  it('is refused for a network without a name', async () => {
    const bench = await Bench.open();
    bench.formSwarm();
    bench.ask('POST', '/networks/create', { Name: 'net', Driver: 'overlay' });
    const TaskTemplate = { ContainerSpec: { Image: 'web:1.0' }, Networks: [{ Aliases: ['a'] }] };
    const { status, body } = bench.ask('POST', '/services/create', { Name: 'web', TaskTemplate });
    // Every ID begins with the empty ID (moby daemon/cluster getNetwork).
    expect([status, body.message]).toEqual([400, expect.stringMatching(/^network {2}is ambiguous/)]);
  });
});

// @module-tag slow
import { beforeAll, describe, expect, it } from 'vitest';
import { advanceTo, createLab, runCommand } from '../../../../../src/lab/index.ts';
import { rehearse, type Finding, type Rehearsal } from '../../../../../src/features/rehearsal/model/index.ts';
import { notesOf } from '../../../../../src/features/rehearsal/model/report/notes.ts';
import { findingIn, scriptOf, stackOf } from '../stacks.ts';

const text = `services:
  slow:
    image: nginx:1.27
    healthcheck: { test: "true", interval: 80s }
  once:
    image: acme.io/migrate:1
    deploy:
      restart_policy:
        condition: none
  front:
    image: nginx:1.27
    deploy: { placement: { constraints: [node.labels.tier == front] } }
  store:
    image: redis:7
    volumes: ["store:/data"]
    deploy: { placement: { constraints: [node.labels.tier == back] } }
  cache:
    image: redis:7.2
    volumes: ["queue:/data"]
volumes: { store: {}, queue: {} }
`;

describe('the loss of a node', () => {
  let rehearsal: Rehearsal;
  beforeAll(async () => {
    rehearsal = await rehearse({ name: 'shop', stack: stackOf(text), skipFixes: true });
  });

  const about = (name: string): Rehearsal => ({
    ...rehearsal,
    findings: rehearsal.findings.filter(({ service }) => service === name),
  });

  /** The tasks of a finding's service, in the lab at its moment. */
  async function tasksAt(finding: Finding): Promise<string> {
    const script = scriptOf(rehearsal, finding);
    if (!script || !finding.moment) throw new Error('no script');
    const lab = createLab(script.header);
    lab.replay(script.lines);
    await advanceTo(lab, finding.moment.at);
    const host = Object.values(lab.view().hosts).find(({ powered }) => powered)?.name ?? '';
    const format = "'{{.DesiredState}} {{.CurrentState}} {{.Error}}'";
    return (await runCommand(lab, host, `docker service ps shop_${finding.service ?? ''} --format ${format}`)).stdout;
  }

  it('is watched until a slow task has started', () => {
    const courses = rehearsal.losses
      .flatMap(({ of, services }) => (of === 'node' ? services : []))
      .filter(({ service, without }) => service === 'slow' && without > 0);
    expect(courses).toMatchObject([{ isDown: false }]);
    expect(courses[0]?.without).toBeGreaterThan(95);
  });

  it('promises no new task for a service that is never restarted, and advises no second one', () => {
    expect(about('once').findings).toMatchObject([{ kind: 'not-restarted', weight: 'note', place: { line: 9 } }]);
  });

  it('gives a second node the label that the constraint asks for', () => {
    expect(findingIn(about('front'), 'no-spare-place').suggestion).toEqual({
      commands: [expect.stringMatching(/^docker node update --label-add tier=front NODE +# /)],
    });
  });

  it('says that its constraints keep a service with its data', () => {
    expect(findingIn(about('store'), 'pinned-data').what.en).toContain('constraints');
  });

  it('says which services a node takes down with it, in the notes that every report shows', () => {
    expect(notesOf(rehearsal).map(({ en }) => en)).toContain(
      'If its node fails, a pinned service is down until that node is back: front, store.',
    );
  });

  it('has moments at which the swarm has reacted', async () => {
    expect(await tasksAt(findingIn(about('store'), 'pinned-data'))).toMatch(/^Running Pending/);
    expect(await tasksAt(findingIn(about('cache'), 'left-data'))).toMatch(/^Running Running.*\nShutdown/);
    expect(await tasksAt(findingIn(rehearsal, 'needs-registry'))).toContain('failed to resolve reference');
  });
});

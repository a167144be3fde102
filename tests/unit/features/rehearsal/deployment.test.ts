// @module-tag slow
import { describe, expect, it } from 'vitest';
import { rehearse } from '../../../../src/features/rehearsal/model/index.ts';
import { deployed, findingIn, noRetries, quick, stackOf } from './stacks.ts';

describe('the first deployment', () => {
  it("doesn't blame the program of a service that is scaled to 0", async () => {
    const rehearsal = await deployed(
      'services:\n  web:\n    image: nginx:1.27\n    ports: ["80:80"]\n    deploy: { replicas: 0 }\n',
    );
    expect(findingIn(rehearsal, 'silent-port').what.en).toMatch(/^web is scaled to 0 replicas/);
  });

  it('notices a global service whose tasks all fail, which `docker service ls` shows as 0/0', async () => {
    const stack = stackOf(`services:
  agent:
    image: alpine:3.19
    command: /no/such/program
    deploy: { mode: global, ${noRetries} }
`);
    const { notUp } = await rehearse({ name: 'shop', stack, ...quick, showValues: true });
    expect(notUp).toMatchObject([{ service: 'agent', why: expect.stringContaining('/no/such/program') }]);
  });

  it('does not wait for a task that has done its work', async () => {
    const { upAfter } = await deployed(`services:
  migrate:
    image: alpine:3.19
    command: "true"
    deploy: { restart_policy: { condition: none } }
`);
    expect(upAfter).toBeLessThan(10);
  });

  it('has no hosts for constraints in comments', async () => {
    const stack = stackOf(`services:
  web:
    image: nginx:1.27 # node.hostname == edge
    # deploy: { placement: { constraints: [node.role == worker] } }
`);
    const { scripts } = await rehearse({ name: 'shop', stack, onlyChanges: true });
    const names = scripts['release']?.header.topology.hosts.map(({ name }) => name);
    expect(names).toEqual(['swarm-manager', 'swarm-manager2', 'swarm-manager3']);
  });

  it('names the line of a silent port in both syntaxes', async () => {
    const { findings } = await deployed(`services:
  web:
    image: nginx:1.27
    ports:
      - 8100:80
      - 81:81
      - target: 82
        published: 82
`);
    expect(findings.map(({ kind, place }) => `${kind}:${place?.line ?? ''}`)).toEqual([
      'silent-port:6',
      'silent-port:7',
    ]);
  });

  it('does not call a mounted file unknown that is beside the stack file', async () => {
    const text = `services:
  web:
    image: nginx:1.27
    ports: ["443:443"]
    volumes:
      - /var/run/docker.sock:/var/run/docker.sock
      - ./site.conf:/etc/nginx/conf.d/default.conf
`;
    const rehearsal = await deployed(text, { 'site.conf': 'server { listen 80; }\n' });
    expect(findingIn(rehearsal, 'silent-port').what.en).toMatch(/^web runs, but port 443 .* in the container\.$/);
    expect(findingIn(await deployed(text), 'silent-port').what.en).toContain('real contents of ./site.conf');
    expect(findingIn(rehearsal, 'mounted-file')).toMatchObject({
      place: { line: 7 },
      what: { en: expect.stringContaining('in place of this line') },
    });
  });
});

describe('a deployment over an earlier one', () => {
  const old = `services:
  web:
    image: nginx:1.25
    networks: [proxy]
    deploy: { replicas: 3, update_config: { delay: 10s } }
  api: { image: "nginx:1.27", ports: ["81:80"] }
  status: { image: "nginx:1.27", ports: ["80:80"] }
networks: { proxy: { external: true } }
`;
  const after = (text: string) => rehearse({ name: 'shop', before: stackOf(old), stack: stackOf(text), ...quick });

  it('takes for granted what both need, and removes no order of updates that the earlier file never had', async () => {
    const { assumptions, changes } = await after(old.replace(', update_config: { delay: 10s }', ''));
    expect(assumptions.filter(({ en }) => en === 'The swarm has the network proxy.')).toHaveLength(1);
    expect(changes[0]?.fields.map(({ field }) => field)).toEqual(['deploy.update_config.delay']);
  });

  it('follows the updates that began before a refusal, and frees a port with --prune', async () => {
    const rehearsal = await after(
      old
        .replace('1.25', '1.27')
        .replace('81:80', '80:80')
        .replace(/ {2}status.*\n/, ''),
    );
    expect(rehearsal.changes[0]).toMatchObject({ service: 'web', replaced: 3, ran: 3 });
    const { suggestion } = findingIn(rehearsal, 'port-taken');
    expect(suggestion).toEqual({
      commands: ['docker stack deploy --prune -c shop.yml shop'],
    });
    expect(rehearsal.assumptions.map(({ en }) => en).join()).toContain('in no fixed order');
  });

  it('suggests a port that no other service of the file has', async () => {
    const rehearsal = await after(old.replace('networks: [proxy]', 'ports: ["80:80"]'));
    expect(findingIn(rehearsal, 'port-taken')).toMatchObject({
      place: { line: 4 },
      suggestion: { lines: expect.stringContaining('82:80') },
    });
  });
});

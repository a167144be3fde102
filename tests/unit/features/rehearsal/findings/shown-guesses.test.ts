// @module-tag slow
import { describe, expect, it } from 'vitest';
import { rehearse, type Rehearsal, type RehearsalInput } from '../../../../../src/features/rehearsal/model/index.ts';
import { jsonOf } from '../../../../../src/features/rehearsal/model/report/json.ts';
import { markdownOf } from '../../../../../src/features/rehearsal/model/report/markdown.ts';
import { textOf } from '../../../../../src/features/rehearsal/model/report/text.ts';
import { oneHost, stackOf, twoHosts } from '../stacks.ts';

const deploy = (text: string, more: Partial<RehearsalInput> = {}): Promise<Rehearsal> =>
  rehearse({ name: 'shop', stack: stackOf(text), onlyChanges: true, skipFixes: true, ...more });

const service = (settings: string, rest = ''): string => `services:\n  web: { ${settings} }\n${rest}`;
const external = 'secrets: { token: { external: true } }';

describe("a rehearsal's guesses", () => {
  it('stand beside the verdict in every report', async () => {
    const settings = [
      'image: myapp:latest',
      'volumes: ["/srv/uploads:/uploads:ro"]',
      'secrets: [token]',
      'deploy: { placement: { constraints: [node.labels.disk==ssd] } }',
    ];
    const rehearsal = await deploy(service(settings.join(', '), external));
    const verdict = 'Check before you deploy: the image of web exists only where it was built.';
    const guesses = `The rehearsal guessed
  - The swarm has 3 nodes (3 managers).
  - The rest of this report assumes that you push the image myapp:latest to a registry.
  - Every node has the path /srv/uploads.
  - The swarm already has token.
  - Some node meets the constraint node.labels.disk==ssd.
`;
    for (const all of [false, true]) expect(textOf(rehearsal, { all })).toContain(`${verdict}\n\n${guesses}`);
    expect(textOf(rehearsal, { afterChanges: true })).toContain(`${guesses}\n${verdict}\n`);
    expect(markdownOf(rehearsal, { language: 'ko' })).toMatch(/^## .*\n\n### 리허설에서 추측한 것\n\n(?:- .*\n){5}\n/);
    expect(JSON.parse(jsonOf(rehearsal))).toMatchObject({ verdict: { outcome: 'warns' }, guesses: { length: 5 } });
  });

  it("include that one's own image has the program of its health check", async () => {
    const check = 'healthcheck: { test: "curl -f localhost || wget localhost" }';
    const { guesses } = await deploy(service(`image: "registry.corp.net/app:1", ${check}`), oneHost);
    expect(guesses?.at(-1)?.en).toContain('curl/wget (web)');
  });

  it.each([
    [service('image: "registry.corp.net/app:1"'), 'registry.corp.net/app:1'],
    [service('image: "nginx:1.27", secrets: [token]', external), 'token'],
    [service('image: "nginx:1.27", volumes: ["/srv/site:/site:ro"]'), '/srv/site'],
    [service('image: "nginx:1.27", environment: { MODE: "${MODE}" }'), 'MODE'],
  ])('keep it from saying OK: %j', async (text, name) => {
    const { verdict, guesses } = await deploy(text, oneHost);
    expect(verdict.text.en).toContain("provided that the rehearsal's guesses are right");
    expect(guesses).toEqual([{ en: expect.stringContaining(name), ko: expect.stringContaining(name) }]);
  });

  it("don't include what the running version already relies on", async () => {
    const text = service('image: "registry.corp.net/app:1", secrets: [token]', external);
    const { verdict, guesses } = await deploy(text, { before: stackOf(text), ...oneHost });
    expect([verdict.text.en, guesses]).toEqual(['OK to deploy.', []]);
  });
});

describe('an image without a registry', () => {
  const severityIn = async (settings: string, more: Partial<RehearsalInput> = {}) =>
    (await deploy(service(settings), { ...twoHosts, ...more })).findings.find(({ kind }) => kind === 'local-image')
      ?.severity;

  it.each(['image: "myapp:2", build: .', 'image: docker.io/library/myapp'])('gets a warning: %s', async (settings) => {
    expect(await severityIn(settings)).toBe('warning');
  });

  it('gets one again for each new tag, and is otherwise a known risk', async () => {
    const before = stackOf(service('image: "myapp:1"'));
    expect(await severityIn('image: "myapp:2"', { before })).toBe('warning');
    expect(await severityIn('image: "myapp:1", deploy: { replicas: 2 }', { before })).toBe('risk');
  });

  it('is assumed to be pushed, while one with a registry is assumed to be within reach', async () => {
    const text = `services:
  api: { image: "portal:dev", build: ./api }
  jobs: { image: "portal:dev" }
  web: { image: localhost:5000/web }
`;
    expect((await deploy(text, twoHosts)).guesses?.map(({ en }) => en)).toEqual([
      'The rest of this report assumes that you push the image portal:dev to a registry.',
      'Every node can get the image localhost:5000/web.',
    ]);
  });

  it('is fine where only one node can run it', async () => {
    expect(await severityIn('image: myapp', oneHost)).toBeUndefined();
    const pinned = 'image: myapp, deploy: { placement: { constraints: [node.hostname==builder] } }';
    expect(await severityIn(pinned)).toBeUndefined();
  });

  it.each(['image: nginx', 'image: localhost:5000/myapp', 'image: someone/myapp', 'image: "${IMAGE}"'])(
    'is not %s',
    async (settings) => expect(await severityIn(settings)).toBeUndefined(),
  );
});

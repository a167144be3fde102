import { describe, expect, it } from 'vitest';
import { rehearse, type Rehearsal, type RehearsalInput } from '../../../../../src/features/rehearsal/model/index.ts';
import { textOf } from '../../../../../src/features/rehearsal/model/report/text.ts';
import { findingIn, noRetries, quick, stackOf } from '../stacks.ts';

/** A first deployment of services that each take one line. */
function deploying(services: readonly string[], more: Partial<RehearsalInput> = {}): Promise<Rehearsal> {
  const text = `services:\n  ${services.join('\n  ')}\nvolumes: { data: {} }\nconfigs: { site: { file: ./site.conf } }\n`;
  const stack = stackOf(text, { 'site.conf': 'upstream app { server store_api:80; }\nserver { listen 80; }\n' });
  return rehearse({ name: 'shop', stack, ...quick, ...more });
}

describe('a lookup of a service under another stack name', () => {
  const services = [
    `proxy: { image: "nginx:1.27", configs: [{ source: site, target: /etc/nginx/conf.d/default.conf }], deploy: { ${noRetries} } }`,
    'api: { image: "nginx:1.27" }',
  ];

  it('is a warning if the name is only a default, and reveals nothing from the config', async () => {
    const rehearsal = await deploying(services);
    const { severity, what } = findingIn(rehearsal, 'not-up');
    expect(severity).toBe('warning');
    expect(what.en).toMatch(/host not found in upstream.*--name/);
    expect(textOf(rehearsal)).not.toContain('store_');
  });

  it('is an error if the user stated the name', async () => {
    expect(findingIn(await deploying(services, { isNameStated: true }), 'not-up').severity).toBe('error');
  });
});

describe('a report with hidden values', () => {
  // In this stack, worker happens to be running when the rehearsal stops waiting.
  it('says why tasks fail, even between two crashes', async () => {
    const { findings } = await deploying([
      'worker: { image: "alpine:3.19", command: [sh, -c, "sleep 9; exit 1"] }',
      `db: { image: "postgres:18", environment: { POSTGRES_PASSWORD: x }, volumes: ["data:/var/lib/postgresql/data"], deploy: { ${noRetries} } }`,
      `web: { image: "nginx:1.27", read_only: true, deploy: { ${noRetries} } }`,
      `cache: { image: "redis:7", volumes: ["data:./files"], deploy: { ${noRetries} } }`,
    ]);
    const errors = findings.filter(({ severity }) => severity === 'error');
    expect(Object.fromEntries(errors.map(({ service = '', what }) => [service, what.en]))).toEqual({
      worker: expect.stringContaining('non-zero exit (1)'),
      db: expect.stringContaining('PostgreSQL 18 or later'),
      web: expect.stringContaining('write to a read-only path'),
      cache: expect.stringContaining('because of a mount'),
    });
  });

  it("asks for the other file if a service has no image and can't be built", async () => {
    const { what, suggestion } = findingIn(await deploying(['web: { deploy: { replicas: 2 } }']), 'refused');
    expect(what.en).toContain('If the file overrides another');
    expect(suggestion).toBeUndefined();
  });
});

it('fixes tmpfs in a service that has other ignored keys too', async () => {
  const web = 'web:\n    image: nginx:1.27\n    tmpfs: [/tmp]\n    security_opt: [no-new-privileges]';
  const { fix } = await deploying([web], { skipFixes: false });
  expect(fix?.summary.en).toBe('Move the tmpfs mounts of web to volumes.');
});

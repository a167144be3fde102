import { describe, expect, it } from 'vitest';
import { rehearse } from '../../../../../src/features/rehearsal/model/index.ts';
import { deployed, findingIn, quick, stackOf, suggestedFiles } from '../stacks.ts';

const fileIn = (version: string): string =>
  `version: "${version}"\nservices:\n  web: { image: "nginx:1.27", tmpfs: /run }\n`;

describe('a suggestion', () => {
  it('for a proxy that loses requests is a health check for the service behind it, whatever its name contains', async () => {
    const text = `services:
  proxy: { image: nginx, ports: ["80:80"], volumes: ["./site.conf:/etc/nginx/conf.d/default.conf"] }
  api: { image: shop-mysql-api, deploy: { update_config: { order: start-first } } }
`;
    const stack = stackOf(text, { 'site.conf': 'server { listen 80; location / { proxy_pass http://api; } }' });
    const rehearsal = await rehearse({ name: 'shop', stack, ...quick, onlyChanges: false });
    expect(findingIn(rehearsal, 'lost-requests').suggestion?.lines).toMatch(/api:\s+healthcheck:\s+test: COMMAND/);
  });

  it.each([
    ['3.10', '3.10'],
    ['3.1', '3.8'],
  ])('for a file of version %s has version %s, since Docker refuses files that differ in it', async (own, version) => {
    const suggested = suggestedFiles((await deployed(fileIn(own))).findings);
    expect(suggested).toHaveLength(1);
    const files = [...stackOf(fileIn(version)).files, ...suggested];
    expect((await rehearse({ name: 'shop', stack: { files }, ...quick })).refusal).toBeUndefined();
  });
});

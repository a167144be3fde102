import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { hostsIn } from '../../../../src/features/rehearsal/model/findings/host-names.ts';
import { reported } from './outputs.ts';
import { stackOf } from './stacks.ts';

test('the host is found in any form of address, whatever the password', async () => {
  const address = fc.constantFrom(
    'H',
    'H:5432',
    'tasks.H',
    'pg://u:P@H/a',
    'jdbc:mysql://H:1/a',
    'u:P@tcp(H:1)/a',
    'Host=H;a=P',
  );
  await fc.assert(
    fc.property(
      address,
      fc.stringMatching(/^[a-z][a-z\d_-]{0,7}$/),
      fc.stringMatching(/^[a-z@:!%]{1,9}$/),
      (form, host, password) => {
        expect(hostsIn('DB_URL', form.replace(/H\b/, host).replace('P', password))).toEqual([host]);
      },
    ),
  );
});

test('a variable gets a warning only if its host is nearly a service', { tags: 'slow' }, async () => {
  const file = (environment: object, queue: string) =>
    stackOf(`services:
  app: { image: "acme/app:1", environment: ${JSON.stringify(environment)}, extra_hosts: ["dbs:10.0.0.1"] }
  db: { image: "acme/a:1", container_name: main }
  order-api: { image: "acme/a:1", networks: { default: { aliases: [orders-api] } } }
  ${queue}: { image: "acme/a:1" }
`);
  const wrong = {
    A_HOST: 'bd',
    B: 'http://u:zq9@ordre-api:80',
    C_HOST: 'order_api',
    D_HOST: 'main',
    E: 'queue:5672',
    F_HOST: 'zq9',
  };
  const right = {
    G_HOST: 'prod_db',
    H_HOST: 'orders-api',
    I_HOST: 'db.example',
    J_NAME: 'dbb',
    K_HOST: 'dbs',
    L_HOST: 'smtp',
  };
  const before = file({ F_HOST: 'db', E: 'queue:5672' }, 'queue');
  const { rehearsal, output } = await reported({ before, stack: file({ ...wrong, ...right }, 'broker') });
  const warned = rehearsal.findings.filter(({ kind, severity }) => kind === 'unknown-host' && severity === 'warning');
  expect(warned.map(({ what }) => what.en.split(' ')[0])).toEqual(Object.keys(wrong));
  expect(output).not.toMatch(/zq9|ordre/);
});

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { fillVariables } from '../../../../../src/features/rehearsal/model/variables.ts';
import { markersIn, reported } from '../outputs.ts';
import { findingIn, stackOf } from '../stacks.ts';

const file = (service: object): string =>
  JSON.stringify({ services: { web: { image: 'nginx:1.27', ...service } } }, undefined, 2);

/** The variables that a report on a service may name. */
const namedIn = (service: object, beside = {}): readonly string[] =>
  fillVariables({ name: 'shop', stack: stackOf(file(service), beside) }).named;

/** Where people write passwords. */
const places: readonly ((password: string) => object)[] = [
  (password) => ({ environment: { DB_PASSWORD: password } }),
  (password) => ({ environment: [`ADMIN=${password}`] }),
  (password) => ({ environment: { DB_URL: `postgres://app:${password}@db/shop` } }),
  (password) => ({ deploy: { labels: [`traefik.http.middlewares.a.basicauth.users=admin:${password}`] } }),
  (password) => ({ labels: { note: password } }),
  (password) => ({ command: ['redis-server', '--requirepass', password] }),
  (password) => ({ healthcheck: { test: `mysqladmin ping -p${password}` } }),
  (password) => ({ image: `app:${password}@registry.example/app` }),
];

const text = (characters: string, maxLength: number) => fc.string({ unit: fc.constantFrom(...characters), maxLength });
const word = fc
  .tuple(fc.constantFrom('zq9', 'Zq9', 'ZQ9X'), text('abXY01_', 1), text('abXY01', 5))
  .map(([marker, ...rest]) => `${marker}4${rest.join('')}`);
const piece = fc.tuple(text('aZ1!#-?./:', 2), fc.constantFrom('$', '$', '$$$', '${', '$!'), word, text('$-?.', 1));
const passwords = fc.oneof(
  fc.array(piece, { minLength: 1, maxLength: 3 }).map((pieces) => pieces.flat().join('')),
  fc
    .tuple(fc.constantFrom('$apr1$', '$2y$10$', '$6$', '$argon2id$v=19$m=65536,t=3,p=4$'), word, text('./', 1), word)
    .map(([scheme, salt, end, hash]) => `${scheme}${salt}${end}$${hash}`),
);

describe('a $ in a password', () => {
  it('never starts the name of a variable, while the real one beside it is named', async () => {
    await fc.assert(
      fc.property(passwords, fc.constantFrom(...places), (password, place) => {
        expect(namedIn({ ...place(password), hostname: '$TAG' })).toEqual(['TAG']);
      }),
      { numRuns: 150 },
    );
  });

  it.each(['DB_PASSWORD2', 'PASSWORD_OLD', 'ADMIN'])('is hidden in %s even if a conventional name follows', (key) => {
    expect(namedIn({ environment: { [key]: 'Hunter2$BLUE_SKY' } })).toEqual([]);
  });

  it.each(['$ECRET', 'my$PASSWORD', '$ecret', 'a$MY_DOG', 'pa${Tr0ub4dor}x', '$apr1$abc/$KEY'])(
    'is not taken for a variable in %s',
    (password) => expect(namedIn({ environment: { DB_PASSWORD: password } })).toEqual([]),
  );

  it('gets the advice to write $$ on its line, and reveals nothing', async () => {
    const environment = { A: 'x$Zq9a', B: '$zq9b-c', PORT: '$Zq9PORT', C: '${REAL}', D: '${FROM_FILE}', E: 'ok$$zq9' };
    const labels = ['auth=admin:$apr1$Zq9salt$Zq9hash', 'bcrypt=$2y$10$Zq9hash'];
    const beside = { '.env': 'FROM_FILE=a$Zq9dotenv\n', 'a.env': 'F=a$Zq9envfile\n' };
    const stack = stackOf(file({ environment, labels, env_file: 'a.env', ports: ['81:81'] }), beside);
    for (const input of [{ stack }, { stack, before: stack }]) {
      const { rehearsal, output } = await reported(input);
      expect(markersIn(output)).toEqual([]);
      expect(output).not.toContain('apr1');
      expect(output).toContain('No value is set for REAL,');
      const advised = rehearsal.findings.filter(({ what }) => what.en.includes('as $$') && what.ko.includes('$$'));
      expect(advised.map(({ place }) => place?.line)).toEqual([6, 7, 8, 14, 15]);
    }
  });

  it.each(['zq9$', 'a${zq9', '$2y$10$9zq9', 'a$zq9a?zq9b'])('stays hidden when Docker refuses %s', async (password) => {
    const stack = stackOf(file({ environment: { A: 'a', B: password } }));
    const { rehearsal, output } = await reported({ stack, before: stack });
    expect(markersIn(output)).toEqual([]);
    expect(rehearsal.findings).toMatchObject([
      { kind: 'refused', severity: 'error', place: { line: 7 }, what: { en: expect.stringContaining('$$') } },
    ]);
  });

  it('is not named as the possible cause of a failure', async () => {
    const once = { restart_policy: { condition: 'on-failure', max_attempts: 1 } };
    const { rehearsal, output } = await reported({ stack: stackOf(file({ command: 'false x$Zq9', deploy: once })) });
    expect(findingIn(rehearsal, 'not-up').severity).toBe('warning');
    expect(markersIn(output)).toEqual([]);
  });
});

describe('a real variable', () => {
  it.each([
    [{ environment: { DB_PASSWORD: '${DB_PASSWORD}', A: '${dbPass}', B: 'a${SUFFIX}' } }, 'DB_PASSWORD dbPass SUFFIX'],
    [
      { environment: ['DB_PASSWORD=$PGPASSWORD', 'API_KEY=$STRIPE_KEY', 'A=$db_host'] },
      'PGPASSWORD STRIPE_KEY db_host',
    ],
    [{ environment: { URL: 'postgres://u:${PASS}@db', B: 'postgres://u:$PW@$SHARD/a' } }, 'PASS PW SHARD'],
    [{ environment: { URL: 'postgres://u:pa$word@$DB_HOST/${DB}' } }, 'DB_HOST DB'],
    [{ image: 'app:v$tag', command: 'run -p$MYSQL_ROOT_PASSWORD v$VERSION' }, 'tag MYSQL_ROOT_PASSWORD VERSION'],
    [{ labels: ['traefik.http.routers.auth.rule=Host(`auth.$DOMAIN`)'] }, 'DOMAIN'],
  ])('is named in %j', (service, names) => expect(namedIn(service).join(' ')).toBe(names));

  it('is named, however odd it looks, if an env file has it', () => {
    expect(namedIn({ environment: { PASSWORD: 'x$Odd' } }, { '.env.example': 'Odd=\n' })).toEqual(['Odd']);
  });
});

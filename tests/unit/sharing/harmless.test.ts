import { expect, it } from 'vitest';
import { isHarmless } from '../../../src/sharing/private/harmless.ts';

const declared = { hosts: new Set(['db']), ports: new Set(['8080']), paths: new Set(['/data']) };

it.each(['', 'True', '999', '8080', '/data/', 'db', 'db:5432', 'redis://db:6379/0', 'production'])(
  '%j is harmless',
  (value) => {
    expect(isHarmless(value, declared)).toBe(true);
  },
);

it.each(['1000', '007', '/data/x7', 'other', 'me@db', 'http://me:pw@db', 'http://db/x7', 'db?key=1', 'true ', 'db\nx'])(
  '%j is private',
  (value) => {
    expect(isHarmless(value, declared)).toBe(false);
  },
);

it("only goes by a variable's name to make its value private", () => {
  expect(isHarmless('db', declared, 'POSTGRES_PASSWORD')).toBe(false);
  expect(isHarmless('30', declared, 'ACCESS_TOKEN_EXPIRE_MINUTES')).toBe(true);
  expect(isHarmless('x7', declared, 'PUBLIC_NAME')).toBe(false);
});

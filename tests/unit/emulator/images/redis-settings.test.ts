import { expect, it } from 'vitest';
import { readSettings } from '../../../../src/emulator/images/redis/settings.ts';

const read = (options: string[], version = '7.4.6', file = ''): Record<string, string> | string => {
  const settings = readSettings(file, options, version);
  return typeof settings === 'string' ? settings : Object.fromEntries(settings);
};

it('reads options, also several words in one, and a file before them', () => {
  expect(read(['--port', '7000', '--save', '60', '1', '--requirepass', 'a "b"'])).toEqual({
    port: '7000',
    save: '60 1',
    requirepass: 'a "b"',
  });
  expect(read(['--port 7000', '--appendonly yes'])).toEqual({ port: '7000', appendonly: 'yes' });
  expect(read(['--save', '--port', '1'])).toEqual({ save: '', port: '1' });
  expect(read(['--port', '2'], '7.4.6', '# mine\nport 1\nrequirepass "f"\n')).toEqual({ port: '2', requirepass: 'f' });
  expect(read([])).toEqual({});
});

// Outputs of redis from the issues of projects that use it.
it.each<[string, string[], string, string]>([
  ['7.4.1', ['--port'], '2', `>>> 'port'\nwrong number of arguments`],
  ['7.4.6', ['--port=7000'], '2', `>>> 'port=7000'\nBad directive or wrong number of arguments`],
  ['7.4.6', ['--port', 'db'], '2', `>>> 'port "db"'\nargument couldn't be parsed into an integer`],
  ['7.4.6', ['--port', '70000'], '2', `>>> 'port "70000"'\nargument must be between 0 and 65535 inclusive`],
  [
    '7.4.7',
    ['--appendonly', 'yes', '--requirepass', '--maxmemory', '512mb'],
    '3',
    `>>> 'requirepass "--maxmemory" "512mb"'\nwrong number of arguments`,
  ],
])('redis %s refuses %j', (version, options, at, why) => {
  expect(read(options, version)).toBe(
    `\n*** FATAL CONFIG FILE ERROR (Redis ${version}) ***\nReading the configuration file, at line ${at}\n${why}\n`,
  );
});

it('redis 3 names neither its version nor the exact reason', () => {
  expect(read(['--port'], '3.0.7')).toBe(
    `\n*** FATAL CONFIG FILE ERROR ***\nReading the configuration file, at line 2\n>>> 'port'\nBad directive or wrong number of arguments\n`,
  );
});

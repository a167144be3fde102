import { readdirSync, readFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { decode, entry, flagEntries } from '../../../../src/emulator/images/traefik/decode.ts';
import * as tables from '../../../../src/emulator/images/traefik/known-options.ts';
import { middlewareTypes } from '../../../../src/emulator/images/traefik/middlewares/index.ts';
import { BadOption, type Options } from '../../../../src/emulator/images/traefik/options.ts';
import { parseRule } from '../../../../src/emulator/images/traefik/rules.ts';
import type { Schema } from '../../../../src/emulator/images/traefik/schema.ts';

/* The messages are those of Traefik 2.11.2 and 3.6.9. */

const flags = (line: string, release = 305): Options =>
  decode(flagEntries(line.split(' '), release), tables.staticOptions, release);

const emulated = (schema: Schema): Schema[] =>
  schema.children.filter(({ support }) => support === 'emulated').flatMap((child) => [child, ...emulated(child)]);

describe('the tables of options', () => {
  it('list an option as emulated only if the code reads it', () => {
    const folder = 'src/emulator/images/traefik';
    const code = readdirSync(folder, { recursive: true, encoding: 'utf8' })
      .filter((name) => name.endsWith('.ts') && !/known-options|version-1|removed-options/.test(name))
      .map((name) => readFileSync(`${folder}/${name}`, 'utf8').replace(/\/\*[^]*?\*\//g, ''))
      .join('');
    const unread = Object.values(tables)
      .flatMap(emulated)
      .filter(({ name, children }) => children.length === 0 && name !== '*')
      .filter(({ name }) => !new RegExp(`['.^]${name}['$]`, 'i').test(code));
    expect(unread.map(({ name }) => name)).toEqual([]);
  });

  it('list exactly the middlewares that are implemented', () => {
    const [all] = emulated(tables.labelOptions).find(({ name }) => name === 'middlewares')?.children ?? [];
    const types = all?.children.filter(({ support }) => support === 'emulated').map(({ name }) => name);
    expect(types?.sort()).toEqual([...Object.keys(middlewareTypes), 'chain'].sort());
  });

  it('keep the code from reading any other option', () => {
    expect(() => flags('--api.debug').flag('api.debug')).toThrow('does not list api.debug as emulated');
  });
});

describe('flags', () => {
  it.each([
    ['--entryPoints.web.adress=:80', 305, 'field not found, node: adress'],
    ['--provider.docker', 305, 'flag needs an argument: -provider.docker'],
    ['--docker --docker.swarmmode', 305, 'field not found, node: docker'],
    ['--providers.swarm', 211, 'flag needs an argument: -providers.swarm'],
    ['--providers.swarm=true', 211, 'field not found, node: swarm'],
    ['--api.insecure=yes', 305, 'strconv.ParseBool: parsing "yes": invalid syntax'],
    ['--api.insecure.x=1', 305, 'invalid node insecure: bool'],
    ['--ping.terminatingstatuscode=x', 305, 'strconv.ParseInt: parsing "x": invalid syntax'],
    ['--providers.providersthrottleduration=x', 305, 'time: invalid duration "x"'],
    ['--providers=x', 305, 'providers cannot be a standalone element (type *static.Providers)'],
    ['--entrypoints=x', 305, 'entrypoints cannot be a standalone element (type static.EntryPoints)'],
  ])('%s is refused by release %i', (line, release, message) => {
    expect(() => flags(line, release)).toThrow(new BadOption(message));
  });

  it('take values from the next argument, add up lists, and turn sections off', () => {
    const trusted = '--entrypoints.web.forwardedHeaders.trustedIPs';
    const options = flags(`--log.level INFO ${trusted}=a,b ${trusted}=c --api=false --api.insecure`);
    expect(options.text('log.level')).toBe('INFO');
    expect(options.list('entryPoints.web.forwardedHeaders.trustedIPs')).toEqual(['a', 'b', 'c']);
    expect(options.flag('api.insecure')).toBe(false);
  });

  it('are reported if they are not emulated and make a difference', () => {
    const options = flags('--metrics.prometheus --api.debug=false --tracing=false --global.checkNewVersion');
    expect(options.unsupported).toEqual([{ name: 'metrics', blocks: false }]);
  });
});

it('any labels and rules are either accepted or refused with a message', async () => {
  const name = fc.constantFrom('http', 'routers', 'middlewares', 'a', 'tls', 'domains[0]', 'headers', 'priority', '');
  const piece = fc.constantFrom('Host', 'PathRegexp', 'ClientIP', '(', ')', '`(`', '`/a`', '&&', '!', ',', ';', ':');
  const survives = (work: () => unknown): void => {
    try {
      work();
    } catch (error) {
      expect(error).toBeInstanceOf(BadOption);
    }
  };
  await fc.assert(
    fc.property(fc.array(name), fc.string(), fc.array(piece), (path, value, rule) => {
      survives(() => decode([entry(['http', ...path].join('.'), value)], tables.labelOptions, 305).unsupported);
      for (const syntax of ['v1', 'v2', 'v3']) survives(() => parseRule(rule.join(''), syntax));
    }),
    { seed: 1, numRuns: 200 },
  );
});

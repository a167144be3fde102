// @module-tag slow
import { createHash } from 'node:crypto';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { advanceTo, createLab, headerOf, topologyOf, type Input, type Lab } from '../../../src/lab/index.ts';
import { exerciseFragment, exerciseIn } from '../../../src/sharing/exercise-address.ts';
import { fromText, SharingError, toText, type SharedLab } from '../../../src/sharing/index.ts';

const header = headerOf(topologyOf({ nodes: 3, managers: 1, swarm: true }), 'shared');

/** Milliseconds between two keys of a fast typist, with small variations. */
const pause = (i: number): number => 90 + ((i * 37) % 80);

/** A lab in which commands were typed key by key. */
async function typed(commands: readonly string[]): Promise<Lab> {
  const lab = createLab(header);
  lab.input({ type: 'terminal.open', terminal: 'tab:swarm-manager', host: 'swarm-manager', cols: 80, rows: 24 });
  for (const [i, key] of [...commands.map((command) => `${command}\r`).join('')].entries()) {
    await advanceTo(lab, lab.now + pause(i) * 1000 + (i % 7));
    lab.input({ type: 'terminal.input', terminal: 'tab:swarm-manager', data: key });
  }
  await advanceTo(lab, lab.now + 5_000_000);
  return lab;
}

const shared = (lab: Lab): SharedLab => ({ script: lab.script(), until: lab.now, lesson: 'service-modes' });

describe('a lab as text', () => {
  test('can be read again unchanged, and leads to the same state', async () => {
    const lab = await typed([
      'docker service create --name web --replicas 3 nginx',
      'echo 안녕 "🐳"',
      'docker service ls',
    ]);
    lab.input({ type: 'power', host: 'swarm-worker1', on: false });
    lab.input({ type: 'file.write', host: 'swarm-manager', path: '/root/a.yml', content: 'services: {}\n' });
    await advanceTo(lab, lab.now + 30_000_000);
    const text = await toText(shared(lab));
    expect(text).toMatch(/^1[\w-]+$/);
    const back = await fromText(text);
    expect(back).toEqual(shared(lab));

    const again = createLab(back.script.header);
    const diverged: unknown[] = [];
    again.output.subscribe((message) => message.type === 'diverged' && diverged.push(message));
    again.replay(back.script.lines);
    await advanceTo(again, back.until);
    expect(again.digest()).toBe(lab.digest());
    expect(diverged).toEqual([]);
  });

  test('fits into a link after sixty typed commands', async () => {
    const commands = Array.from({ length: 60 }, (_, i) => `docker service inspect web${i} --pretty`);
    const lab = await typed(commands);
    expect(lab.script().lines.length).toBeGreaterThan(2000);
    expect((await toText(shared(lab))).length).toBeLessThan(8192);
  });

  test('survives the line breaks of a mail program', async () => {
    const lab = await typed(['docker node ls']);
    const text = (await toText(shared(lab))).replaceAll(/.{76}/g, '$&\r\n');
    expect(await fromText(`  ${text}\n`)).toEqual(shared(lab));
  });

  test('is refused with the reason where a part is missing or changed, or it is too new or too large', async () => {
    const text = await toText(shared(await typed(['docker node ls'])));
    const faultOf = (changed: string): Promise<unknown> =>
      fromText(changed).then(
        () => 'none',
        (error: unknown) => (error instanceof SharingError ? error.fault : error),
      );
    expect(await faultOf(text.slice(0, -20))).toBe('damaged');
    expect(await faultOf('')).toBe('damaged');
    expect(await faultOf('https://example.com/')).toBe('damaged');
    const at = Math.floor(text.length / 2);
    expect(await faultOf(text.slice(0, at) + (text[at] === 'A' ? 'B' : 'A') + text.slice(at + 1))).toBe('damaged');
    expect(await faultOf(`2${text.slice(1)}`)).toBe('newer');
    expect(await faultOf(`1${'A'.repeat(1_000_000)}`)).toBe('large');
    const zeros = new Blob([new Uint8Array(20_000_000)]).stream().pipeThrough(new CompressionStream('deflate'));
    const bomb = Buffer.from(await new Response(zeros).arrayBuffer()).toString('base64url');
    expect(await faultOf(`1${bomb}`)).toBe('large');
  });

  const key = fc.oneof(fc.string({ minLength: 1, maxLength: 3, unit: 'grapheme' }), fc.constant('\x1b[A'));
  const input: fc.Arbitrary<Input> = fc.oneof(
    fc.record({ type: fc.constant('terminal.input' as const), terminal: fc.constantFrom('a', 'b'), data: key }),
    fc.record({ type: fc.constant('power' as const), host: fc.constantFrom('x', 'y'), on: fc.boolean() }),
  );

  test('any inputs come back', async () => {
    const lines = fc.array(fc.record({ input, pause: fc.nat({ max: 10_000_000 }) }), { maxLength: 60 });
    await fc.assert(
      fc.property(lines, async (steps) => {
        let at = header.start;
        const script = {
          header,
          lines: steps.map((step, seq) => ({ at: (at += step.pause), seq, input: step.input })),
        };
        expect(await fromText(await toText({ script, until: at }))).toEqual({ script, until: at });
      }),
      { seed: 1, numRuns: 100 },
    );
  });

  test('any other text is refused, never with another error', async () => {
    const characters = fc.string({
      unit: fc.constantFrom('0', '1', 'A', 'Z', 'a', 'z', '9', '-', '_'),
      maxLength: 200,
    });
    await fc.assert(
      fc.property(characters, async (text) => {
        await expect(fromText(`1${text}`)).rejects.toBeInstanceOf(SharingError);
      }),
      { seed: 1, numRuns: 200 },
    );
  });
});

describe('the limits of a shared lab', () => {
  const labWith = (inputs: readonly Input[], duration = inputs.length): SharedLab => ({
    script: { header, lines: inputs.map((input, seq) => ({ at: header.start + seq, seq, input })) },
    until: header.start + duration,
  });
  const keys = (length: number): Input[] =>
    Array.from({ length }, () => ({ type: 'terminal.input', terminal: 'a', data: 'x' }));
  const file = (content: string): Input => ({ type: 'file.write', host: 'swarm-manager', path: '/root/a', content });
  /** Text that compresses badly, so that the lab's text is about as long. */
  const noise = (length: number): string => createHash('shake256', { outputLength: (length * 3) / 4 }).digest('base64');
  const large = { fault: 'large' };

  test.each([
    ['inputs', () => labWith(keys(20_001))],
    ['characters', () => labWith([file(noise(600_000)), file(noise(1_200_000).slice(600_000))])],
    ['unpacked bytes', () => labWith([file('a'.repeat(10_000_001))])],
  ])('a lab with too many %s is too large to write and to read, unless the limits are lifted', async (_, make) => {
    const lab = make();
    await expect(toText(lab)).rejects.toMatchObject(large);
    const text = await toText(lab, { unlimited: true });
    await expect(fromText(text)).rejects.toMatchObject(large);
    expect(JSON.stringify(await fromText(text, { unlimited: true })) === JSON.stringify(lab)).toBe(true);
  });

  test('a lab may have 20,000 inputs, and years on its clock', async () => {
    const lab = labWith(keys(20_000), 10 * 365 * 24 * 3_600_000_000);
    const { script, until } = await fromText(await toText(lab));
    expect([script.lines.length, until]).toEqual([20_000, lab.until]);
  });

  test('the line breaks of a mail program do not count towards the length', async () => {
    const text = await toText(labWith([file(noise(980_000))]));
    const wrapped = text.replaceAll(/.{76}/g, '$&\r\n');
    expect(wrapped.length).toBeGreaterThan(1_000_000);
    expect((await fromText(wrapped)).script.lines).toHaveLength(1);
  });

  test('a lab that no reader accepts is not written', async () => {
    const lab = labWith([{ type: 'terminal.resize', terminal: 'a', cols: 0, rows: 0 }]);
    await expect(toText(lab)).rejects.toMatchObject({ fault: 'damaged' });
  });

  test('pasted text keeps its byte order mark', async () => {
    const lab = labWith([{ type: 'terminal.input', terminal: 'a', data: '\ufeffls' }]);
    expect(await fromText(await toText(lab))).toEqual(lab);
  });

  test('an exercise gets an address only if the address can be opened', async () => {
    const longest = 'a'.repeat(1024 * 1024);
    expect(await exerciseIn(await exerciseFragment(longest))).toHaveLength(longest.length);
    await expect(exerciseFragment(`${longest}a`)).rejects.toMatchObject(large);
  });
});

test("a link keeps a test's results, and opens even if they can't be read", async () => {
  const lab = { script: { header, lines: [] }, until: header.start };
  const tally = { customers: 9, noticed: 2, orders: 3, lost: 0 };
  const results = { project: 'shop', title: '쇼핑몰', checks: [{ words: '`web` runs', isMet: true, tally }] };
  expect((await fromText(await toText({ ...lab, test: results }))).test).toEqual(results);
  expect(await fromText(await toText({ ...lab, test: { ...results, project: '//example.com' } }))).toEqual(lab);
});

import { deflateSync } from 'node:zlib';
import { beforeEach, expect, test } from 'vitest';
import { LabStore } from '../../../../src/client/storage/lab-store.ts';
import { MemoryBackend } from '../../../../src/client/storage/memory.ts';
import { NamedLabs } from '../../../../src/features/playground/model/named-labs.ts';
import { headerOf } from '../../../../src/lab/script/header.ts';
import { starts } from '../../../../src/lessons/model/starts.ts';
import { maxStackBytes, stackFragment, toText } from '../../../../src/sharing/index.ts';
import { fileKind } from '../../../../src/features/playground/model/file-kind.ts';
import { destinationOf } from '../../../../src/features/playground/model/playground-address.ts';

const file = 'services:\n  web:\n    image: nginx # 웹\n';
const header = headerOf(starts.S3, 'lab');
let store: LabStore;
beforeEach(() => void (store = new LabStore(new MemoryBackend())));

const go = (address: string) => destinationOf(new URL(address, 'https://example.com/en/lab/'), store);
/** A stack link as docs/reference/sharing.md describes it. */
const linkTo = (content: string | Buffer): string => `#stack=1${deflateSync(content).toString('base64url')}`;

test.each(['', '#text', '#map'])('the address "%s" opens the example without storing anything', async (address) => {
  const { lab, preview, problem } = await go(address);
  expect([lab.name, preview, problem]).toEqual(['example-shop', undefined, undefined]);
  expect(await new NamedLabs(store).list()).toEqual([]);
});

test('the addresses of earlier releases lead to the same labs', async () => {
  expect((await go('?lab=S3')).lab).toMatchObject({ key: 'lab S3', header });
  expect((await go('?lab=M2')).lab).toMatchObject({ key: 'lab M2', header: { topology: starts.M2 } });
  const classLink = `#class=${Buffer.from('{"seed":"monday"}').toString('base64url')}`;
  expect((await go(classLink)).lab).toMatchObject({ key: 'class monday', header: { seed: 'monday' } });
  expect(await go('?lab=constructor')).toMatchObject({ problem: { missing: 'constructor' } });
});

test('a shared lab keeps its name, and is previewed until it has been opened', async () => {
  const text = await toText({ script: { header, lines: [] }, until: header.start, name: 'Outage' });
  const { lab, preview } = await go(`#${text}`);
  expect(lab).toMatchObject({ key: `shared ${text.slice(-16)}`, title: 'Outage' });
  expect(preview).toBeDefined();
  await store.update((labs) => labs.put(lab.key, lab.start!));
  expect((await go(`#${text}`)).preview).toBeUndefined();
});

test('a stack link carries the file and its name, whoever compressed it', async () => {
  expect((await go(await stackFragment({ name: 'shop', file }))).preview).toEqual({ stack: { name: 'shop', file } });
  for (const link of [linkTo(file), `${linkTo(file)}==`, linkTo(Buffer.from(`\uFEFF${file}`, 'utf16le'))])
    expect((await go(link)).preview).toEqual({ stack: { name: 'app', file } });
});

test.each([
  ['a name with shell syntax', `${linkTo(file)}&name=a;reboot`, 'damaged'],
  ['a name with a line break', `${linkTo(file)}&name=a%0A`, 'damaged'],
  ['a name that is a flag', `${linkTo(file)}&name=--prune`, 'damaged'],
  ['a missing end', linkTo(file).slice(0, -4), 'damaged'],
  ['too large a file', linkTo('#'.repeat(maxStackBytes + 1)), 'large'],
  ['an unknown engine', `${linkTo('services: {}')}&engine=27`, 'damaged'],
  ['a later format', '#stack=2abc', 'newer'],
])('a stack link with %s is reported, and the example opens', async (_, link, fault) => {
  expect(await go(link)).toMatchObject({ lab: { name: 'example-shop' }, problem: { link: 'stack', fault } });
});

test('opened files are told apart', () => {
  const files = [file, `\uFEFF${file}`, '{ "services": {} }', '[{\n "ID": "a",\n "Spec": {}\n}]', 'https://a/#1abc'];
  expect(files.map(fileKind)).toEqual(['stack', 'stack', 'stack', 'swarm', 'lab']);
});

test("a course's playground opens with its hosts and files, and every new lab has its images", async () => {
  const own = { images: { 'corp.example/shop': { port: 8080 } } };
  const course = { start: starts.M2, own, files: [{ path: '/root/shop.yml', content: file }], isStartingPoint: true };
  const open = async (address: string) =>
    (await destinationOf(new URL(address, 'https://example.com/en/lab/'), store, course)).lab;
  const written = { type: 'file.write', host: 'swarm-manager', path: '/root/shop.yml', content: file };
  expect(await open('')).toMatchObject({ name: 'course-lab', header: { topology: starts.M2 } });
  const classLink = `#class=${Buffer.from('{"seed":"monday"}').toString('base64url')}`;
  expect(await open(classLink)).toMatchObject({ header: { topology: starts.M2 }, setup: [written] });
  for (const address of ['', '?lab=S3', '?lab=example-shop', linkTo(file), classLink])
    expect((await open(address)).header.own, address).toEqual(own);
  expect(await go('?lab=course-lab')).toMatchObject({ problem: { missing: 'course-lab' } });
});

test('a course that only chooses Engine 29 keeps the usual starting points, but not for a stack link', async () => {
  const course = { start: { ...starts.S3, engine: 29 as const }, files: [], isStartingPoint: false };
  const open = async (address: string) =>
    (await destinationOf(new URL(address, 'https://example.com/en/lab/'), store, course)).lab;
  expect(await open('')).toMatchObject({ name: 'example-shop', header: { topology: { engine: 29 } } });
  expect((await open('?lab=M2')).header.topology.engine).toBe(29);
  expect((await open(linkTo(file))).header.topology.engine).toBeUndefined();
});

import { describe, expect, it } from 'vitest';
import { fenced, testPage } from './pages.ts';

const create = '$ docker service create --name web --replicas 2 nginx\n9uk4639qpg7npwf3fn2aasksr';
const tasks = (image: string): string => `$ docker service ps web

ID             NAME    IMAGE   NODE      DESIRED STATE  CURRENT STATE               ERROR  PORTS
dxnbzfalaaqs   web.2   ${image}  worker2   Running        Running about a minute ago
8p1vev3fq5zm   web.1   ${image}  worker2   Running        Running 3 hours ago`;

const compare = async (...texts: string[]) =>
  (await testPage(texts.map((text) => fenced(text)).join(''), { samples: 'compare' })).entries;

describe('comparing', () => {
  it('ignores IDs, times, placement, progress and the order of rows', async () => {
    const containers = '$ docker ps\nCONTAINER ID  IMAGE  COMMAND  CREATED  STATUS  PORTS  NAMES';
    const entries = await compare(create, tasks('nginx:latest'), containers);
    expect(entries.map(({ status }) => status)).toEqual(['passed', 'passed', 'passed']);
  });

  it('finds a changed value and a missing row', async () => {
    const entries = await compare(create, tasks('nginx:1.9'), tasks('nginx:latest').replace(/\n.*$/, ''));
    expect(entries.slice(1)).toMatchObject([
      { status: 'outdated', reason: expect.stringContaining('The sample has "ID web.2 nginx:1.9 NODE') },
      { status: 'outdated', reason: expect.stringMatching(/^The output has "ID web.1 /) },
    ]);
  });

  it('lets a sample leave lines out with dots, and ignores what an image prints', async () => {
    const inspect = '$ docker service inspect --pretty web\n...\nName: web\n  ...snip...';
    const entries = await compare(create, inspect, '$ docker run --rm nginx nginx -v\nnginx version: 0.1');
    expect(entries.map(({ status }) => status)).toEqual(['passed', 'passed', 'passed']);
  });
});

describe('updating', () => {
  const page = (sample: string): string =>
    `# 제목\n\n1.  Step\n\n    > \`\`\`console\n    > $ echo one; echo; echo two\n    >\n${sample}\n    >\n    > $ echo same\n    > same\n    > \`\`\`\n`;
  const [before, after] = [page('    > 1\n    > 2\n    > 3\n    > 4'), page('    > one\n    >\n    > two')];

  it.each<[string, (text: string) => Buffer]>([
    ['UTF-8', (text) => Buffer.from(text)],
    ['UTF-8 from Windows', (text) => Buffer.from(`\ufeff${text.replaceAll('\n', '\r\n')}`)],
    ['UTF-16', (text) => Buffer.from(`\ufeff${text}`, 'utf16le')],
  ])('changes only the outdated sample of a file in %s', async (_, encode) => {
    const { entries, saved } = await testPage(encode(before), { samples: 'update' });
    expect(entries.map(({ status }) => status)).toEqual(['updated', 'passed']);
    expect(saved).toEqual(encode(after));
  });

  it('rewrites a sample that has a block of its own', async () => {
    const text = (sample: string): string =>
      `${fenced('echo new')}1. You should see:\n\n   \`\`\`\n   ${sample}\n   \`\`\`\n`;
    expect(String((await testPage(text('old'), { samples: 'update' })).saved)).toBe(text('new'));
  });

  it('writes samples that pass, even in a block without prompts', async () => {
    const text = fenced(
      'docker swarm init\nOld text\ndocker service create --name web nginx\nOld text\ndocker service ls\nOld text',
    );
    const { saved } = await testPage(text, { samples: 'update' });
    const { entries } = await testPage(saved, { samples: 'compare' });
    expect(entries.map(({ status }) => status)).toEqual(['passed', 'passed', 'passed']);
  });

  it('leaves a shortened sample, and that of a command that fails, to the author', async () => {
    const text = fenced('$ echo new\nold\n...\n$ docker service ps nope\nID NAME');
    const { entries, saved } = await testPage(text, { samples: 'update' });
    expect(entries.map(({ status }) => status)).toEqual(['outdated', 'failed']);
    expect(String(saved)).toBe(text);
  });
});

describe('a sample in <pre>', () => {
  const echo = fenced("echo 'a -> b'; echo 'c < d & e'");

  it('is compared, and can show an expected error', async () => {
    const page = `${echo}<pre>a -&gt; b\nc &lt; d &amp; e</pre>\n\n${echo}<pre>\nwrong\n</pre>\n${fenced('docker rm x')}<pre>Error: No such container: x</pre>`;
    const { entries } = await testPage(page.replaceAll('\n', '\r\n'), { samples: 'compare' });
    expect(entries.map(({ status }) => status)).toEqual(['passed', 'outdated', 'passed']);
  });

  it.each([
    ['<pre>\nold\n</pre>\n', '<pre>\na -&gt; b\nc &lt; d &amp; e\n</pre>\n'],
    ['<pre><code>old</code></pre> End\n', '<pre><code>a -&gt; b\nc &lt; d &amp; e</code></pre> End\n'],
    ['> <pre>\r\n> x &lt; y\r\n> z</pre>\r\n', '> <pre>\r\n> a -&gt; b\r\n> c &lt; d &amp; e</pre>\r\n'],
    ['- <pre>1\n  2\n  3\n  </pre>\n', '- <pre>a -&gt; b\n  c &lt; d &amp; e\n  </pre>\n'],
  ])('is updated within the tags of %j', async (before, after) => {
    const { saved } = await testPage(echo + before, { samples: 'update' });
    expect(saved.toString()).toBe(echo + after);
    expect((await testPage(saved, { samples: 'compare' })).entries).toMatchObject([{ status: 'passed' }]);
  });

  it.each(['<b>old</b>', '1<br>2', '1&#10;2'])('is left to its author if it has the markup %j', async (sample) => {
    const page = `${echo}<pre>${sample}</pre>\nEnd\n`;
    const { entries, saved } = await testPage(page, { samples: 'update' });
    expect(entries).toMatchObject([{ status: 'outdated', reason: expect.stringContaining('by hand') }]);
    expect(saved.toString()).toBe(page);
  });
});

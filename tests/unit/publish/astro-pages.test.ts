import { expect, it } from 'vitest';
import { findOnSite, pathOf } from '../../../src/publish/embeds/exercise-src.ts';
import { atSource, labsOn, type PageLab } from '../../../src/publish/embeds/page-labs.ts';
import { checkLab } from '../../../src/publish/embeds/page-mistakes.ts';
import { pathPattern } from '../../../src/publish/embeds/page-script.ts';

const posters = '<section data-poster="label"></section><section data-poster="pause" data-was="hold wait"></section>';
const files = new Map(
  Object.entries({ 'en/index.html': '', 'en/nodes/index.html': posters, 'en/nodes/drain/index.html': '' }).map(
    ([file, html]) => [file, () => Buffer.from(html)],
  ),
);

async function mistakesOf(labs: readonly PageLab[]): Promise<string[]> {
  const context = { files, isBroken: (id: string) => id === 'broken', find: () => undefined };
  const all = await Promise.all(labs.map((lab) => checkLab(lab, context)));
  return all.flatMap(({ mistakes }) => mistakes.map(({ file, line, message }) => `${file}:${line}: ${message}`));
}
const mistakesOn = (text: string, file = 'a.html'): Promise<string[]> => mistakesOf(labsOn(file, text));

it.each([
  ['<swarm-lab src="../labs/scale.lab.md"></swarm-lab>', 'lesson="scale" shows scale.lab.md'],
  ['<swarm-lab lesson="scale.lab.md"></swarm-lab>', 'lesson="scale" shows scale.lab.md'],
  ['<swarm-lab engine="27"></swarm-lab>', 'engine: '],
  ['<swarm-lab files="{"></swarm-lab>', "isn't valid JSON"],
  ['<swarm-lab lesson="nodes"><p>Next', 'no end tag'],
  ['<swarm-lab lesson="node"></swarm-lab>', 'Did you mean "nodes"?'],
  ['<swarm-lab lesson="nodes" experiment="other"></swarm-lab>', '"nodes/other" doesn\'t exist'],
  ['<swarm-lab lesson="nodes" step="lable"></swarm-lab>', 'no step "lable". Its steps are label, pause.'],
  ['<swarmlab lesson="nodes"></swarmlab>', 'Write <swarm-lab> in place of <swarmlab>.'],
  ['<swarm-labs lesson="nodes"></swarm-labs>', 'in place of <swarm-labs>'],
  ['<swarm-lab leson="nodes"></swarm-lab>', 'no attribute "leson". Did you mean "lesson"?'],
  ['<swarm-lab lesson="nodes" text="ful"></swarm-lab>', 'should be full'],
  ['<swarm-lab lesson="nodes" remember="false"></swarm-lab>', 'remove the attribute'],
  ['<swarm-lab lesson="nodes" height="600px"></swarm-lab>', 'without a unit'],
  ['<swarm-lab lesson="nodes" /><h2>Next</h2>', 'no end tag'],
  ['<swarm-lab lesson="nodes"><h2>Next</h2></swarm-lab>', 'no end tag'],
])('refuses %s', async (html, mistake) => expect(await mistakesOn(html)).toEqual([expect.stringContaining(mistake)]));

it('has no mistake for sound labs, or for examples of them', async () => {
  const html = `<swarm-lab id="a" lesson="nodes" experiment="drain" remember data-astro-cid-x>Try it</swarm-lab>
    <swarm-lab lesson="nodes" step="pause"></swarm-lab><swarm-lab lesson="nodes" step="wait"></swarm-lab>
    <swarm-lab src="a.json" step="own"></swarm-lab>
    <swarm-lab lesson="broken"></swarm-lab><button data-code="<swarm-lab leson>"></button><!-- <swarm-lab> -->
    <swarm-lab blocks hosts="a b"></swarm-lab><pre>&lt;swarm-lab leson="x" /></pre>`;
  expect(await mistakesOn(html)).toEqual([]);
});

it("takes a capitalized name for the site's own component", () =>
  expect(labsOn('a.mdx', '<SwarmLab lesson="nodes" /> `<swarmlab>`')).toEqual([]));

it.each([
  ['a.html', '<html><head></head>', [expect.stringContaining("doesn't load embed.js")]],
  ['a.html', '<html><head><script src="/swarmbox/embed/v1/embed.js"></script></head>', []],
  ['partial.html', '', []],
  ['a.md', '', []],
])('only misses the script in a whole page: %s %s', async (file, head, expected) => {
  const [lab] = labsOn(file, `${head}<swarm-lab lesson="nodes"></swarm-lab>`);
  const { warnings } = await checkLab(lab!, { files, isBroken: () => false, find: () => undefined });
  expect(warnings.map(({ message }) => message)).toEqual(expected);
});

const wrong = '<swarm-lab lesson="node"></swarm-lab>';
it.each([
  ['a.md', `Use \`<swarm-lab>\` and <NAME>, in a \`<script>\`:\n\n~~~html\n${wrong}\n~~~\n\n${wrong}`, 7],
  ['a.mdx', `{/* ${wrong} */}\n<swarm-lab lesson="nodes" />\n<swarm-lab lesson={name} />\r\n${wrong}`, 4],
  ['a.rst', `.. code:: html\n\n   ${wrong}\n\n.. raw:: html\n\n   ${wrong}`, 7],
  ['myst.md', `~~~{raw} html\n${wrong}\n~~~`, 2],
])('finds the line of a lab in %s', async (file, text, line) =>
  expect(await mistakesOn(text, file)).toEqual([expect.stringMatching(`^${file}:${line}: "node" doesn't exist`)]),
);

const inline = (check: string, gap = ''): string => `<swarm-lab>
  <script type="application/json">
    { "setup": ["docker service create --name shop nginx"],${gap}
      "steps": [{ "title": "Scale \`shop\`", "solution": ["docker service scale shop=2"],
        "checks": [{ "service": "shop", ${check} }] }] }
  </script>
</swarm-lab>`;

it.each([
  [inline('"runing": 2'), /^a.md:5: steps\[0].checks\[0].*running/],
  [inline('"running": 2', '\n'), /^a.md:4: Remove this blank line/],
  [inline('"running": 2', ','), /^a.md:3: /],
])('reads inline JSON: %#', async (text, mistake) =>
  expect(await mistakesOn(text, 'a.md')).toEqual([expect.stringMatching(mistake)]),
);

it.each([
  [inline('"running": 2'), []],
  [inline('"running": 3'), [expect.stringMatching(/^a.md:5: .*not met by the solution/)]],
  ['<swarm-lab run="docker servce ls"></swarm-lab>', [expect.stringMatching(/^a.md:1: run.*servce/)]],
  ['<swarm-lab run="docker service rm none"></swarm-lab>', []],
])('proves a lab of the page: %#', { tags: 'slow' }, async (text, mistakes) =>
  expect(await mistakesOn(text, 'a.md')).toEqual(mistakes),
);

it("reports a built page's mistakes in its source", async () => {
  const sources = [
    ...labsOn('docs/other.md', wrong),
    ...labsOn('docs/guide/index.md', `# Guide\n\n${wrong}\n\n${inline('"running": 2', '\n')}`),
  ];
  const built = labsOn(
    'dist/guide/index.html',
    `${wrong.replace('><', '><h3>Title</h3><')}${inline('"running": 2', '\n<pre><code>')}`,
  );
  expect(await mistakesOf(built.map((lab) => atSource(lab, 'guide/', sources)))).toEqual([
    expect.stringMatching(/^docs.guide.index.md:3: "node"/),
    expect.stringMatching(/^docs.guide.index.md:8: Remove this blank line/),
  ]);
});

it.each([
  ['/docs/package.json', { path: 'package.json' }],
  ['../package.json', { path: 'package.json' }],
  ['/package.json', { problem: expect.stringMatching(/outside the site's base.*Write src="\/docs\/package.json"/) }],
  ['package.json', { problem: expect.stringContaining('leads to /docs/guide/package.json, where the site has no') }],
])('follows src="%s" as a browser would', (src, found) =>
  expect(findOnSite(src, pathOf(src, '/docs/guide/'), '/docs/', ['.'])).toEqual(found),
);

it.each([['/tutorials/'], ['tutorials'], ['/team/tutorials/']])('gives Run buttons to %s in every language', (path) => {
  const wanted = ['/team/tutorials', '/team/tutorials.html', '/team/tutorials/a/', '/team/ko/tutorials/a/'];
  const others = ['/team/', '/team/tutorials-old/', '/team/blog/tutorials/'];
  const pattern = pathPattern('/team/', [path]);
  expect([...wanted, ...others].filter((page) => pattern.test(page))).toEqual(wanted);
});

it("refuses an exercise's script in MDX", async () =>
  expect(await mistakesOn(inline('"running": 2'), 'a.mdx')).toEqual([expect.stringContaining('name it in src')]));

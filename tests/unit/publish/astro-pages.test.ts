import { expect, it } from 'vitest';
import { mistakesOn } from '../../../src/publish/embeds/page-mistakes.ts';
import { pathPattern } from '../../../src/publish/embeds/page-script.ts';

const posters = '<section data-poster="label"></section><section data-poster="pause" data-was="hold wait"></section>';
const files = new Map(
  Object.entries({ 'en/index.html': '', 'en/nodes/index.html': posters, 'en/nodes/drain/index.html': '' }).map(
    ([file, html]) => [file, () => Buffer.from(html)],
  ),
);

it.each([
  ['<swarm-lab lesson="node"></swarm-lab>', 'Did you mean "nodes"?'],
  ['<swarm-lab lesson="nodes" experiment="other"></swarm-lab>', '"nodes/other" doesn\'t exist'],
  ['<swarm-lab lesson="nodes" step="lable"></swarm-lab>', 'no step "lable". Its steps are label, pause.'],
  ['<swarm-lab leson="nodes"></swarm-lab>', 'no attribute "leson". Did you mean "lesson"?'],
  ['<swarm-lab lesson="nodes" text="ful"></swarm-lab>', 'should be full'],
  ['<swarm-lab lesson="nodes" remember="false"></swarm-lab>', 'remove the attribute'],
  ['<swarm-lab lesson="nodes" height="600px"></swarm-lab>', 'without a unit'],
  ['<swarm-lab lesson="nodes" /><h2>Next</h2>', 'no end tag'],
  ['<swarm-lab lesson="nodes"><h2>Next</h2></swarm-lab>', 'no end tag'],
])('warns about %s', (html, warning) => expect(mistakesOn(html, files)).toEqual([expect.stringContaining(warning)]));

it('has no warning for sound labs, or for examples of them', () => {
  const html = `<swarm-lab id="a" lesson="nodes" experiment="drain" remember data-astro-cid-x>Try it</swarm-lab>
    <swarm-lab lesson="nodes" step="pause"></swarm-lab><swarm-lab lesson="nodes" step="wait"></swarm-lab>
    <swarm-lab src="a.json" step="own"></swarm-lab>
    <swarm-lab blocks hosts="a b"></swarm-lab><pre>&lt;swarm-lab leson="x" /></pre>`;
  expect(mistakesOn(html, files)).toEqual([]);
});

it.each([['/tutorials/'], ['tutorials'], ['/team/tutorials/']])('gives Run buttons to %s in every language', (path) => {
  const wanted = ['/team/tutorials', '/team/tutorials.html', '/team/tutorials/a/', '/team/ko/tutorials/a/'];
  const others = ['/team/', '/team/tutorials-old/', '/team/blog/tutorials/'];
  const pattern = pathPattern('/team/', [path]);
  expect([...wanted, ...others].filter((page) => pattern.test(page))).toEqual(wanted);
});

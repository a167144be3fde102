import { expect, test } from 'vitest';
import { entriesOf } from '../../../../src/publish/searchable.ts';
import { nearest, wordsOf } from '../../../../src/ui/search/query.ts';
import { createSearch, type SearchEntry } from '../../../../src/ui/search/search.ts';

test.each([
  ['서비스를', ['서비스']],
  ['노드에서는 업데이트했어요', ['노드', '업데이트']],
  ['nginx를 업데이트하는 법', ['nginx', '업데이트']],
  [
    'docker service update --update-order=start-first',
    ['docker', 'service', 'update', '--update-order', 'start-first'],
  ],
  ["Error response from daemon: rpc error: code = Unknown desc = port '80'", ['port', '80']],
])('%s is read without what says nothing', (query, words) => {
  expect(wordsOf(query)).toEqual(words);
});

test.each([
  ['롤벡', '롤백'],
  ['dokcer', 'docker'],
  ['서빗', '서비스'],
  ['cron', undefined],
  ['ngnix:latest', undefined],
])('%s is taken for %s', (typed, meant) => {
  expect(nearest(typed, ['롤러', '롤백', '서비스', 'worker', 'docker', 'config', 'nginx:latest'])).toBe(meant);
});

const entry = (url: string, title: string, text: string, more: Partial<SearchEntry> = {}): SearchEntry => ({
  url,
  of: 'Lesson 1',
  title,
  text,
  ...more,
});
const find = createSearch([
  entry('a', 'Compare two tasks', 'docker service ps web\n이전 태스크의 롤링 업데이트를 봐요.'),
  entry('b', 'Scale up', 'docker service scale web=4\nReplicas are started at once.', { words: '스케일, grow' }),
  entry('c', 'Scale down', 'docker service scale web=2'),
  entry('d', 'Scale', 'docker service scale', { aside: true }),
]);
const found = (query: string): string[] => find(query).map((each) => each.entry.url);

test('a command leads to where the course first runs it, and pages for reference come last', () => {
  expect(found('docker service scale')).toEqual(['b', 'c', 'd', 'a']);
});

test('synonyms, typing mistakes and words without their spaces are found, but not words that no page has', () => {
  expect(found('스케일을')).toEqual(['b']);
  expect(found('replcias')).toEqual(['b']);
  expect(found('롤링업데이트')).toEqual(['a']);
  expect(found('kubernetes')).toEqual([]);
  expect(found('ps')).toEqual(['a']);
});

test('an excerpt is the line that has most of the query, with its words marked', () => {
  expect(find('scale two tasks')[0]!.excerpt).toEqual(['docker service ps web']);
  expect(find('ps WEB')[0]!.excerpt).toEqual(['docker service ', 'ps', ' ', 'web', '']);
  const long = `${'before '.repeat(50)}needle${' after'.repeat(50)}`;
  const [first, needle, last] = createSearch([entry('long', '', long)])('needle')[0]!.excerpt;
  expect([needle, first!.slice(0, 2), last!.slice(-2)]).toEqual(['needle', '… ', ' …']);
  expect(first!.length + last!.length).toBeLessThan(160);
});

test('the entries of a lesson are its steps, with a space between separate texts', () => {
  const step = `<section class="lesson-text_step" id="one"><div class="prose_eyebrow">1</div><h2>Title</h2><p>Two
    lines</p><div class="goal_opts"><label>Yes</label><label>No</label></div><pre>NAME  ID
<mark>web</mark></pre><button>Run</button></section>`;
  const page = `<main data-place="Lesson 7"><h1>7 · Lesson</h1><p>Introduction</p>${step}</main>`;
  expect(entriesOf('en/nodes/index.html', page)).toEqual([
    { url: 'en/nodes/#one', of: 'Lesson 7', title: 'Title', text: 'Two lines\nYes\nNo\nNAME ID\nweb' },
  ]);
  expect(entriesOf('en/teach/index.html', '<main><h1>Teach</h1><script>1<2</script><p>A &amp; B</p></main>')).toEqual([
    { url: 'en/teach/', of: 'Teach', title: '', text: 'A & B', aside: true },
  ]);
});

test('a page with keywords is found by them, and is no aside', () => {
  const page = '<main data-keywords="k8s, kubectl"><h1>Comparison</h1><p>Text</p></main>';
  expect(entriesOf('en/comparison/index.html', page)).toEqual([
    { url: 'en/comparison/', of: 'Comparison', title: '', text: 'Text', words: 'k8s, kubectl' },
  ]);
});

test("a lesson's title, description, introduction and recap lead to the lesson", () => {
  const page = `<head><meta name="description" content="Drain &amp; reboot"></head><main data-place="Lesson 7"><h1>7 · Nodes</h1>
    <div class="lesson-text_introduction"><p>Why</p></div><section class="lesson-text_step" id="one"><h2>One</h2></section>
    <div class="lesson-text_recap"><h2>Recap</h2><p>So</p></div></main>`;
  expect(entriesOf('en/nodes/index.html', page).at(-1)).toEqual({
    url: 'en/nodes/',
    of: '',
    title: '7 · Nodes',
    text: 'Drain & reboot\nWhy\nSo',
    aside: true,
  });
});

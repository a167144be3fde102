import * as fc from 'fast-check';
import type { Nodes } from 'mdast';
import remarkGfm from 'remark-gfm';
import remarkParse from 'remark-parse';
import { unified } from 'unified';
import { describe, expect, it } from 'vitest';
import type { Finding, Rehearsal } from '../../../../../src/features/rehearsal/model/index.ts';
import { annotationsOf } from '../../../../../src/features/rehearsal/model/report/annotations.ts';
import { annotationText, markdownBlock, markdownText, terminalText } from '../../../../../src/text/escape.ts';
import { jsonOf } from '../../../../../src/features/rehearsal/model/report/json.ts';
import { markdownOf } from '../../../../../src/features/rehearsal/model/report/markdown.ts';
import { changesText, textOf } from '../../../../../src/features/rehearsal/model/report/text.ts';

const both = (en: string) => ({ en, ko: en });

const finding = (service: string, line: number, what: string, more: Partial<Finding> = {}): Finding => ({
  kind: 'one-replica',
  severity: 'risk',
  weight: 'note',
  service,
  place: { file: 'shop.yml', line },
  what: both(what),
  ...more,
});

const empty: Rehearsal = {
  name: 'shop',
  changes: [],
  deployedAt: 0,
  notUp: [],
  silentPorts: [],
  pathlessPorts: [],
  unnamedVolumes: [],
  broken: [],
  losses: [],
  verdict: { outcome: 'passes', text: both('OK to deploy.') },
  findings: [],
  assumptions: [],
  untried: [],
  scripts: {},
};

/** A rehearsal with every section, and with this text wherever the user's files have a say. */
function full(text: string): Rehearsal {
  const ports = [{ port: 80, asked: 40, lost: 12, silent: 6 }];
  const course = { service: 'web', fewest: 0, before: 2, without: 6, isDown: false, isComplete: true, ports, worst: 0 };
  const fix = { summary: both(text), files: [], patch: '' };
  const loss = { of: 'node', node: 'a', leader: false, at: 0, isLed: true, waiting: [] } as const;
  return {
    ...empty,
    name: text,
    verdict: { outcome: 'fails', text: both(`Not safe: ${text}`) },
    changes: [
      {
        service: 'web',
        change: 'updated',
        replaced: 2,
        ran: 2,
        fields: [{ field: 'image', from: 'a', to: text, restarts: true, place: { file: 'shop.yml', line: 3 } }],
      },
      { service: 'old', change: 'removed', fields: [], replaced: 0, ran: 1 },
    ],
    findings: [
      finding('web', 3, text, { kind: 'gap', severity: 'error', fix, suggestion: { commands: [`docker ${text}`] } }),
      finding('web', 4, text, { fix }),
      finding('web', 5, text, { severity: 'warning', accepted: text }),
    ],
    unknowns: [{ kind: 'image', name: text, place: { file: 'shop.yml', line: 3 }, what: both(text) }],
    release: { isNext: false, took: 11, services: [course] },
    broken: [{ service: 'web', kind: 'exits', outcome: 'stopped', left: 1, before: 2, at: 0 }],
    losses: [
      { ...loss, services: [course], leftData: [] },
      { ...loss, node: 'b', services: [{ ...course, without: 5 }], leftData: [{ service: 'web', volume: 'data' }] },
      { ...loss, of: 'registry', services: [{ ...course, isDown: true }], leftData: [] },
    ],
    assumptions: [both(text)],
  };
}

const paths = new Map([['shop.yml', 'deploy/shop.yml']]);

describe('the text report', () => {
  it('has the verdict, the changes, what they cause, and then the existing risks', () => {
    expect(textOf(full('X'), { paths, all: true })).toBe(`Not safe: X

What changes in X
  ~ web: updated, 2 of 2 tasks restart
      image   a → X   restarts tasks   deploy/shop.yml:3
  - old: removed, 1 task stops

Caused by this change (1)
  deploy/shop.yml:3: error: X [gap]
      Fix: X
      $ docker X

Check these yourself
  - deploy/shop.yml:3: X

During the release: done after 11 s
  SERVICE   FEWEST READY TASKS   FAILED REQUESTS
  web       0 of 2               12 of 40 on port 80

Existing risks (1)
  deploy/shop.yml:4: X [one-replica]

Accepted in the stack file (1)
  deploy/shop.yml:5: X [one-replica]
      Reason: X

What if
  SERVICE   A NEW IMAGE CRASHES   A NEW IMAGE HANGS   ONE NODE FAILS (WORST CASE)              A AND THE REGISTRY FAIL
  web       pauses, 1 of 2 left   -                   if b fails: down for 5 s, empty volume   stays down

Assumptions and limits
  - X
`);
  });

  it('has the same lines when the changes were printed ahead of it, and ends with the verdict', () => {
    const parts = `${changesText(full('X'), {})}\n${textOf(full('X'), { afterChanges: true })}`;
    expect(parts.split('\n').sort()).toEqual(textOf(full('X')).split('\n').sort());
    expect(parts).toMatch(/^What changes[^]*\nNot safe: X\n$/);
  });

  it('lets services share a line only where the same is true of them', () => {
    const findings = [
      finding('web', 2, 'If the node a fails, web is down for about 46 s.'),
      finding('api', 5, 'If the node a fails, api is down for about 46 s.'),
      finding('db', 8, 'If the node b fails, db is down for about 15 s.'),
    ];
    const report = textOf({ ...empty, findings }, { all: true });
    expect(report).toContain('web is down for about 46 s. [one-replica]\n      Also applies to api (shop.yml:5)\n');
    expect(report).toContain('shop.yml:8: If the node b fails, db is down for about 15 s. [one-replica]\n');
  });

  it("doesn't call a service unchanged if it may restart or runs again", () => {
    const rest = { fields: [], replaced: 0, ran: 1 };
    const changes = [
      { ...rest, service: 'web', change: 'same', mayRestart: ['stop_grace_period'] },
      { ...rest, service: 'job', change: 'updated', runsAgain: true },
    ] as const;
    expect(textOf({ ...empty, changes })).toMatch(
      /~ web: tasks may restart.*: stop_grace_period\n {2}~ job: the job runs again\n/,
    );
  });

  it('calls a new entry of a list added, since the list has others too', () => {
    const fields = [{ field: 'deploy.labels', to: 'team=a', restarts: false }];
    const report = textOf({ ...empty, changes: [{ service: 'web', change: 'updated', fields, replaced: 0, ran: 1 }] });
    expect(report).toMatch(/deploy\.labels +team=a added\n/);
  });
});

it.each([textOf, markdownOf, annotationsOf])('%o lists five findings, and all of them on request', (format) => {
  const findings = [
    ...Array.from('abcdefg', (name, i) => finding(name, 1, `Problem ${i}`, { kind: 'not-up', severity: 'error' })),
    finding('a', 1, 'Problem of any file', { kind: 'latest-image', isGeneral: true }),
  ];
  expect(format({ ...empty, findings }).match(/Problem/g)).toHaveLength(5);
  expect(format({ ...empty, findings }, { all: true }).match(/Problem/g)).toHaveLength(8);
  expect(textOf({ ...empty, findings })).toContain(
    '- More errors and warnings: not-up (f, g).\n  - General advice: pin image versions.\n',
  );
});

it('annotates the paths as they were given, and leaves out accepted findings', () => {
  expect(
    annotationsOf(full('100%'), { all: true, paths: new Map([['shop.yml', 'a,b/shop.yml']]) }).split('\n'),
  ).toEqual([
    '::error file=a%2Cb/shop.yml,line=3,title=gap::100%25 Fix: 100%25',
    '::notice file=a%2Cb/shop.yml,line=3,title=Check these yourself::100%25',
    '::notice file=a%2Cb/shop.yml,line=4,title=one-replica::100%25 Fix: 100%25',
    '',
  ]);
});

it("keeps the user's edited files out of the JSON unless values are shown", () => {
  const fix = { summary: both('Fix it'), files: [{ name: 'shop.yml', text: 'zq9' }], patch: '' };
  const fixed = { ...empty, fix, findings: [finding('web', 1, 'X', { fix })] };
  expect(jsonOf({ ...fixed, valuesHidden: true })).not.toContain('zq9');
  expect(JSON.parse(jsonOf(fixed))).toEqual(fixed);
});

it('writes Markdown in both languages', () => {
  expect(markdownOf(full('X'), { paths })).toContain(
    '- **web**: updated, 2 of 2 tasks restart\n  - image: a → X (restarts tasks, deploy/shop.yml:3)\n',
  );
  expect(markdownOf(full('X'), { language: 'ko' })).toContain('- **web**: 업데이트, 태스크 2개 중 2개 재시작\n');
});

describe("text from the user's files", () => {
  const pieces = [
    ...Array.from('\\`*_[]()<>|~&$!=#-+.:,%@ \t\n\r1a한\u0007\u009b\u202e\u2028'),
    ...['\u001b[31m', '```', '---', '1. ', '::error::', '##[error]', '##vso[', '%0A', '&lt;', '<img src=x>', '[a](b)'],
    ...['http://a.example', 'www.a.example', 'a@b.example', '@team', '#12', ':tada:', '[^1]', '[x] '],
  ];
  const hostile = fc.string({ unit: fc.constantFrom(...pieces), maxLength: 8 });
  /** Tries all pieces at once, and then random combinations. */
  const always = (check: (text: string) => void, numRuns = 100): Promise<void> =>
    fc.assert(fc.property(hostile, check), { numRuns, examples: [[pieces.join('')], [pieces.join('\n')]] });
  const controls = /[^\P{Cc}\n]|[\u202e\u2028]/u;

  const parser = unified().use(remarkParse).use(remarkGfm).freeze();
  const nodesIn = (node: Nodes): Nodes[] => [node, ...('children' in node ? node.children.flatMap(nodesIn) : [])];
  const parsed = (markdown: string): Nodes[] => nodesIn(parser.parse(markdown));
  const typesOf = (nodes: readonly Nodes[]): string[] =>
    nodes.flatMap(({ type }) => (type === 'text' || type === 'inlineCode' ? [] : type));
  const structure = (markdown: string): string[] => typesOf(parsed(markdown));

  it('adds no line, escape sequence or CI command to a terminal', async () => {
    const reportOn = (text: string): string =>
      [false, true].map((all) => textOf(full(text), { all, paths: new Map([['shop.yml', text]]) })).join('');
    const { length } = reportOn('X').split('\n');
    await always((text) => {
      const report = reportOn(text);
      expect(report.split('\n')).toHaveLength(length);
      for (const output of [report, textOf({ ...empty, refusal: text }, { all: true })]) {
        expect(output).not.toMatch(controls);
        expect(output).not.toMatch(/^\s*::|##(vso)?\[/m);
      }
    });
  });

  it('reads the same in Markdown, and mentions nobody', async () => {
    await always((text) => {
      const nodes = parsed(markdownText(text));
      expect(typesOf(nodes).join()).toMatch(/^root(,paragraph)?$/);
      expect(nodes.map((node) => ('value' in node ? node.value : '')).join('')).toBe(terminalText(text).trim());
      for (const node of nodes) if (node.type === 'text') expect(node.value).not.toMatch(/@|#\d/);
    }, 400);
  });

  it('stays in its table cell and its code block', async () => {
    const expected = structure('| a | b |\n| - | - |\n| x | c |');
    await always((text) => {
      const table = `| a | b |\n| - | - |\n| ${markdownText(text)} | c |`;
      expect(structure(table)).toEqual(expected);
      expect(structure(`${markdownBlock(text)}\n\nafter`)).toEqual(['root', 'code', 'paragraph']);
    });
  });

  it("doesn't change the structure of the Markdown report", async () => {
    const report = (text: string): string => markdownOf({ ...full(`${text}x`), refusal: text }, { all: true });
    const expected = structure(report(''));
    await always((text) => {
      expect(structure(report(text))).toEqual(expected);
    }, 10);
  });

  it('comes out of an annotation as it went in', async () => {
    await always((text) => {
      const line = `::error file=${annotationText(text, 'property')},line=1::${annotationText(text, 'message')}`;
      const [, ...parts] = /^::error file=([^:,]*),line=1::(.*)$/.exec(line) ?? [];
      expect(parts.map(decodeURIComponent)).toEqual([terminalText(text), terminalText(text)]);
    });
  });
});

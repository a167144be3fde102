import type { Nodes } from 'mdast';
import remarkGfm from 'remark-gfm';
import remarkParse from 'remark-parse';
import { unified } from 'unified';
import { describe, expect, test } from 'vitest';
import { eventWords } from '../../../../src/features/on-call/ui/debrief/incident-events.ts';
import { shareText } from '../../../../src/features/on-call/ui/debrief/incident-share.ts';
import { postMortem } from '../../../../src/features/on-call/ui/debrief/post-mortem.ts';
import { at, exampleDebrief, ran } from './debrief/example.ts';

const link = 'https://example.org/en/on-call/#incident=1-easy-4127';
const usual = exampleDebrief({
  activities: [ran(25, 'docker service ls'), ran(110, 'reboot'), ran(280, 'iptables -S'), ran(360, 'iptables -F')],
  sightings: [{ activity: 2, at: at(280), line: '-A INPUT -j DROP' }],
  hints: [{ at: at(150), fault: 0, level: 1 }],
  failed: (seconds) => (seconds < 360 ? 3 : 0),
});

test("a change isn't called useless if it may have been right", () => {
  const noteOn = (faults: number, command: { host: string; line: string }): string | undefined => {
    const activity = { ...ran(100, command.line), host: command.host, effect: 'changed' as const };
    const debrief = exampleDebrief({ faults, activities: [activity] });
    return eventWords(debrief, debrief.events.at(-2)!, 'en').note;
  };
  const other = { host: 'swarm-manager', line: 'touch a' };
  expect(noteOn(1, other)).toBe("It didn't reduce the failures.");
  expect(noteOn(2, other)).toBe('Requests kept failing as before.');
  expect(noteOn(1, usual.incident.faults[0].repairs[0].commands[0]!)).toMatch(/step of a known repair/);
});

describe('the shared text', () => {
  test('has the number, the time, the hints and a sign for each action, and nothing else', () => {
    expect(shareText(usual, { link, day: undefined, isFirstTry: true }, 'en')).toBe(
      `Swarmbox On call 4127 · Easy\nResolved in 6:35 · 1 hint\n○ ■ ◆ ■\n${link}`,
    );
  });

  test.each([
    [0, 'clean'],
    [1, '1 side effect'],
    [4, '4 side effects'],
  ])('says that a repair had %i side effects', (sideEffects, words) => {
    const text = shareText(usual, { link, day: undefined, isFirstTry: true, sideEffects }, 'en');
    expect(text).toContain(`\nResolved in 6:35 · ${words} · 1 hint\n`);
  });

  test('names the day, and admits giving up and trying again', () => {
    expect(shareText(exampleDebrief({ resolved: false }), { link, day: 20_454, isFirstTry: false }, 'ko')).toBe(
      `Swarmbox 오늘의 장애 2026-01-01 · 4127 · 쉬움\n6:35 만에 포기 · 힌트 없음 · 재도전\n${link}`,
    );
  });

  test('stays short after a thousand commands, and keeps those that showed a cause', () => {
    const activities = Array.from({ length: 1000 }, (_, i) => ran(i / 10, 'ls'));
    const sightings = [200, 400, 600].map((activity) => ({ activity, at: at(60), line: '' }));
    const debrief = exampleDebrief({ faults: 3, activities, sightings });
    const text = shareText(debrief, { link, day: 20_454, isFirstTry: false, sideEffects: 12 }, 'en');
    expect(text).toContain('○ +192 ◆ +199 ◆ +199 ◆ +391 ○');
    expect(text.length).toBeLessThanOrEqual(280);
  });
});

describe('the post-mortem', () => {
  const lessons = { [usual.incident.faults[0].lesson]: { title: 'Nodes', href: 'https://example.org/en/nodes/' } };
  const nodesOf = (node: Nodes): Nodes[] => [node, ...('children' in node ? node.children.flatMap(nodesOf) : [])];
  const parsed = (text: string): Nodes[] => nodesOf(unified().use(remarkParse).use(remarkGfm).parse(text));

  test.each(['en', 'ko'] as const)('tells the story in %s', (locale) => {
    const text = postMortem(usual, { incident: link, lessons }, locale);
    const nodes = parsed(text);
    const code = nodes.flatMap((node) => (node.type === 'code' ? node.value : []));
    expect(code.slice(0, 5)).toEqual(['docker service ls', 'reboot', 'iptables -S', '-A INPUT -j DROP', 'iptables -F']);
    expect(code.at(-1)).toContain(usual.incident.faults[0].repairs[0].commands[0]!.line);
    expect(nodes).toContainEqual(expect.objectContaining({ type: 'link', url: 'https://example.org/en/nodes/' }));
    expect(text).toContain({ en: 'Failures stopped.', ko: '실패가 멈췄어요.' }[locale]);
    expect(text).not.toContain('u001b');
  });

  test('keeps whatever was typed or printed as text', () => {
    const typed = 'echo "````\n\n# Heading\n\n\n| a | b |\n\t<img src=x> [a](b)\n```"';
    const activities = [{ ...ran(5, typed), container: '<b>*x*' }];
    const debrief = exampleDebrief({
      activities,
      sightings: [{ activity: 0, at: at(5), line: '``` \x1b[2J\r\u202e' }],
    });
    const text = postMortem(debrief, { incident: link, lessons }, 'en');
    const nodes = parsed(text);
    const code = nodes.flatMap((node) => (node.type === 'code' ? node.value : []));
    expect(code.slice(0, 2)).toEqual([typed, '``` \\u001b[2J\\u000d\\u202e']);
    expect(nodes.filter(({ type }) => /html|table|emphasis/.test(type))).toEqual([]);
    expect(text).toContain('written as escapes');
  });
});

import { describe, expect, test } from 'vitest';
import { ActivityLog } from '../../../../../src/features/on-call/model/debrief/activity-log.ts';
import { TerminalReader } from '../../../../../src/features/on-call/model/debrief/terminal-reader.ts';
import { advanceTo, createLab, headerOf, type Input } from '../../../../../src/lab/index.ts';

const second = 1_000_000;
const hosts = ['one', 'two', 'three'].map((name, i) => ({ name, address: `10.0.0.${i + 1}` }));
const header = headerOf({ hosts }, 'activity');
const faults = [{ evidence: /port \d+ is closed/g }];
const evidence = 'error: port 4789 is closed, so nothing arrives';

function watchedLab() {
  const lab = createLab(header);
  const log = new ActivityLog(faults);
  lab.output.subscribe((message) => log.receive(message));
  return { lab, log };
}

/** A lab whose learner has been paged. `/root/log` on the host `two` contains the evidence. */
async function onCall(cols = 100) {
  const { lab, log } = watchedLab();
  const send = async (...inputs: Input[]): Promise<void> => {
    for (const input of inputs) lab.input(input);
    await advanceTo(lab, lab.now + 3 * second);
  };
  const type = async (terminal: string, ...keys: string[]): Promise<void> => {
    for (const data of keys) await send({ type: 'terminal.input', terminal, data });
  };
  await send(
    { type: 'file.write', host: 'two', path: '/root/log', content: `started\n${evidence}\n` },
    { type: 'mark', name: 'step resolve' },
    ...hosts.map(({ name }): Input => ({ type: 'terminal.open', terminal: name, host: name, cols, rows: 24 })),
  );
  const commands = () => log.record.activities.flatMap((each) => (each.kind === 'command' ? [each] : []));
  return { lab, log, send, type, commands, texts: () => commands().map(({ text }) => text) };
}

describe('commands', () => {
  test('are recorded as the shell ran them, however they were typed', async () => {
    const { type, texts } = await onCall(20);
    await type('one', 'cho ax\x7f\x01e\r', '\x1b[A b\r', 'hostnamec\t\r', 'rm -rf /\x03', '\r', '!!\r');
    await type('one', '\x1b[200~pwd\nfor i in 1 2; do\necho $i\ndone\n\x1b[201~');
    expect(texts()).toEqual([
      'echo a',
      'echo a b',
      'hostnamectl',
      'hostnamectl',
      'pwd',
      'for i in 1 2; do\necho $i\ndone',
    ]);
  });

  test('have their exit status once they end', async () => {
    const { type, commands } = await onCall();
    await type('one', 'rm /nothing\r', 'sleep 100\r');
    expect(commands()).toMatchObject([{ effect: 'changed', end: { exit: 1 } }, { effect: 'looked' }]);
    expect(commands()[1]!.end).toBeUndefined();
    await type('one', '\x03');
    expect(commands()[1]!.end?.exit).toBe(130);
  });

  test('are followed into ssh and containers', async () => {
    const { log, type, commands } = await onCall();
    await type('three', 'docker run -it --rm -h box alpine sh\r', 'pwd\r');
    await type('one', 'ssh two\r', '\x1b[200~pwd\ncat log\npwd\n\x1b[201~');
    expect(commands().map(({ host, container }) => container ?? host)).toEqual([
      'three',
      'box',
      'one',
      'two',
      'two',
      'two',
    ]);
    expect(log.record.sightings).toMatchObject([{ activity: 4, line: evidence }]);
  });
});

describe('evidence', () => {
  test('is a whole line on a narrow screen, and is found while its command still runs', async () => {
    const { log, type } = await onCall(20);
    await type('two', 'ls\r', 'tail -f log\r');
    expect(log.record.sightings).toMatchObject([{ activity: 1, line: evidence }]);
  });

  test('is found on the screen of watch', async () => {
    const { log, type } = await onCall();
    await type('two', 'watch grep \\"port 4789 is closed\\" log\r');
    expect(log.record.sightings).toMatchObject([{ activity: 0, line: evidence }]);
  });

  test('may follow the output of history', async () => {
    const { log, type } = await onCall();
    await type('one', 'history; echo port $((3 + 4)) is closed\r');
    expect(log.record.sightings).toMatchObject([{ line: 'port 7 is closed' }]);
  });

  test("is never the learner's own text", async () => {
    const { log, type } = await onCall();
    await type('one', 'echo "port 1 is closed"\r', 'history\r', '"port 2 is closed"\r');
    await type('one', 'sleep 5\r', 'true port 3 is closed\r', '\r');
    await type('one', 'sleep 100\r', 'is port 4 is closed', '\x03');
    expect(log.record.sightings).toEqual([undefined]);
  });
});

test('the editor, the map and hints are recorded between the page and the end', async () => {
  const { log, send, type } = await onCall();
  await send({ type: 'file.write', host: 'one', path: '/root/a', content: '' }, { type: 'mark', name: 'hint 0.1' });
  await send(...['one', 'two'].map((to): Input => ({ type: 'link', between: ['three', to], cut: true })));
  await send({ type: 'power', host: 'three', on: false }, { type: 'mark', name: 'gave up' });
  await type('two', 'cat log\r');
  expect(log.record).toMatchObject({
    activities: [{ kind: 'file' }, { kind: 'cable', host: 'three', on: false }, { kind: 'power', on: false }],
    hints: [{ fault: 0, level: 1 }],
    end: { resolved: false },
    sightings: [undefined],
  });
});

test('a replay gives the same record', async () => {
  const { lab, log, type } = await onCall();
  await type('one', 'ssh two\r', 'cat log\r', 'exit\r', 'touch a\r');
  const again = watchedLab();
  again.lab.replay(lab.script().lines);
  await advanceTo(again.lab, lab.now);
  expect(again.log.record).toEqual(log.record);
});

test("the lines of a terminal don't depend on how its output is cut", () => {
  const output =
    '\x1b[?2004h$ ls\r\n\x1b[?2004l\r\x1b[31mred\x1b[0m\r\n\x1b]0;title\x07a\x1b[\x01b\r\nlast\x1b[?2004h$ ';
  const linesOf = (pieces: Iterable<string>): string[] => {
    const lines: string[] = [];
    const reader = new TerminalReader((_, line) => lines.push(line));
    reader.announce(0);
    for (const piece of pieces) reader.read(piece);
    return lines;
  };
  expect(linesOf([output])).toEqual(['red', 'a[\x01b', 'last']);
  expect(linesOf(output)).toEqual(linesOf([output]));
});

import { expect, it } from 'vitest';
import { HistoryRecorder } from '../../../src/client/history/recorder.ts';
import { RecordedRun } from '../../../src/client/player/recorded-run.ts';
import { readDetails } from '../../../src/lab/details/index.ts';
import { advanceTo, createLab, diagramNames, headerOf, runCommand, topologyOf } from '../../../src/lab/index.ts';
import { RunRecorder } from '../../../src/lab/recording/recorder.ts';
import type { RunRecording } from '../../../src/lab/recording/types.ts';
import { settleHolds } from '../../../src/lab/run/pace.ts';
import { second } from '../../../src/lab/time.ts';

const plain = <T>(value: T): T => JSON.parse(JSON.stringify(value)) as T;

/** Records an update and a power cut, and notes every second what the lab itself would have shown. */
async function record() {
  const lab = createLab(headerOf(topologyOf({ nodes: 3, managers: 1, swarm: true }), 'recorded'));
  await runCommand(lab, 'swarm-manager', 'docker service create --name web --replicas 3 -p 80:80 demo/web:1.0');
  lab.input({ type: 'visitors', port: 80 });
  lab.input({ type: 'terminal.open', terminal: 't', host: 'swarm-manager', cols: 80, rows: 24 });
  await advanceTo(lab, lab.now + second);

  const recorder = new RunRecorder(lab, diagramNames);
  const history = new HistoryRecorder();
  history.noteView(lab.view());
  lab.output.subscribe((message) => {
    if (message.type === 'patch') history.noteView(lab.view());
    if (message.type === 'command') history.noteCommand(message.at, message.text);
  });
  const wait = async (span: number): Promise<void> => {
    const until = lab.now + span;
    while (recorder.advance(until) === 'held') await settleHolds(lab);
  };
  const seen = [];
  for (let i = 0; i < 40; i++) {
    await wait(second / 2);
    if (i === 1)
      lab.input({ type: 'terminal.input', terminal: 't', data: 'docker service update --image demo/web:1.1 web\r' });
    if (i === 20) lab.input({ type: 'power', host: 'swarm-worker1', on: false });
    await wait(second / 2);
    const details = Object.fromEntries(diagramNames.map((name) => [name, readDetails(lab.cluster, name)]));
    seen.push(plain({ at: lab.now, view: lab.view(), details, history }));
  }
  return { seen, run: new RecordedRun(plain<RunRecording>(recorder.finish())) };
}

const { seen, run } = await record();

it('has the view, the details and the history that the lab had, in any order', () => {
  for (const i of [39, 0, 25, 24, 3, 4, 38, 10]) {
    const { at, view, details, history } = seen[i]!;
    expect(plain(run.momentAt(at))).toMatchObject({ view, details });
    expect(plain(run.historyAt(at))).toEqual(history);
  }
});

it('knows the latest command, and whether it had ended', () => {
  expect(run.momentAt(seen[0]!.at).command).toBeUndefined();
  expect(run.momentAt(seen[2]!.at).command).toEqual(expect.not.objectContaining({ exit: 0 }));
  expect(run.momentAt(run.until).command).toMatchObject({ text: expect.stringContaining('update') as string, exit: 0 });
});

it('stops at its ends', () => {
  expect(run.momentAt(0).view.clock.now).toBe(run.from);
  expect(run.momentAt(Infinity).view.clock.now).toBe(seen.at(-1)!.at);
});

import { beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { gradeIncident } from '../../../../../src/features/on-call/model/shift/grader.ts';
import { marksTable } from '../../../../../src/features/on-call/model/shift/marks.ts';
import { silenceLimit } from '../../../../../src/client/grading/limits.ts';
import { LabController } from '../../../../../src/client/controller.ts';
import { LessonRunner } from '../../../../../src/client/lesson-runner.ts';
import { LabStore } from '../../../../../src/client/storage/lab-store.ts';
import { MemoryBackend } from '../../../../../src/client/storage/memory.ts';
import { ProgressStore } from '../../../../../src/client/storage/progress-store.ts';
import { generateIncident } from '../../../../../src/features/on-call/model/generate.ts';
import { incidentStep } from '../../../../../src/features/on-call/model/incident.ts';
import { endedAttempt, isStart } from '../../../../../src/features/on-call/model/shift/attempt.ts';
import type { Section } from '../../../../../src/features/on-call/model/shift/hand-in.ts';
import type { ShiftId } from '../../../../../src/features/on-call/model/shift/id.ts';
import { incidentsOf } from '../../../../../src/features/on-call/model/shift/incidents.ts';
import type { FromLab, Input, LabPort, Script, ScriptLine } from '../../../../../src/lab/index.ts';
import { openLocalLab } from '../../../../../src/lab/run/local-port.ts';
import { headerFor } from '../../../../../src/lessons/model/starts.ts';
import { linesToText } from '../../../../../src/sharing/index.ts';
import { asText, attempt } from '../../../../integration/on-call/attempts.ts';

const shift: ShiftId = { version: 1, level: 'easy', length: 2, seed: 11 };
const goal: Input = { type: 'mark', name: 'goal resolve' };

let repaired: Script;
let givenUp: Script;
beforeAll(async () => {
  repaired = await attempt(shift, 0, 'repairs');
  givenUp = await attempt(shift, 0, 'gives up');
});

const grade = async (script: Script, claim: Section['claim'] = 'resolved', openLab = openLocalLab) =>
  gradeIncident(shift, 0, { claim, lab: await asText(script) }, openLab);
const edited = (script: Script, edit: (lines: readonly ScriptLine[], start: number) => ScriptLine[]): Script => ({
  ...script,
  lines: edit(
    script.lines,
    script.lines.findIndex(({ input }) => isStart(input)),
  ),
});
const withInput = (input: Input): Script =>
  edited(repaired, (lines, start) => lines.toSpliced(start + 1, 0, { ...lines[start]!, input }));
/** Claims the incident as resolved a minute after giving it up. */
const forged = (): Script =>
  edited(givenUp, (lines) => lines.with(-1, { ...lines.at(-1)!, at: lines.at(-1)!.at + 60_000_000, input: goal }));

describe('the grader', { tags: 'slow' }, () => {
  it('gives a mark for a repair, with its time, from a file and from an upload alike', async () => {
    const result = await grade(repaired);
    expect(result).toEqual({
      verdict: 'resolved',
      seconds: endedAttempt(repaired.lines)!.seconds,
      sideEffects: 0,
      fingerprint: expect.any(String),
    });
    const { header, lines } = repaired;
    const upload = (text: string) =>
      gradeIncident(shift, 0, { outcome: 'resolved', header, lines: text }, openLocalLab);
    expect(await upload(linesToText(lines, header.start))).toEqual(result);
    expect(await upload('AAAA_')).toEqual({ verdict: 'damaged' });
  });

  it('passes the work of a page whose messages are late, and which is reloaded halfway', async () => {
    const { lesson, faults } = generateIncident(incidentsOf(shift)[0]!);
    const store = new LabStore(new MemoryBackend());
    const connect = (): LabPort => {
      const port = openLocalLab();
      let [queue, n] = [Promise.resolve(), 0];
      const delay = () => new Promise<void>((resolve) => setTimeout(resolve, (n++ * 7) % 11));
      return { ...port, post: (message) => void (queue = queue.then(delay).then(() => port.post(message))) };
    };
    const until = (test: () => unknown) => vi.waitUntil(test, { timeout: 50_000, interval: 5 });
    const openPage = async (): Promise<LabController> => {
      const lab = new LabController({ header: headerFor(lesson), name: 'shift', connect, store });
      const runner = new LessonRunner(lab, lesson, new ProgressStore(store.values), {
        id: incidentStep,
        from: 'default',
      });
      await lab.open({ setUp: (view) => runner.setUp(view) });
      await until(() => lab.isReady);
      lab.time.setSpeed(100);
      return lab;
    };
    const type = async (lab: LabController, { host, line }: { host: string; line: string }): Promise<void> => {
      lab.send({ type: 'terminal.input', terminal: `tab:${host}`, data: `${line}\r` });
      const run = lab.run!;
      await until(() => !lab.queue.first && run.isInSync && run.now > run.lines.at(-1)!.at + 1_000_000);
      await until(() => run.view!.terminals[`tab:${host}`]!.idle);
    };

    const first = await openPage();
    await type(first, { host: 'swarm-manager', line: 'docker service ls' });
    await first.save();
    first.close();
    const second = await openPage();
    expect(second.run!.origin).toBe('restore');
    for (const command of faults.flatMap(({ repairs }) => repairs[0].commands)) await type(second, command);
    await until(() => endedAttempt(second.run!.lines));
    second.close();
    const { lines, seconds } = endedAttempt(second.run!.lines)!;
    expect(await grade({ header: second.header, lines })).toMatchObject({ verdict: 'resolved', seconds });
  });

  it('gives no mark for giving up, whatever the file claims', async () => {
    expect(await grade(givenUp, 'gaveUp')).toMatchObject({ verdict: 'gaveUp', seconds: expect.any(Number) });
    expect(await grade(givenUp, 'resolved')).toMatchObject({ verdict: 'notReached' });
    expect(await grade(forged())).toMatchObject({ verdict: 'notReached' });
    const late = edited(repaired, (lines) =>
      lines.toSpliced(-1, 0, { ...givenUp.lines.at(-1)!, at: lines.at(-1)!.at }),
    );
    expect(await grade(late)).toMatchObject({ verdict: 'notReached' });
  });

  it.each<Input>([
    { type: 'exec', id: 'x', host: 'swarm-manager', command: 'true' },
    { type: 'exec.signal', id: 'x', signal: 'SIGKILL' },
    { type: 'traffic', hosts: [], port: 80, expect: '' },
    { type: 'disk', host: 'swarm-manager', full: false },
    { type: 'clock', host: 'swarm-manager', skew: 0 },
    { type: 'registry', reachable: true, slowness: 1 },
    { type: 'link.quality', between: ['swarm-manager', 'swarm-worker1'], latency: 0, loss: 0 },
    { type: 'host.add', host: 'extra', address: '192.168.99.200' },
    { type: 'image.define', image: 'team/app', behavior: {} },
  ])('rejects the input $type', async (input) => {
    expect(await grade(withInput(input))).toMatchObject({ verdict: 'forbiddenInput', detail: input.type });
  });

  it('rejects hints and other marks', async () => {
    expect(await grade(withInput({ type: 'mark', name: 'hint 0.1' }))).toMatchObject({ verdict: 'usedHint' });
    expect(await grade(withInput({ type: 'mark', name: 'step resolve' }))).toMatchObject({ verdict: 'forgedMark' });
  });

  it("rejects another cluster, and another incident's lab", async () => {
    const { header } = repaired;
    expect(await grade({ ...repaired, header: { ...header, seed: 'x' } })).toMatchObject({ verdict: 'changedHeader' });
    const section = { claim: 'resolved', lab: await asText(repaired) } as const;
    expect(await gradeIncident(shift, 1, section, openLocalLab)).toMatchObject({ verdict: 'changedHeader' });
  });

  const keys: Input = { type: 'terminal.input', terminal: 'tab:swarm-manager', data: 'ls\r' };
  it.each<[string, Parameters<typeof edited>[1]]>([
    ['lacks its faults', (lines) => lines.filter(({ input }) => input.type !== 'exec' || input.id.startsWith('setup'))],
    ['is missing', (lines, start) => lines.slice(start)],
    ['has no end', (lines, start) => lines.toSpliced(start, 1)],
    [
      "doesn't wait for its commands",
      (lines, start) => lines.map((line, i) => (i <= start ? { ...line, at: lines[0]!.at } : line)),
    ],
    ['contains typing', (lines) => [{ ...lines[0]!, input: keys }, ...lines]],
    [
      'has another command',
      (lines) =>
        lines.map((line) =>
          line.input.type === 'exec' ? { ...line, input: { ...line.input, command: 'true' } } : line,
        ),
    ],
  ])('rejects a set-up that %s', async (_, edit) => {
    expect(await grade(edited(repaired, edit))).toMatchObject({ verdict: 'changedSetup' });
  });

  it('names what is wrong with a section', async () => {
    const lab = await asText(repaired);
    const changed = lab.slice(0, 200) + (lab[200] === 'A' ? 'B' : 'A') + lab.slice(201);
    for (const text of [lab.slice(0, -9), changed, `2${lab.slice(1)}`, ''])
      expect(await gradeIncident(shift, 0, { claim: 'resolved', lab: text }, openLocalLab)).toEqual({
        verdict: 'damaged',
      });
    const huge = { claim: 'resolved', lab: '1'.repeat(1_000_001) } as const;
    expect(await gradeIncident(shift, 0, huge, openLocalLab)).toEqual({ verdict: 'tooLarge' });
    expect(await gradeIncident(shift, 0, undefined, openLocalLab)).toEqual({ verdict: 'missing' });
  });

  it('stops a replay that would take years', async () => {
    const endless = edited(repaired, (lines) => lines.with(-1, { ...lines.at(-1)!, at: 2 ** 52 }));
    // Counting each event as thousands reaches the limit sooner.
    const openLab = (): LabPort => {
      const port = openLocalLab();
      const scaled = (message: FromLab): FromLab =>
        message.type === 'clock' ? { ...message, events: message.events * 2_500 } : message;
      return { ...port, listen: (listener) => port.listen((message) => listener(scaled(message))) };
    };
    expect(await grade(endless, 'resolved', openLab)).toMatchObject({ verdict: 'tooLarge' });
  });

  it('asks to try again if a replay stalls, whichever emulator recorded the attempt', async () => {
    const lab = await asText({ ...repaired, header: { ...repaired.header, emulator: '0.1.0' } });
    const stalled = vi.fn((): LabPort => ({ post: vi.fn(), listen: () => vi.fn(), close: vi.fn() }));
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    onTestFinished(() => void vi.useRealTimers());
    const grading = gradeIncident(shift, 0, { claim: 'resolved', lab }, stalled);
    await expect.poll(() => stalled).toHaveBeenCalled();
    await vi.advanceTimersByTimeAsync(silenceLimit);
    const grades = [await grading];
    expect(grades).toMatchObject([{ verdict: 'failed' }]);
    expect(marksTable([{ name: 'Ann', shift: '', grades }], 'en')[1]![3]).toBe('');
  });

  it('says when another version of the emulator recorded the attempt', async () => {
    const older = (script: Script): Script => ({ ...script, header: { ...script.header, emulator: '0.1.0' } });
    expect(await grade(older(repaired))).toMatchObject({ verdict: 'resolved', emulator: '0.1.0' });
    expect(await grade(older(forged()))).toMatchObject({ verdict: 'otherEmulator', emulator: '0.1.0' });
  });
});

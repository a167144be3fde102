import { endsTest, latestRequest, stopTest, withdrawTest } from '../../lab/drill/requests.ts';
import type { Drill, ProbeResult, Script } from '../../lab/index.ts';
import { workerCount } from '../../threads/browser.ts';
import { Pool, type Thread } from '../../threads/pool.ts';
import type { LabController } from '../controller.ts';
import { ask } from '../grading/replay.ts';
import type { LabRun } from '../run.ts';
import { idOf, keyOf, pack, testIn, unpack, withResult, type StoredTest } from './stored-test.ts';

/** About how many events a drill takes, beyond the replay that it begins with. */
const eventsPerDrill = 15_000;
/** A shorter test is over before a new worker has loaded and warmed up the emulator. */
const fewestEvents = 150_000;

type Outcome = ProbeResult | undefined;

const upToTest = ({ header, lines }: Script): Script => ({ header, lines: lines.slice(0, latestRequest(lines) + 1) });

/** A test whose drills are under way. */
interface Test {
  readonly id: string;
  readonly pool: Pool<Drill, Outcome>;
  /** Those who wait for a result. */
  readonly waiting: Set<(outcome: Outcome) => void>;
}

/** Carries out the drills of a page's tests, in the lab's own worker and further ones, and keeps the latest results. */
export class DrillRunner {
  /** It's replaced with each result. */
  stored: StoredTest | undefined;
  readonly #lab: LabController;
  /** The most that may be busy, including the lab's own. */
  readonly #workers = workerCount();
  #test: Test | undefined;

  constructor(lab: LabController) {
    this.#lab = lab;
    lab.eachRun((run) => {
      run.on('line', ({ input }) => endsTest(input) && this.#end());
      run.await(
        () => false,
        () => this.#end(),
      );
    });
  }

  /** How many drills of a test with this many are worth running at once. */
  atOnce(drills: number): number {
    return drills * ((this.#lab.run?.events ?? 0) + eventsPerDrill) < fewestEvents ? 1 : this.#workers;
  }

  /** Calls back exactly once. There's no result if the drill has failed to run, or its test has ended. */
  run(drill: Drill, onDone: (outcome: Outcome) => void): void {
    const test = (this.#test ??= this.#begin(this.#lab.run!));
    test.waiting.add(onDone);
    void this.#outcomeOf(drill, test).then((outcome) => {
      if (test.waiting.delete(onDone)) onDone(outcome);
      // The callback has asked for the next drill, if there is one.
      if (test !== this.#test || test.waiting.size > 0) return;
      if (outcome?.drill) {
        this.stored = { ...testIn(this.stored, test.id)!, isComplete: true };
        void this.#lab.save();
      }
      this.#end();
    });
  }

  /** Whether the latest test has been completed before, so that its results only have to be read. */
  get isRestoring(): boolean {
    const { run } = this.#lab;
    return run !== undefined && testIn(this.stored, this.#test?.id ?? idOf(upToTest(run)))?.isComplete === true;
  }

  /** Ends the latest test. The one before it counts again, unless its drills would have to be carried out anew. */
  stop(): void {
    if (this.isRestoring) return;
    const { header, lines } = this.#lab.run!;
    const earlier = upToTest({ header, lines: lines.slice(0, latestRequest(lines)) });
    this.#lab.send(testIn(this.stored, idOf(earlier)) ? withdrawTest : stopTest);
  }

  async #outcomeOf(drill: Drill, test: Test): Promise<Outcome> {
    const key = keyOf(drill);
    const stored = testIn(this.stored, test.id)?.results[key];
    if (stored !== undefined) return unpack(stored);
    const outcome = await test.pool.run(drill);
    if (!outcome?.drill) return outcome;
    const packed = await pack(outcome);
    if (test !== this.#test) return undefined;
    this.stored = withResult(this.stored, test.id, key, packed);
    void this.#lab.save();
    return outcome;
  }

  #begin(run: LabRun): Test {
    const script = upToTest(run);
    const runInLab = (drill: Drill): Promise<Outcome> =>
      new Promise((resolve) =>
        run.probe({ probes: [{ type: 'drill', drill }], resolve: (all) => resolve(all?.[0]) }, () => undefined),
      );
    const own = [{ run: runInLab, stop: () => undefined }];
    const start = (): Thread<Drill, Outcome> => own.pop() ?? this.#startWorker(script);
    return { id: idOf(script), pool: new Pool(runInLab, { count: this.#workers, start }), waiting: new Set() };
  }

  #startWorker(script: Script): Thread<Drill, Outcome> {
    const port = this.#lab.connect();
    return {
      run: async (drill) => {
        const { result } = await ask(port, { type: 'drill.run', script, drill }, (reply) =>
          reply.type === 'drill.done' ? reply : undefined,
        );
        if (!result) throw new Error('The worker could not carry out the drill');
        return result;
      },
      stop: () => port.close(),
    };
  }

  #end(): void {
    const test = this.#test;
    this.#test = undefined;
    test?.pool.close();
    for (const onDone of test?.waiting ?? []) if (test!.waiting.delete(onDone)) onDone(undefined);
  }
}

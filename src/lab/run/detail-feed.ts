import type { Micros } from '../../emulator/sim/index.ts';
import type { DiagramName } from '../details/names.ts';
import type { Lab } from '../lab.ts';
import type { FromLab, Still } from '../port.ts';
import { inSlices } from './pace.ts';
import type { Run } from './run.ts';

const readers = () => import('../details/index.ts');

/** Sends the details of the diagram that a page shows. While it shows none, nothing is read, or even loaded. */
export class DetailFeed {
  readonly #send: (message: FromLab) => void;
  #diagram: DiagramName | undefined;
  #read: Awaited<ReturnType<typeof readers>>['readDetails'] | undefined;
  /** What was sent last, and the state of the lab when the details were last read. */
  #last: { readonly run: Run; readonly steps: number; readonly json: string } | undefined;

  constructor(send: (message: FromLab) => void) {
    this.#send = send;
  }

  /** Resolves once `report` can read the diagram. If its code can't be fetched, the diagram stays without details. */
  async watch(diagram: DiagramName | undefined): Promise<void> {
    this.#diagram = diagram;
    this.#last = undefined;
    if (diagram) this.#read ??= (await readers().catch(() => undefined))?.readDetails;
    if (diagram && !this.#read) this.#send({ type: 'download.failed' });
  }

  /** Sends the details if they've changed. A lab that is on its way to another moment isn't drawn. */
  report(run: Run): void {
    const [diagram, read] = [this.#diagram, this.#read];
    if (!diagram || !read || run.pace.isUnderway) return;
    const last = this.#last?.run === run ? this.#last : undefined;
    const steps = run.lab.cluster.clock.steps + run.lab.lineCount;
    if (last?.steps === steps) return;
    const details = read(run.lab.cluster, diagram);
    const json = JSON.stringify(details);
    this.#last = { run, steps, json };
    if (json !== last?.json) this.#send({ type: 'details', diagram, details });
  }
}

/** What a diagram would have shown at an earlier moment. It's read from a copy, so the lab stays in the present. */
export const stillOf = (
  lab: Lab,
  diagram: DiagramName,
  moment: Micros,
  isWanted: () => boolean,
): Promise<Still | undefined> =>
  inSlices(async (shouldPause) => {
    const { readDetails } = await readers();
    return (function* () {
      const copy = lab.blankCopy();
      copy.replay(lab.script().lines);
      // A view without a leader is based on the last one with a leader, so the copy has to follow them all.
      copy.publishAllChanges();
      while (copy.advance(moment, shouldPause) !== 'reached') yield copy;
      return { diagram, view: copy.view(), details: readDetails(copy.cluster, diagram) };
    })();
  }, isWanted);

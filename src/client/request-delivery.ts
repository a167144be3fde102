import { signal, type ReadonlySignal } from '@preact/signals-core';
import type { FromLab, Input, ToLab } from '../lab/index.ts';
import { hostOf } from '../lab/script/tabs.ts';
import { isInput } from '../lab/script/valid-input.ts';
import type { InputQueue, Reply, Request } from './input-queue.ts';
import { isReady, scriptEnd, type Micros, type Phase } from './phase.ts';
import type { RunSupervisor } from './run-supervisor.ts';
import { defaultTerminalSize, type LabRun } from './run.ts';
import { isByLearner } from './script.ts';

/** What requests need from the lab's controller. */
interface Recipient {
  readonly phase: ReadonlySignal<Phase>;
  readonly isReadOnly: boolean;
  readonly goTo: (run: LabRun, moment: Micros) => void;
  /** Makes the moment that the lab shows the end of its script. */
  readonly branch: (run: LabRun) => void;
}

/** Queues what is asked of a lab, and carries it out when the lab is ready. */
export class RequestDelivery {
  readonly #queue: InputQueue;
  readonly #runs: RunSupervisor;
  readonly #lab: Recipient;
  /** During a visit to the past, the moment to return to. */
  readonly #visitedFrom = signal<Micros | undefined>(undefined);

  constructor(queue: InputQueue, runs: RunSupervisor, lab: Recipient) {
    this.#queue = queue;
    this.#runs = runs;
    this.#lab = lab;
  }

  /** Returns false if the lab refuses the input. */
  send(input: Input): boolean {
    return isInput(input) && this.#enqueue({ type: 'input', input });
  }

  /** Resolves to undefined if the run ends before the answer. */
  ask<T extends FromLab>(message: ToLab, isAnswer: (message: FromLab) => message is T): Promise<T | undefined> {
    return new Promise((resolve) => {
      const reply: Reply = { isAnswer, resolve: resolve as Reply['resolve'] };
      const isAccepted =
        message.type === 'input'
          ? isInput(message.input) && this.#enqueue({ type: 'input', input: message.input, reply })
          : this.#enqueue({ type: 'query', message, reply });
      if (!isAccepted) resolve(undefined);
    });
  }

  /** Goes to a moment of the script, as soon as the lab can. Any moment from the script's end on is the present. */
  seek(moment: Micros): void {
    this.#visitedFrom.value = undefined;
    this.#enqueue({ type: 'seek', moment });
  }

  /** Goes to an earlier moment only to look at it. An input doesn't branch there, but ends the visit first. */
  visit(moment: Micros): void {
    const phase = this.#lab.phase.value;
    const shown = phase.is === 'replaying' ? phase.until : this.#runs.current?.now;
    this.#visitedFrom.value ??= this.#queue.lastMoment ?? (scriptEnd(phase) === undefined ? Infinity : shown);
    this.#enqueue({ type: 'seek', moment });
  }

  get isVisiting(): boolean {
    return this.#visitedFrom.value !== undefined;
  }

  /** Returns to where the lab was before `visit`. */
  endVisit(): void {
    const moment = this.#visitedFrom.peek();
    if (moment !== undefined) this.seek(moment);
  }

  /** Resolves once the lab has carried out what is queued: to false if it has failed, or was sent elsewhere. */
  async arrived(): Promise<boolean> {
    return (await this.ask({ type: 'clock.get' }, (message) => message.type === 'clock')) !== undefined;
  }

  /** A visit is over once the lab is in the present, and on its way nowhere else. */
  enter(phase: Phase): void {
    if (scriptEnd(phase) === undefined && this.#queue.lastMoment === undefined) this.#visitedFrom.value = undefined;
  }

  #enqueue(request: Request): boolean {
    const { is } = this.#lab.phase.peek();
    if (is === 'failed' || is === 'closed' || (this.#lab.isReadOnly && request.type === 'input')) return false;
    if (request.type === 'input') this.endVisit();
    this.#queue.add(request);
    this.deliver();
    return true;
  }

  /** Carries out queued requests for as long as the lab is ready for the next one. */
  deliver(): void {
    for (let request = this.#queue.first; request && isReady(this.#lab.phase.peek()); request = this.#queue.first) {
      const run = this.#runs.current!;
      if (request.type === 'input' && this.#lab.phase.value.is === 'past') {
        this.#lab.branch(run);
        run.emit('ready');
        continue;
      }
      if (request.type === 'input' && !this.#canTake(run, request.input)) return;
      this.#queue.removeFirst();
      if (request.type === 'seek') this.#lab.goTo(run, request.moment);
      else if (request.type === 'query') this.#runs.post(request.message);
      else {
        run.hasWork ||= isByLearner(request);
        run.send(request.input);
      }
      if (request.type !== 'seek' && request.reply) run.await(request.reply.isAnswer, request.reply.resolve);
    }
  }

  /** Keys need a terminal whose shell has started. This opens one if there is none. */
  #canTake(run: LabRun, input: Input): boolean {
    if (input.type !== 'terminal.input') return true;
    const { terminal } = input;
    if (!run.sizeOf(terminal))
      run.send({ type: 'terminal.open', terminal, host: hostOf(terminal), ...defaultTerminalSize });
    return run.takesKeys(terminal);
  }
}

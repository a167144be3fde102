import { effect, signal } from '@preact/signals';
import { siteRoot } from '../../../../ui/layout/site-root.ts';
import { whenSaving } from '../../../../ui/offline/reload.ts';
import { inCourse } from '../../../../ui/storage/course-storage.ts';
import { localStore } from '../../../../ui/storage/safe-store.ts';
import { formatShiftId } from '../../../on-call/model/shift/id.ts';
import type { OpenShift, ShiftSetting } from '../../../on-call/ui/shift/current-shift.ts';
import { shiftItem, type Homework } from '../../model/marks/assignments.ts';
import { connectToClass } from '../../model/server-connection.ts';
import { homeworkOf } from '../state/homework.ts';
import type { Learner } from '../state/learner.ts';
import { ShiftHandIns } from '../state/shift-hand-ins.ts';

/** When a learner's exam ends on this device's clock, for a page that is loaded while the server is down. */
const deadlineKey = (): string => inCourse('swarmbox exam deadline');

/** A shift that a member of a class has open. If it's homework or an exam, this hands it in and keeps its time. */
export class ClassShift {
  readonly id: string;
  readonly handIns: ShiftHandIns;
  /** Undefined unless it's an exam with a time limit. Once the server has answered, the device's date plays no part. */
  readonly secondsLeft = signal<number | undefined>(undefined);
  readonly #open: OpenShift;
  readonly #learner: Learner;
  readonly #homework;

  constructor(open: OpenShift, learner: Learner) {
    const { token } = learner.member;
    this.id = formatShiftId(open.progress.shift);
    this.handIns = new ShiftHandIns(open.progress, connectToClass(siteRoot()).post, token);
    this.#open = open;
    this.#learner = learner;
    this.#homework = homeworkOf(token, 5_000);
  }

  get setting(): ShiftSetting | undefined {
    const setting = this.#open.setting.value;
    return setting === 'asking' ? undefined : setting;
  }

  get isDisconnected(): boolean {
    return this.#homework.hasFailed.value;
  }

  /** Returns a function that stops it. */
  follow(): () => void {
    const timer = setInterval(() => {
      this.#update();
      void this.#handIn();
    }, 500);
    const stops = [
      () => clearInterval(timer),
      this.#homework.follow(),
      effect(() => this.#update()),
      this.#homework.latest.subscribe((latest) => latest && this.#noteDeadline(latest.answer)),
      // The teacher has started or ended an exam, or changed its limit.
      this.#learner.shift.subscribe(() => void this.#homework.refresh()),
      whenSaving(() => this.#handIn()),
    ];
    return () => stops.forEach((stop) => stop());
  }

  async #handIn(): Promise<void> {
    if (this.setting && !this.#learner.isRemoved.value) await this.handIns.send();
  }

  #noteDeadline({ now, exam }: Homework): void {
    localStore.writeJson(
      deadlineKey(),
      exam?.endsAt ? { shift: exam.shift, at: Date.now() + exam.endsAt - now } : undefined,
    );
  }

  #update(): void {
    const latest = this.#homework.latest.value;
    // Without the server, the shift still works, and is handed in later.
    if (!latest && this.isDisconnected) {
      this.#open.setting.value = undefined;
      const known = localStore.readJson<{ shift: string; at: number }>(deadlineKey());
      if (known?.shift === this.id) this.secondsLeft.value = Math.max(0, Math.ceil((known.at - Date.now()) / 1000));
    }
    if (!latest) return;
    const { now, exam, assignments } = latest.answer;
    const own = exam?.shift === this.id ? exam : undefined;
    const left =
      own?.endsAt === undefined
        ? undefined
        : Math.max(0, Math.ceil((own.endsAt - now - (performance.now() - latest.at)) / 1000));
    const assigned = assignments.find(({ item }) => item === shiftItem(this.id));
    const setting = own ? (left === 0 ? 'timeUp' : 'exam') : assigned && (assigned.isExam ? 'ended' : 'homework');
    // With more time, the server takes what it has refused.
    if (setting === 'exam' && this.#open.setting.peek() === 'timeUp') this.handIns.startOver();
    this.secondsLeft.value = left;
    this.#open.setting.value = setting;
    this.#open.title.value = assigned?.title[this.#open.locale];
  }
}

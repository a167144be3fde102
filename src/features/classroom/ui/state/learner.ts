import { effect, signal } from '@preact/signals';
import { itemAfter } from '../../../plans/model/agenda.ts';
import type { Action, JoinAnswer, LearnerProgress, SentLab } from '../../model/protocol.ts';
import type { Agenda } from '../../../plans/model/agenda.ts';
import { Sender, type LearnerState } from '../../model/sender.ts';
import { connectToClass } from '../../model/server-connection.ts';
import { headerOf, topologyOf } from '../../../../lab/script/header.ts';
import { savePage, whenSaving } from '../../../../ui/offline/reload.ts';
import { reopenPage } from '../../../../ui/storage/course-storage.ts';
import type { LabPage } from '../../../../ui/lab/lab-page.ts';
import { redirectNextLessonLink } from '../../../../ui/lesson/steps/next-lesson-link.ts';
import type { Locale } from '../../../../ui/words/index.ts';
import { commonWords } from '../../../../ui/words/sections/common.ts';
import {
  membership,
  membershipKey,
  storedMembership,
  updateMembership,
  type Membership,
  type TeacherMessage,
} from './membership.ts';
import { pageAddress, siteRoot } from '../../../../ui/layout/site-root.ts';
import { checkMembership } from './join.ts';
import { backToJoining, personWith } from './leave.ts';
import { remember, signOut, switchTo } from './people.ts';
import { sendOthersWork } from './unsent-work.ts';
import { WorkCopy } from './work-copy.ts';

/** Milliseconds between two batches, and after which the page mentions a batch that the server has not acknowledged. */
const [sendEvery, lateAfter] = [1_000, 10_000];
/** Milliseconds between two checks whether the teacher has brought a removed learner back, or reopened the class. */
const checkEvery = 3_000;

/** What the server gets while the page has no lab, as between two incidents of a shift. */
const emptyLab = headerOf(topologyOf({ nodes: 1, managers: 1, swarm: false }), 'none');

/** The learner's side of a class: sends the learner's inputs, and carries out the teacher's actions. */
export class Learner {
  readonly member: Membership;
  readonly notes;
  readonly isHandRaised;
  readonly isPausedByTeacher = signal(false);
  /** The teacher has asked to type in the learner's terminal. */
  readonly isAskedToType = signal(false);
  readonly allowsTyping = signal(false);
  /** The teacher is showing one cluster to the whole class. */
  readonly isWatching = signal(false);
  /** The teacher is showing this learner's lab to the class. */
  readonly isShown = signal(false);
  /** The server does not have the latest inputs yet, because the connection is lost. */
  readonly isLate = signal(false);
  /** The class is read-only. The page carries on if the teacher reopens it. */
  readonly hasEnded = signal(false);
  readonly isDeleted = signal(false);
  /** The teacher has removed the learner. The page carries on if the teacher undoes that. */
  readonly isRemoved = signal(false);
  /** The teacher has replaced the learner's personal link. The page carries on once another tab opens the new one. */
  readonly isReplaced = signal(false);
  readonly isOnBreak = signal(false);
  readonly copy: WorkCopy;
  /** The shift that the teacher has started, and the number of that action. */
  readonly shift = signal<{ readonly id: string; readonly n: number } | undefined>(undefined);
  readonly #locale: Locale;
  #page: LabPage | undefined;
  #placeInShift: (() => LearnerProgress['shift']) | undefined;
  readonly #connection = connectToClass(siteRoot());
  readonly #sender: Sender;
  /** The number of the teacher's last action that has been carried out. */
  readonly #heard;
  #runNumber = 0;
  #stopFollowing: (() => void) | undefined;
  #stopSending: (() => void) | undefined;
  #stopWaiting: (() => void) | undefined;

  constructor(locale: Locale, member: Membership) {
    this.#locale = locale;
    this.member = member;
    this.copy = new WorkCopy(member, () => this.#page);
    // The server sends the note about the class's lesson again.
    this.notes = signal<readonly TeacherMessage[]>((member.notes ?? []).filter(({ type }) => type !== 'lesson'));
    this.isHandRaised = signal(member.hand ?? false);
    this.#heard = signal(member.heard);
    this.#sender = new Sender({
      token: member.token,
      heard: member.heard,
      post: this.#connection.post,
      state: () => this.#state(),
      onActions: (actions) => {
        for (const action of actions) this.#carryOut(action);
        this.#heard.value = actions.at(-1)!.n;
      },
      onRewound: () => {
        this.#heard.value = this.#sender.heard;
        this.notes.value = this.notes.value.filter(({ n }) => n <= this.#sender.heard);
        this.stop();
        this.start();
      },
      onEnded: () => this.#onShutOut(),
    });
  }

  /**
   * Sends a page's lab to the class, until the returned function is called.
   * @param placeInShift reads where the learner is, if the lab is an incident of a shift
   */
  attach(page: LabPage, placeInShift?: () => LearnerProgress['shift']): () => void {
    this.#page = page;
    this.#placeInShift = placeInShift;
    const stop = page.lab.eachRun(() => this.#runNumber++);
    const stopSolutions = this.copy.sendSolutionsOf(page);
    return () => {
      stop();
      stopSolutions();
      this.#page = this.#placeInShift = undefined;
    };
  }

  /** Joins the class. The server first sends the teacher's actions that are still in effect. */
  start(): void {
    const { member } = this;
    const sender = this.#sender;
    const stopRemembering = effect(() =>
      updateMembership(member, {
        ...this.copy.who.value,
        heard: this.#heard.value,
        notes: this.notes.value,
        hand: this.isHandRaised.value,
      }),
    );
    let waitingSince: number | undefined;
    const timer = setInterval(() => {
      void sender.send();
      waitingSince = sender.isUpToDate ? undefined : (waitingSince ?? performance.now());
      this.isLate.value = waitingSince !== undefined && performance.now() - waitingSince > lateAfter;
    }, sendEvery);
    const follow = (): void => this.#follow();
    document.addEventListener('visibilitychange', follow);
    const claim = (): void => sender.claim();
    addEventListener('focus', claim);
    const stopCopying = this.copy.start();
    const stopOthers = sendOthersWork();
    // The first call may only wait for a batch that was already on its way.
    const stopSaving = whenSaving(() => sender.send().then(() => sender.send()));
    // Another tab has left the class, joined as somebody else, or heard first that the class is gone.
    const leaveToo = ({ key }: StorageEvent): void => {
      if (key === membershipKey() && storedMembership()?.token !== member.token) this.#onShutOut();
    };
    addEventListener('storage', leaveToo);
    this.#stopSending = () => {
      stopSaving();
      stopCopying();
      stopOthers();
      removeEventListener('focus', claim);
      removeEventListener('storage', leaveToo);
      clearInterval(timer);
      stopRemembering();
      document.removeEventListener('visibilitychange', follow);
    };
    this.#follow();
    void this.#connection.post<JoinAnswer>('rejoin', { token: member.token }).then(
      ({ actions, hasEnded }) =>
        hasEnded ? this.#onShutOut() : actions.forEach((action) => action.n <= sender.heard && this.#carryOut(action)),
      () => undefined,
    );
  }

  /** Disconnects from the server. The learner stays a member of the class. */
  stop(): void {
    this.#stopSending?.();
    this.#stopFollowing?.();
    this.#stopWaiting?.();
    this.#stopWaiting = undefined;
  }

  /**
   * Hands the browser back to its owner. The learner is signed out unless they've said that the computer is theirs.
   * Their work stays in their profile, and the teacher keeps what was sent.
   * @returns false if the browser couldn't store that
   */
  async leave(): Promise<boolean> {
    await savePage();
    const person = personWith(this.member);
    if (!(person && !person.member?.isRemembered ? signOut(person) : switchTo(undefined))) return false;
    this.stop();
    backToJoining(this.member.code);
    return true;
  }

  /** Takes the answer to whether the computer is the learner's own. If it isn't, they're taken to their link. */
  async remember(isRemembered: boolean): Promise<void> {
    await savePage();
    const person = personWith(this.member);
    if (person && remember(person, isRemembered) && !isRemembered) location.assign(pageAddress('join/'));
  }

  /** Requests the cluster that the teacher shows to the class. */
  shownLab(from: number, lab?: number): Promise<SentLab> {
    return this.#connection.post('shown', { token: this.member.token, from, ...(lab === undefined ? {} : { lab }) });
  }

  /** Only the visible tab has a stream, because a browser opens at most six connections to a server. */
  #follow(): void {
    const { token } = this.member;
    const sender = this.#sender;
    this.#stopFollowing?.();
    this.#stopFollowing = undefined;
    if (document.hidden) return;
    this.#stopFollowing = this.#connection.follow<readonly Action[]>({
      stream: 'actions',
      query: () => ({ token, heard: String(sender.heard) }),
      poll: () => this.#connection.post('actions', { token, heard: sender.heard }),
      onNews: (actions) => sender.hear(actions),
      onEnded: () => this.#onShutOut(),
    });
  }

  /** The learner is out of the class. Finds out why, and waits for as long as the teacher can undo it. */
  #onShutOut(): void {
    if (this.#stopWaiting) return;
    this.stop();
    this.shift.value = undefined;
    if (this.isPausedByTeacher.value) this.#page?.lab.time.setPaused(false);
    for (const state of [this.isPausedByTeacher, this.isWatching, this.isShown, this.isLate, this.isOnBreak])
      state.value = false;
    if (this.#page?.lesson) this.#page.lesson.openSteps.value = undefined;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const stopWaiting = (this.#stopWaiting = () => clearTimeout(timer));
    const check = async (): Promise<void> => {
      const { member } = this;
      const answer = await checkMembership(this.#connection.post, { ...member, ...this.copy.who.peek() });
      if (this.#stopWaiting !== stopWaiting) return;
      if (answer === 'deleted') {
        this.isRemoved.value = this.isReplaced.value = this.hasEnded.value = false;
        this.isDeleted.value = true;
        updateMembership(member, undefined);
      } else if (storedMembership()?.token !== member.token) {
        // With a new link for the same person, the page stays in its shift or class link.
        if (membership()) location.reload();
        else reopenPage();
      } else if (typeof answer === 'string') {
        if (answer !== 'lost') {
          this.isRemoved.value = answer === 'removed';
          this.isReplaced.value = answer === 'replaced';
        }
        this.isLate.value = !this.isRemoved.value && !this.isReplaced.value;
        timer = setTimeout(() => void check(), checkEvery);
      } else if (answer.hasEnded) {
        this.hasEnded.value = true;
        this.isRemoved.value = this.isLate.value = false;
        timer = setTimeout(() => void check(), checkEvery);
      } else {
        this.#stopWaiting = undefined;
        this.isRemoved.value = this.hasEnded.value = false;
        this.start();
      }
    };
    void check();
  }

  #carryOut({ deed: action, n, isPast }: Action): void {
    if (isPast) return;
    const { lab, lesson: runner } = this.#page ?? {};
    switch (action.type) {
      case 'open':
        if (runner) runner.openSteps.value = action.steps ?? undefined;
        return;
      case 'pause':
        this.isPausedByTeacher.value = action.paused;
        return lab?.time.setPaused(action.paused);
      case 'shift':
        return this.#noteShift(action.shift, n);
      case 'lesson':
        // The class has gone on from this lesson to a shift.
        if (n < (this.shift.value?.n ?? 0)) return;
        if (action.lesson.split('/').at(-1) !== runner?.lesson.id)
          return this.#addNote({ n, type: 'lesson', text: action.lesson, title: action.title?.[this.#locale] });
        this.notes.value = this.notes.value.filter(({ type }) => type !== 'lesson');
        return;
      case 'agenda':
        this.isOnBreak.value = action.items[action.at]?.kind === 'pause';
        return this.#followAgenda(action);
      case 'lower':
        this.isHandRaised.value = false;
        return;
      case 'hint':
        this.isHandRaised.value = false;
        return this.#addNote({ n, type: 'hint', text: action.text });
      case 'message':
        return this.#addNote({ n, type: action.type, text: action.text });
      case 'look':
        this.isShown.value = action.learner === this.copy.who.peek().id;
        this.isWatching.value = action.learner !== null && !this.isShown.value;
        return;
      case 'ask':
        this.isAskedToType.value = !this.allowsTyping.value && !this.#placeInShift;
        return;
      case 'fault':
      case 'input':
        // A shift is graded on the learner's own inputs, and the grader would reject most faults.
        if (!this.#placeInShift && (action.type === 'fault' || this.allowsTyping.value)) lab?.send(action.input);
    }
  }

  #noteShift(id: string | null, n: number): void {
    this.shift.value = id === null ? undefined : { id, n };
    if (id !== null) this.notes.value = this.notes.value.filter((note) => note.type !== 'lesson' || note.n > n);
  }

  /** Makes "Next lesson" lead to what the plan has next. */
  #followAgenda(agenda: Agenda): void {
    const [runner, locale] = [this.#page?.lesson, this.#locale];
    // Slides have their own way of following the plan.
    if (!runner || this.#placeInShift || new URLSearchParams(location.search).has('slides')) return;
    const { id, kind } = runner.lesson;
    const next = itemAfter(agenda, kind === 'challenge' ? `challenges/${id}` : id);
    if (next)
      redirectNextLessonLink(pageAddress(`${next.folder}/`), commonWords[locale].nextLesson, next.title[locale]);
  }

  #addNote(note: TeacherMessage): void {
    this.notes.value = [...this.notes.value.filter(({ type }) => type !== 'lesson' || note.type !== 'lesson'), note];
    if (note.type !== 'lesson') this.#page?.announcer.say(note.text);
  }

  /** Undefined during a replay, when the run has only the beginning of the script. */
  #state(): LearnerState | undefined {
    const [hand, agreed] = [this.isHandRaised.value, this.allowsTyping.value];
    if (!this.#page)
      return { lab: 0, header: emptyLab, lines: [], now: emptyLab.start, standing: undefined, hand, agreed };
    const { run } = this.#page.lab;
    if (!run || run.recording) return undefined;
    const { header, lines, now } = run;
    const [standing, lesson] = [this.#progress(this.#page), this.#page.lesson?.lesson];
    return { lab: this.#runNumber, header, lines, now, standing, lesson, hand, agreed };
  }

  #progress({ lab, lesson: runner, transcript }: LabPage): LearnerProgress | undefined {
    const step = runner?.lesson.steps[runner.indexOf(runner.labStep)];
    if (!runner || !step) return undefined;
    const { lesson, progress, results } = runner;
    const missing = results?.verdicts.findIndex(({ met }) => !met) ?? -1;
    const text = results?.verdicts[missing]?.message;
    const last = transcript.latestLine;
    const shown = lesson.steps.map(({ id }) => id).filter((id) => progress.current.steps[id] === 'shown');
    const shift = this.#placeInShift?.();
    return {
      lesson: lesson.id,
      step: step.id,
      solved: lesson.steps.map(({ id }) => id).filter((id) => progress.isSolved(id)),
      // An incident's conditions stay unmet until the end, which doesn't mean that the learner is stuck.
      ...(shift ? { shift } : text ? { unmet: { name: step.checks[missing]!.name, text } } : {}),
      hints: Object.values(progress.current.hints).reduce((sum, count) => sum + count, 0),
      ...(shown.length > 0 && { shown }),
      ...(lesson.revisions && { began: progress.current.revision ?? 1 }),
      ...(last && { command: last.text, commandId: last.id }),
      guesses: progress.current.predictions,
      ...(this.isPausedByTeacher.value && !lab.time.isPaused ? { runs: true } : {}),
    };
  }
}

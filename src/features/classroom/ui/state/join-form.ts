import { signal } from '@preact/signals';
import { pageAddress, siteRoot } from '../../../../ui/layout/site-root.ts';
import { endVisit, stopAsking } from '../../../../ui/storage/visit.ts';
import { fill, lookUp, type Locale } from '../../../../ui/words/index.ts';
import { readPersonalLink } from '../../model/personal-link.ts';
import type { Credentials } from '../../model/protocol.ts';
import { connectToClass, RefusedByServer } from '../../model/server-connection.ts';
import { classWords, ltiWords, peopleWords, termWords } from '../../words/index.ts';
import { readBoardLink } from './board-address.ts';
import { endOtherLaunches, joinAgain, joinAsNew, joinByLink, type Arrival } from './join.ts';
import { storedMembership } from './membership.ts';
import { keepClass, type Teacher } from './own-classes.ts';
import { switchTo, type Person } from './people.ts';

/** What has been entered on the page for joining, and the ways into a class from there. */
export class JoinForm {
  readonly code = signal('');
  readonly name = signal('');
  /** The page was opened by a launch from an LMS, and is on its way to the activity. */
  readonly isLaunching = signal(false);
  readonly problem = signal('');
  readonly isBusy = signal(false);
  readonly isNameTaken = signal(false);
  /** The code in the address: undefined if there is none, and empty for a personal link or until it has been read. */
  readonly linked = signal<string | undefined>('');
  readonly #locale: Locale;
  readonly #post = connectToClass(siteRoot()).post;

  constructor(locale: Locale) {
    this.#locale = locale;
  }

  /** Follows the address. Returns a function that stops it. */
  follow(): () => void {
    const listeners = new AbortController();
    const until = { signal: listeners.signal };
    addEventListener('hashchange', () => this.#readAddress(), until);
    // Back would return to the page as the last person left it.
    addEventListener('pageshow', ({ persisted }) => persisted && location.reload(), until);
    this.#readAddress();
    return () => listeners.abort();
  }

  type(field: 'code' | 'name', text: string): void {
    this[field].value = text;
    this.problem.value = '';
    this.isNameTaken.value = false;
  }

  /** @param isNamesake the learner has confirmed that they aren't the person who already has their name */
  submit({ isNamesake = false } = {}): Promise<void> {
    const link = readPersonalLink(this.code.value);
    if (link) return this.#openLink(link);
    const teacher = readBoardLink(this.code.value);
    if (teacher) return this.#openBoard(teacher);
    // The class's own link may have been pasted too.
    const [code, name] = [this.code.value.replace(/^.*\/#/, ''), this.name.value];
    return this.#enter(async () => {
      const mayBeTaken = !isNamesake && name.trim() !== '';
      this.isNameTaken.value =
        mayBeTaken && (await this.#post<{ isTaken: boolean }>('name-taken', { code, name })).isTaken;
      return this.isNameTaken.value
        ? fill(peopleWords[this.#locale].nameTaken, { name: name.trim() })
        : joinAsNew(this.#post, code, name, this.#locale);
    });
  }

  continueAs(person: Person): Promise<void> {
    return this.#enter(() => joinAgain(this.#post, person, this.#locale));
  }

  #readAddress(): void {
    // Unlike decodeURIComponent, this accepts a link that was cut off after a %.
    const fields = new URLSearchParams(location.hash.slice(1));
    const [link, ticket] = [readPersonalLink(location.hash), fields.get('ticket')];
    const hasKey = link !== undefined || ticket !== null;
    const [code] = hasKey ? [''] : fields.keys();
    this.linked.value = code;
    // At a shared computer, the next learner is probably in the same class as the last one.
    this.type('code', code ?? storedMembership()?.code ?? '');
    if (!hasKey || !stopAsking()) return;
    history.replaceState(null, '', location.pathname + location.search);
    const path = fields.get('to') ?? '';
    if (link) void this.#openLink(link);
    else void this.#launch(ticket!, /^[a-z\d-]+\/[\w#=/-]*$/.test(path) ? path : undefined);
  }

  /** @param path the activity's page */
  async #launch(ticket: string, path: string | undefined): Promise<void> {
    this.isLaunching.value = true;
    const [post, w] = [this.#post, ltiWords[this.#locale].refused];
    try {
      const credentials = await post<Credentials>('redeem', { ticket });
      const learner = 'token' in credentials ? await joinByLink(post, credentials.token) : undefined;
      await endOtherLaunches(post, learner?.person);
      const isIn = 'token' in credentials ? switchTo(learner!.person) : keepClass(credentials);
      if (isIn)
        return location.replace(pageAddress('code' in credentials ? `board/#${credentials.code}` : (path ?? 'join/')));
      this.problem.value = classWords[this.#locale].noStorage;
    } catch (error) {
      this.problem.value = error instanceof RefusedByServer ? w.expired : w.busy;
    }
    // Whoever launched mustn't be left with the last person's sign-in.
    endVisit();
    this.isLaunching.value = false;
  }

  #openLink({ token, isCutOff }: { token: string; isCutOff: boolean }): Promise<void> {
    const w = peopleWords[this.#locale].badLink;
    return this.#enter(async () => {
      if (isCutOff) return w.cutOff;
      return joinByLink(this.#post, token).catch((error: unknown) => {
        if (!(error instanceof RefusedByServer)) return w.lost;
        if (error.reason !== 'no such learner') throw error;
        return error.isRemoved ? w.removed : w.unknown;
      });
    });
  }

  /** Unlike opening the link, this leaves its key out of the browser's history. */
  async #openBoard(teacher: Teacher): Promise<void> {
    const w = classWords[this.#locale];
    try {
      await this.#post('board', teacher);
      this.type('code', teacher.code);
      if (keepClass(teacher)) location.assign(pageAddress(`board/#${teacher.code}`));
      else this.problem.value = w.noStorage;
    } catch (error) {
      this.problem.value = error instanceof RefusedByServer ? termWords[this.#locale].gone : w.refused.other;
    }
  }

  /** @param join resolves to a message if the learner can't go in */
  async #enter(join: () => Promise<Arrival | string>): Promise<void> {
    if (this.isBusy.value) return;
    this.isBusy.value = true;
    const w = classWords[this.#locale];
    const outcome = await join().catch((error: unknown) => {
      const reason = error instanceof RefusedByServer ? error.reason : 'other';
      const text = lookUp(w.refused, reason) ?? w.refused.other;
      const isLocked = reason === 'door closed' || reason === 'class ended';
      return isLocked ? `${text} ${peopleWords[this.#locale].linkOpensLocked}` : text;
    });
    if (typeof outcome === 'object' && switchTo(outcome.person)) {
      // A browser may restore what was typed when Back returns to this page.
      this.type('code', outcome.person.member?.code ?? '');
      return location.assign(pageAddress(outcome.path));
    }
    this.problem.value = typeof outcome === 'string' ? outcome : w.noStorage;
    this.isBusy.value = false;
  }
}

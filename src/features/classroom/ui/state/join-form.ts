import { signal } from '@preact/signals';
import { pageAddress, siteRoot } from '../../../../ui/layout/site-root.ts';
import { fill, lookUp, type Locale } from '../../../../ui/words/index.ts';
import { readPersonalLink } from '../../model/personal-link.ts';
import { connectToClass, RefusedByServer } from '../../model/server-connection.ts';
import { classWords, peopleWords } from '../../words/index.ts';
import { asGuest, joinAgain, joinAsNew, joinByLink, type Arrival } from './join.ts';
import { storedMembership } from './membership.ts';
import { switchTo, type Person } from './people.ts';

const setFragment = (fragment: string): void =>
  history.replaceState(null, '', location.pathname + location.search + fragment);

/** What has been entered on the page for joining, and the ways into a class from there. */
export class JoinForm {
  readonly code = signal('');
  readonly name = signal('');
  /** Whoever joins with the form doesn't want to be remembered. */
  readonly isGuest = signal(false);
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
    // The class's own link may have been pasted too.
    const [code, name] = [this.code.value.replace(/^.*\/#/, ''), this.name.value];
    return this.#enter(async () => {
      const mayBeTaken = !isNamesake && name.trim() !== '';
      this.isNameTaken.value =
        mayBeTaken && (await this.#post<{ isTaken: boolean }>('name-taken', { code, name })).isTaken;
      return this.isNameTaken.value
        ? fill(peopleWords[this.#locale].nameTaken, { name: name.trim() })
        : this.#asChosen(await joinAsNew(this.#post, code, name, this.#locale));
    });
  }

  continueAs(person: Person): Promise<void> {
    return this.#enter(() => joinAgain(this.#post, person, this.#locale));
  }

  leave(code: string): void {
    if (switchTo(undefined)) {
      setFragment(`#${code}`);
      location.reload();
    } else this.problem.value = classWords[this.#locale].noStorage;
  }

  #asChosen(arrival: Arrival): Arrival {
    return this.isGuest.value ? { ...arrival, person: asGuest(arrival.person) } : arrival;
  }

  #readAddress(): void {
    const link = readPersonalLink(location.hash);
    // Unlike decodeURIComponent, this accepts a link that was cut off after a %.
    const [code] = link ? [''] : new URLSearchParams(location.hash.slice(1)).keys();
    this.linked.value = code;
    // At a shared computer, the next learner is probably in the same class as the last one.
    this.type('code', code ?? storedMembership()?.code ?? '');
    if (!link) return;
    // A launch from an LMS names the activity's page.
    const path = new URLSearchParams(location.hash.slice(1)).get('to') ?? '';
    setFragment('');
    void this.#openLink(link, /^[a-z\d-]+\/[\w#=/-]*$/.test(path) ? path : undefined);
  }

  #openLink({ token, isCutOff }: { token: string; isCutOff: boolean }, path?: string): Promise<void> {
    const w = peopleWords[this.#locale].badLink;
    return this.#enter(async () => {
      if (isCutOff) return w.cutOff;
      return joinByLink(this.#post, token).then(
        (arrival) => this.#asChosen({ ...arrival, path: path ?? arrival.path }),
        (error: unknown) => {
          if (!(error instanceof RefusedByServer)) return w.lost;
          if (error.reason !== 'no such learner') throw error;
          return error.isRemoved ? w.removed : w.unknown;
        },
      );
    });
  }

  /** @param join resolves to a message if the learner can't go in */
  async #enter(join: () => Promise<Arrival | string>): Promise<void> {
    if (this.isBusy.value) return;
    this.isBusy.value = true;
    const w = classWords[this.#locale];
    const outcome = await join().catch((error: unknown) => {
      const reason = error instanceof RefusedByServer ? error.reason : 'other';
      const text = lookUp(w.refused, reason) ?? w.refused.other;
      return reason === 'door closed' ? `${text} ${peopleWords[this.#locale].linkOpensLocked}` : text;
    });
    if (typeof outcome === 'object' && switchTo(outcome.person)) return location.assign(pageAddress(outcome.path));
    this.problem.value = typeof outcome === 'string' ? outcome : w.noStorage;
    this.isBusy.value = false;
  }
}

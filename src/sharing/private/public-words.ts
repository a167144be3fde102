import { latinKeys } from '../../text/keyboard.ts';
import { isHarmless, isPasswordName, type Declared } from './harmless.ts';
import { namesIn } from './names.ts';
import product from './product-words.json' with { type: 'json' };
import { Vocabulary, wordsOf } from './vocabulary.ts';

/** What the emulator's tables lack: the shell's keywords, the values of Docker's settings, a host's folders and ports. */
const commonWords = `docker docker-compose then else elif done while until case esac function help
  replicated global replicated-job global-job start-first stop-first pause continue rollback any on-failure always
  unless-stopped active drain manager worker leader running ready shutdown failed overlay bridge host ingress dnsrr vip
  bind volume tmpfs type source src target dst destination readonly published protocol mode spread node.role node.hostname
  node.labels desired-state latest alpine cmd-shell sha256 services tasks left-out password-left-out
  bin etc home lib log mnt opt proc root run secrets srv sys tmp usr var null share html index.html hosts passwd
  os-release resolv.conf docker.sock daemon.json yml yaml txt conf redis-server redis-cli psql pg_isready addr route link table eth0 http_code eof end hello world
  2375 2376 2377 3306 4789 5432 6379 7946 8080 9090`;

const small = String.raw`(?:0|[1-9]\d{0,2})`;
/** Numbers below 1,000 in other forms: versions and addresses, round numbers, amounts with a unit, and permissions. */
const measure = new RegExp(
  String.raw`^(?:v?${small}(?:\.\d{1,3})*(?:-alpine|-slim)?|${small}0{2,3}|(?:\d{1,4}(?:\.\d+)?(?:[mun]?s|[hd]|[kmg]i?b?))+|0[4-7][0-7]{2})$`,
  'i',
);

/** A join token or an unlock key. Its start tells the lab's from a real swarm's, even if the rest was mistyped. */
export const swarmKey = /SWM(?:TKN|KEY)-1-[\w+/-]*/g;
const startOf = (key: string): string => key.slice(0, 17);

/** Where a text gives a password, as opposed to using the same word in a sentence or as a command. */
const givenValue = /(?:(\w+)(?:=|: )|\b(?:echo|printf)(?: -n)? | -p ?)["']?([a-z]+)(?![\w-])/gi;
const passwordsGivenIn = (text: string): string[] =>
  [...text.matchAll(givenValue)].flatMap(([, name, word]) => (name === undefined || isPasswordName(name) ? word! : []));

/** Tells the words that give nothing away, given the texts that they're in. */
export class PublicWords {
  readonly #names: Vocabulary;
  readonly #all: Vocabulary;
  readonly #declared: Declared;
  readonly #keys: ReadonlySet<string>;

  /**
   * @param texts those that are searched, for the names in them
   * @param supplied the texts that came with the page, such as its lesson
   * @param names further names, such as the paths of files
   */
  constructor(texts: readonly string[], supplied: readonly string[], names: readonly string[]) {
    const lesson = [...new Set(supplied)].flatMap(wordsOf);
    const own = [...namesIn(texts), ...names.flatMap(wordsOf)];
    const lessonWords = new Vocabulary(lesson);
    this.#names = new Vocabulary(own);
    this.#all = new Vocabulary([...lesson, ...own, ...wordsOf(`${product.docker} ${product.others} ${commonWords}`)]);
    const none = new Set<string>();
    this.#keys = new Set(supplied.flatMap((text) => text.match(swarmKey) ?? []).map(startOf));
    const values = new Vocabulary(supplied.flatMap(passwordsGivenIn));
    const isGiven = (word: string): boolean => {
      const known = /^[a-z]+$/i.test(word) ? values : lessonWords;
      // A short password that is one typo from some word of the lesson is likelier to be one's own.
      return word.length > 5 ? known.resembles(word) : known.has(word);
    };
    const isFromLesson = (value: string): boolean => lesson.length > 0 && wordsOf(value).every(isGiven);
    this.#declared = { hosts: new Set(own), ports: none, paths: none, isFromLesson };
  }

  /** Whether it's one of the public words as it stands. */
  has(word: string): boolean {
    return this.#all.has(word);
  }

  /** Whether a join token or an unlock key is the lab's own, or too short to be anyone's. */
  isLabsKey(key: string): boolean {
    return key === startOf(key) || this.#keys.has(startOf(key));
  }

  isName(word: string): boolean {
    return this.#names.has(word);
  }

  /** @param name that of the setting which has the value */
  isHarmless(value: string, name = ''): boolean {
    if (isPasswordName(name)) return isHarmless(value, this.#declared, name);
    return wordsOf(value).every((word) => this.#isPublic(word) || this.#isJoined(word));
  }

  #isPublic(word: string): boolean {
    return (
      /^\w{1,2}$/.test(word) ||
      this.#all.has(word) ||
      measure.test(word) ||
      isHarmless(word, this.#declared) ||
      // The keyboard may have been set to Korean, or to full-width letters.
      this.#all.resembles(latinKeys(word).normalize('NFKC'))
    );
  }

  /** `shop_web.1` and `tasks.web` are made of names, and `dockerservice` lacks a space. */
  #isJoined(word: string): boolean {
    const parts = word.split(/[._]/);
    if (parts.length > 1) return parts.some((part) => this.isName(part)) && parts.every((part) => this.#isPublic(part));
    const [, rest] = /^(?:docker|service|node|stack|swarm|create)-*(.+)/.exec(word) ?? [];
    return rest !== undefined && /^[a-z]/.test(rest) && this.#all.has(rest);
  }
}

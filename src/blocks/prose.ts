import type { Block, BlockCommand } from './page.ts';

/* What the sentence before a block, or a comment in it, says about running it. */

const mention = (host: string): string => `(?<![\\w-])${host.replaceAll('.', '\\.')}(?![\\w-])`;

/** The only host that a text names, or those that it lists together. Empty if it names several in other ways. */
export function hostsListedIn(text: string, hosts: readonly string[]): string[] {
  const named = hosts.filter((host) => new RegExp(mention(host), 'i').test(text));
  if (named.length < 2) return named;
  const any = `(?:${named.map(mention).join('|')})`;
  const list = new RegExp(`${any}(?:(?:,|,? and|[와과]| 및) ?${any}){${named.length - 1}}`, 'i');
  return list.test(text) ? named : [];
}

/** The one host that a text says to work on: "on worker1", "worker1에서", or only its name. */
export function hostInProse(text: string, hosts: readonly string[]): string | undefined {
  const named = hosts.filter((host) => {
    const name = mention(host);
    const phrase = `\\b(?:on|from|into|to|ssh) (?:the )?(?:(?:node|host|server|machine) )?${name}|${name}\\)? ?(?:노드|서버|호스트)?(?:에서|[에로] ?접속)|^\\W*${name}\\W*(?:node|노드)?\\W*$`;
    return new RegExp(phrase, 'i').test(text);
  });
  return named.length === 1 ? named[0] : undefined;
}

/** Whether a text says to work on a host with some role, without naming it: "back on the manager", "워커에서". */
export const namesRole = (text: string, role: 'manager' | 'worker'): boolean =>
  new RegExp(
    `\\b(?:on|from|into|to) (?:\\w+ ){0,3}(?:ROLE)s?(?![\\w-])|(?:ROLE)(?: ?(?:노드|서버))?(?:에서|[에로] ?(?:접속|돌아))`.replaceAll(
      'ROLE',
      role === 'manager' ? 'manager|master|leader|매니저|마스터' : 'worker|워커',
    ),
    'i',
  ).test(text);

/** Whether a text sends the reader to wherever a task is: "on the node that runs it". */
export const namesTaskHost = (text: string): boolean =>
  /\b(?:node|host|machine|server) (?:that|where|which|on which|running)\b|(?:실행|떠 ?있|배치)[^.]{0,8} (?:노드|호스트|서버)/i.test(
    text,
  );

/** Whether a text speaks of several hosts at all. */
export const hasSeveralHosts = (text: string): boolean =>
  /\b(?:each|every|both|all|remaining|workers|nodes|servers|machines)\b|각각|각 |모든|모두|나머지|들에/i.test(text);

/** The group that a text says to run something on, as in "on both workers". */
export function groupInProse(text: string): 'workers' | 'all' | undefined {
  const [, words = ''] =
    /\bon (?:each|every|both|all)\b((?: \w+){1,4})/i.exec(text) ?? /(?=.*(?:각|모든|모두))(.*)에서/.exec(text) ?? [];
  if (/worker|워커/i.test(words)) return 'workers';
  return /node|host|machine|server|노드|호스트|서버/i.test(words) && !/manager|매니저/i.test(words) ? 'all' : undefined;
}

/** Whether the page offers a command in place of the one before it: its sentence or comment begins with "Or". */
export const isAlternative = ({ lead }: Block, { comment }: BlockCommand): boolean =>
  [lead, comment].some((text) => /(?:^\W*?|[.!?] )(?:(?:or|alternatively)\b|또는|혹은)/i.test(text));

/** Whether the page says that only some readers need a command: it's an alternative, or its sentence begins with "If". */
export const isOptional = (block: Block, command: BlockCommand): boolean =>
  isAlternative(block, command) ||
  [block.lead, command.comment].some((text) =>
    /(?:^\W*?|[.!?] )(?:if|unless|in case)\b|않았다면|없다면|않은 경우|없는 경우/i.test(text),
  );

const lastSentence = (text: string): string => /[^.!]*[.:!]?$/.exec(text)![0];

const warning =
  /(?<!\b(?:you|we) )\b(?:do not|don['’]t|never) (?:ever )?(?:run|do|try) (?:this|these|the following)\b|(?:실행|이렇게 |따라 ?)하지 (?:마|말(?!고))/i;
/** It only says where or when: "Never run this on a worker", "뜨기 전에는 실행하지 마세요". */
const qualification =
  /\b(?:this|these|following)(?: commands?)? (?:on|in|from|against|as (?:root|an?)|until|before|unless|while|without|yet|twice|again|more than|if|when)\b|(?:(?:에서|전에|까지|동안|때|없이)[는은]?|두 번|다시|아직)(?: 절대로?)? ?(?:실행|이렇게 |따라 ?)하지/i;
/** A lab isn't production, wherever the sentence mentions that. */
const production = /\b(?:in|on|against) (?:an? |your )?(?:prod|live|real)|운영|프로덕션/i;

/** Whether the page shows a block as something not to do, even in a lab. Nothing runs it unless the reader does. */
export function isDiscouraged({ lead }: Block): boolean {
  const sentence = lastSentence(lead);
  return warning.test(sentence) && !qualification.test(sentence) && !production.test(sentence);
}

/** Whether the last sentence before a block says that it fails, rather than what would fail without it. */
export const announcesFailure = ({ lead }: Block): boolean =>
  /(?:(?:will|should|['’]ll) (?:fail|(?:get|see) an error)|(?:에러|오류)가 (?:발생(?:합|한|해요)|납|난|나요)|실패(?:합|한다|해요))[^.!]*(?:\. Try it[^.!]*)?[.:!]?$/i.test(
    lead,
  ) && !/(?:\botherwise\b|\bor\b|\bunless\b|않으면|없으면)[^.!]*[.:!]?$/i.test(lead);

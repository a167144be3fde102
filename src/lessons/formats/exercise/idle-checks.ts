import { languages, say, text, type Text } from '../../../i18n/text.ts';
import type { View } from '../../../lab/index.ts';
import { nearest } from '../../../text/nearest.ts';
import { withParts, type Predicate } from '../../checks/predicate.ts';
import type { Step } from '../../model/schema.ts';

/* Checks that the solution meets, but that a reader would also meet without doing what the author asks. */

export const onlyQuestionLeft: Text = {
  ko: '명령을 실행하지 않아도 질문 말고는 모두 맞아요. 풀이가 바꾸는 것을 확인하는 조건을 추가하세요',
  en: 'all but the question hold before the reader has run anything. Add a check for what the solution changes',
};
const neverExists: Text = {
  ko: '이 실습에는 {name} {kind|이/가} 없어요. 혹시 "{meant}" 아닌가요? 이름이 맞다면 이 단계의 목표에도 적어 주세요',
  en: 'this lab never has a {kind} {name}. Did you mean "{meant}"? If the name is right, mention it in the step\'s goal',
};

const kinds = {
  service: text('서비스', 'service'),
  stack: text('스택', 'stack'),
  secret: text('시크릿', 'secret'),
  config: text('컨피그', 'config'),
  network: text('네트워크', 'network'),
  volume: text('볼륨', 'volume'),
  container: text('컨테이너', 'container'),
};
type Kind = keyof typeof kinds;

/** The subjects and fields of checks whose value is the name of such an object. */
const kindNamedBy: Readonly<Record<string, Kind>> = {
  ...Object.fromEntries(Object.keys(kinds).map((kind) => [kind, kind as Kind])),
  tasks: 'service',
  requests: 'service',
  proxy: 'service',
  database: 'service',
  'shares-network-with': 'service',
  'without-secret': 'secret',
  'without-config': 'config',
};

/** The names of all that has existed in a lab. */
export class KnownNames {
  readonly #names = new Map(Object.keys(kinds).map((kind) => [kind, new Set<string>()]));

  /** Call this with every view. */
  note({ swarm, otherSwarms = [], hosts, containers }: View): void {
    const add = (kind: Kind, objects: Readonly<Record<string, { readonly name: string }>>): void => {
      for (const { name } of Object.values(objects)) this.#names.get(kind)!.add(name);
    };
    for (const each of swarm ? [swarm, ...otherSwarms] : otherSwarms) {
      add('service', each.services);
      add('secret', each.secrets);
      add('config', each.configs);
      add('network', each.networks);
      for (const { spec } of Object.values(each.services)) {
        const stack = spec.Labels?.['com.docker.stack.namespace'];
        if (stack !== undefined) this.#names.get('stack')!.add(stack);
      }
    }
    add('container', containers);
    for (const { volumes } of Object.values(hosts)) for (const name of volumes) this.#names.get('volume')!.add(name);
  }

  /**
   * A check that something is gone, or doesn't happen, always holds if the name is misspelled. A name in the step's goal
   * is meant as it's written: it may be one that the reader must not use.
   */
  misspelledIn(check: Predicate, { goal }: Step): Text[] {
    const inGoal = languages.flatMap((language) => goal[language].match(/[\w.-]*\w/g) ?? []);
    return withParts(check).flatMap(({ call }) =>
      // A call's first two arguments are the values of its subject and its field.
      (call?.kind.split('.') ?? []).flatMap((word, i) => {
        const [kind, name] = [kindNamedBy[word], call!.args[i]];
        if (kind === undefined || typeof name !== 'string' || inGoal.includes(name)) return [];
        const known = this.#names.get(kind)!;
        const meant = known.has(name) ? undefined : nearest(name, [...known]);
        return meant === undefined ? [] : say(neverExists, { kind: kinds[kind], name, meant });
      }),
    );
  }
}

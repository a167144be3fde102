import { particle } from '../../../src/lessons/index.ts';

/* The style rules for all texts that learners read. */

/** Words that the texts avoid, by language. */
export const banned = {
  ko: /레플리카셋|파드|떼(?![고어는면서지])|마스터|슬레이브|바랍니다|습니다|되어지|에 의해|당신|여러분|이\(가\)|을\(를\)|은\(는\)|쉽게|간단히|무료|!/,
  en: /\b(simply|just(?! any)|easy|easily|oops|master|slave|pods?|replicasets?|free)\b|!/i,
};

const pairs = ['이/가', '을/를', '은/는', '과/와', '으로/로', '이에요/예요', '이라는/라는', '이고/고', '이나/나'];
const particlesInText =
  /(?:`([^`]+)`|(?<![\w`/-])([A-Za-z][\w./:=-]*|\d+))(이에요|예요|이라는|라는|으로|로|이|가|을|를|은|는|과|와)(?=[\s.,?])/g;

const typedNames =
  /(?<![\w`./:-])(?:swarm-(?:manager|worker)\d*|[a-z][a-z\d-]*_\w+|[\w-]+\.(?:ya?ml|txt|conf)|[a-z][\w/-]*:\d[\w.-]*)(?![\w`])/g;

/** Names of hosts, services, files and images that are not marked as code. */
export const unmarkedNames = (text: string): string[] => text.replace(/`[^`]*`/g, '``').match(typedNames) ?? [];

/** Korean particles after code, names and numbers that do not fit the pronunciation. */
export function wrongParticles(text: string): string[] {
  return [...text.matchAll(particlesInText)].flatMap(([whole, code, bare, used = '']) => {
    const [consonant = '', vowel = ''] = pairs.find((pair) => pair.split('/').includes(used))?.split('/') ?? [];
    return particle(code ?? bare ?? '', consonant, vowel) === used ? [] : [whole];
  });
}

import { randomInt } from 'node:crypto';
import type { Language } from '../../../i18n/text.ts';

/* Names of classes and learners. */

/** Short words that are easy to hear, spell and type. */
const [qualities, things] = [
  'amber bold brave bright calm clear clever cool crisp early easy fair fast fine fresh gentle glad gold grand green happy high honest jolly kind lively lucky mellow merry mild neat new noble pink plain polite proud quick quiet rapid ready red rich round royal safe sharp shiny silent silver simple smart smooth snowy soft solid steady strong sunny super swift tidy warm wise',
  'apple arrow basket beach bell bird boat book bridge brook cabin candle castle cherry cloud coast comet coral desert dolphin drum engine falcon field flower forest fountain garden harbor hill island kite lake lantern lemon maple meadow melon mirror moon mountain ocean orange otter owl panda pearl piano pine planet pond rabbit rainbow river rocket sailor shell spring star stone sunset tiger train tulip window',
].map((words) => words.split(' ')) as [string[], string[]];

/** Two words and two digits, such as `calm-otter-47`. */
export const newCode = (): string =>
  `${qualities[randomInt(qualities.length)]}-${things[randomInt(things.length)]}-${randomInt(10, 100)}`;

const animals: Readonly<Record<Language, readonly string[]>> = {
  ko: '오소리 고래 가재 너구리 문어 수달 두루미 참새 물범 반달곰 꿀벌 노루 까치 담비 올빼미 제비 고등어 산양 해마 왜가리 청설모 거북 호랑이 갈매기 다람쥐 고슴도치 펭귄 돌고래 여우 토끼 사슴 부엉이 판다 코알라 기린 낙타 얼룩말 하마 수리 백로 비버 두더지 도마뱀 카멜레온 나비 잠자리 무당벌레 반딧불이 연어 송어 오징어 해파리 불가사리 소라 바다사자 북극곰 늑대 표범 치타 사자 코끼리 앵무새 공작 딱따구리'.split(
    ' ',
  ),
  en: 'Badger Whale Crayfish Raccoon Octopus Otter Crane Sparrow Seal Bear Bee Deer Magpie Marten Owl Swallow Mackerel Goral Seahorse Heron Squirrel Turtle Tiger Gull Chipmunk Hedgehog Penguin Dolphin Fox Rabbit Moose Puffin Panda Koala Giraffe Camel Zebra Hippo Eagle Egret Beaver Mole Lizard Chameleon Butterfly Dragonfly Ladybird Firefly Salmon Trout Squid Jellyfish Starfish Snail Walrus Llama Wolf Leopard Cheetah Lion Elephant Parrot Peacock Woodpecker'.split(
    ' ',
  ),
};

/** An animal whose name is free in the class; with a number once all are taken. */
export function animalFor(language: Language, taken: ReadonlySet<string>): string {
  for (let round = 1; ; round++) {
    const free = animals[language]
      .map((name) => (round === 1 ? name : `${name} ${round}`))
      .filter((name) => !taken.has(name));
    if (free.length > 0) return free[randomInt(free.length)]!;
  }
}

/** The name, with a number if another learner of the class has it. */
export function freeName(name: string, taken: ReadonlySet<string>): string {
  for (let n = 1; ; n++) {
    const next = n === 1 ? name : `${name} ${n}`;
    if (!taken.has(next)) return next;
  }
}

import type { TrafficFailure } from '../lab/index.ts';
import { say, type Text } from '../lessons/text.ts';
import type { App } from './app.ts';
import type { CauseDetails, Symptom } from './cause.ts';
import type { IncidentId } from './id.ts';
import type { Report } from './incident.ts';
import type { Names } from './names.ts';
import { pick } from './plan.ts';

/* What the learner is told: a title, a colleague's message and the facts about the application. None names a cause. */

interface Wording {
  readonly title: Text;
  readonly text: Text;
}

const wordings: Readonly<Record<TrafficFailure, Readonly<Record<Symptom['extent'], Wording>>>> = {
  refused: {
    all: {
      title: { en: 'Nobody can reach {app}', ko: '{app}에 접속할 수 없어요' },
      text: {
        en: "{users} say {app} won't open at all. When I try `{url}`, the connection is refused.",
        ko: '{app|이/가} 아예 안 열린다는 {users} 문의가 들어오고 있어요. `{url}` 주소로 접속해 보니 연결이 거부돼요.',
      },
    },
    some: {
      title: { en: "Some {users} can't reach {app}", ko: '일부 {users|이/가} {app}에 접속하지 못해요' },
      text: {
        en: 'Some {users} say {app} refuses the connection, while others have no trouble at all.',
        ko: '{app} 연결이 거부된다는 {users|이/가} 있는데, 아무 문제 없이 쓰는 분들도 있어요.',
      },
    },
  },
  'timed out': {
    all: {
      title: { en: '{app} never finishes loading', ko: '{app} 로딩이 끝나지 않아요' },
      text: {
        en: '{users} say {app} just keeps loading. I get the same at `{url}`.',
        ko: '{app|이/가} 계속 로딩만 한다는 {users} 문의가 들어오고 있어요. 저도 `{url}` 주소에서 똑같아요.',
      },
    },
    some: {
      title: { en: '{app} times out, but not every time', ko: '{app|이/가} 가끔 응답하지 않아요' },
      text: {
        en: '{users} say {app} hangs, and then sometimes works after a reload.',
        ko: '{app|이/가} 멈췄다가 새로 고침하면 되기도 한다는 {users} 문의가 들어오고 있어요.',
      },
    },
  },
  error: {
    all: {
      title: { en: '{app} shows only an error page', ko: '{app}에 오류 페이지만 떠요' },
      text: {
        en: '{users} are getting an error page instead of {app}. I get one at `{url}` too, every time.',
        ko: '{app} 대신 오류 페이지가 뜬다는 {users} 문의가 들어오고 있어요. 저도 `{url}` 주소를 열 때마다 오류가 나요.',
      },
    },
    some: {
      title: { en: '{app} shows an error now and then', ko: '{app}에 가끔 오류가 떠요' },
      text: {
        en: '{users} keep getting an error page from {app}, though a reload often helps.',
        ko: '{app}에서 자꾸 오류 페이지가 뜬다는 {users} 문의가 들어오고 있어요. 새로 고침하면 될 때도 많대요.',
      },
    },
  },
  'wrong page': {
    all: {
      title: { en: '{app} loads, but the content is wrong', ko: '{app|이/가} 열리지만 내용이 이상해요' },
      text: {
        en: "{users} say {app} opens, but it isn't showing what it should. `{url}` should list “{item}”, and it doesn't.",
        ko: '{app|이/가} 열리기는 하는데 내용이 이상하다는 {users} 문의가 들어오고 있어요. `{url}` 주소에 “{item}” 항목이 보여야 하는데 없어요.',
      },
    },
    some: {
      title: { en: '{app} sometimes shows the wrong content', ko: '{app} 내용이 가끔 이상해요' },
      text: {
        en: '{users} say {app} looks different from one reload to the next. Sometimes “{item}” is there, and sometimes not.',
        ko: '새로 고침할 때마다 {app} 내용이 달라진다는 {users} 문의가 들어오고 있어요. “{item}” 항목이 보였다 안 보였다 해요.',
      },
    },
  },
  certificate: {
    all: {
      title: { en: 'Browsers warn about {app}', ko: '{app}에 보안 경고가 떠요' },
      text: {
        en: "{users} get a security warning from their browser and can't open {app}. I get it at `{url}` too.",
        ko: '브라우저에 보안 경고가 떠서 {app|을/를} 열 수 없다는 {users} 문의가 들어오고 있어요. 저도 `{url}` 주소에서 똑같아요.',
      },
    },
    some: {
      title: { en: 'Browsers sometimes warn about {app}', ko: '{app}에 가끔 보안 경고가 떠요' },
      text: {
        en: 'Some {users} get a security warning from their browser when they open {app}.',
        ko: '{app|을/를} 열 때 브라우저에 보안 경고가 뜬다는 {users|이/가} 있어요.',
      },
    },
  },
};

/** For several causes whose symptoms mix. */
const mixed: Wording = {
  title: { en: '{app} is failing for many {users}', ko: '많은 {users|이/가} {app|을/를} 쓰지 못해요' },
  text: {
    en: "Complaints about {app} are pouring in, and the {users} don't all describe the same thing.",
    ko: '{app|이/가} 안 된다는 {users} 문의가 쏟아지는데, 말하는 증상이 조금씩 달라요.',
  },
};

const colleagues: readonly Omit<Report, 'text'>[] = [
  { author: { en: 'Alex Example', ko: '김예시' }, team: { en: 'Support', ko: '고객지원팀' } },
  { author: { en: 'Sam Sample', ko: '이보기' }, team: { en: 'Product', ko: '기획팀' } },
  { author: { en: 'Robin Placeholder', ko: '박견본' }, team: { en: 'QA', ko: 'QA팀' } },
];

const closings: readonly Text[] = [
  { en: 'Can you take a look?', ko: '한번 봐 주실래요?' },
  { en: "You're on call, right?", ko: '오늘 온콜 맞으시죠?' },
  { en: "Let me know when it's fixed.", ko: '복구되면 알려 주세요.' },
];

/**
 * The symptom that the message describes; undefined if it only says that requests fail. Several causes have one symptom
 * if the first fails all requests, or if all of them fail requests in the same way.
 */
export function reportedSymptom(causes: readonly CauseDetails[]): Symptom | undefined {
  const [first, ...others] = causes.map(({ symptom }) => symptom);
  if (others.length === 0) return first;
  if (first?.extent === 'all') {
    // A fault in the network or the swarm only shows as an error page if some server accepts the connection.
    const refusal = others.find(({ failure, extent }) => failure === 'refused' && extent === 'all');
    return (first.failure === 'error' && refusal) || first;
  }
  return others.find(({ extent }) => extent === 'all' && others.every(({ failure }) => failure === first?.failure));
}

const capitalized = ({ en, ko }: Text): Text => ({ en: en.charAt(0).toUpperCase() + en.slice(1), ko });

const joined = (texts: readonly Text[]): Text => ({
  en: texts.map(({ en }) => en).join(' '),
  ko: texts.map(({ ko }) => ko).join(' '),
});

export function reportOf(
  id: IncidentId,
  app: App,
  causes: readonly CauseDetails[],
  names: Names,
): { readonly title: Text; readonly report: Report } {
  const symptom = reportedSymptom(causes);
  const { title, text } = symptom ? wordings[symptom.failure][symptom.extent] : mixed;
  const values = { ...names, app: app.title, users: app.users, item: app.items[0] };
  const remark = causes.flatMap((cause) => cause.remark ?? []).slice(0, 1);
  return {
    title: capitalized(say(title, values)),
    report: {
      ...pick(id, 'colleague', colleagues),
      text: capitalized(say(joined([text, ...remark, pick(id, 'closing', closings)]), values)),
    },
  };
}

export function briefingOf(app: App, names: Names): Text {
  const services = Object.entries(app.tasks)
    .map(([key, count]) => `\`${app.name}_${key}\` × ${count}`)
    .join(', ');
  const text: Text = {
    en: '{app} is the stack `{stack}`, deployed from `{file}` on {manager}. It usually runs {services}. {users} connect to port {port} on all three nodes, and the front page lists “{item}” from the database.',
    ko: '{app|은/는} `{stack}` 스택이고, {manager}의 `{file}` 파일로 배포해요. 평소에는 {services} 구성으로 실행돼요. {users|은/는} 세 노드 모두의 {port}번 포트로 접속하고, 첫 페이지에는 데이터베이스에서 읽은 “{item}” 항목이 나와요.',
  };
  return capitalized(
    say(text, { ...names, app: app.title, users: capitalized(app.users), item: app.items[0], services }),
  );
}

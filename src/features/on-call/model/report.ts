import type { TrafficFailure } from '../../../lab/index.ts';
import { say, type Text } from '../../../i18n/text.ts';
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

const wordings: Readonly<Record<TrafficFailure, Readonly<Record<Symptom['extent'], readonly Wording[]>>>> = {
  refused: {
    all: [
      {
        title: { en: 'Nobody can reach {app}', ko: '{app}에 접속할 수 없어요' },
        text: {
          en: "{users} say {app} won't open at all. When I try `{url}`, the connection is refused.",
          ko: '{app|이/가} 아예 안 열린다는 {users} 문의가 들어오고 있어요. `{url}` 주소로 접속해 보니 연결이 거부돼요.',
        },
      },
      {
        title: { en: '{app} is unreachable', ko: '{app} 접속이 끊겼어요' },
        text: {
          en: 'When I open `{url}`, my browser says the connection was refused, and {users} are reporting the same.',
          ko: '브라우저에서 `{url}` 주소를 열면 연결이 거부됐다고 나와요. 같은 내용의 {users} 문의도 들어오고 있어요.',
        },
      },
    ],
    some: [
      {
        title: { en: "Some {users} can't reach {app}", ko: '일부 {users|이/가} {app}에 접속하지 못해요' },
        text: {
          en: 'Some {users} say {app} refuses the connection, while others have no trouble at all.',
          ko: '{app} 연결이 거부된다는 {users|이/가} 있는데, 아무 문제 없이 쓰는 분들도 있어요.',
        },
      },
      {
        title: { en: '{app} turns some {users} away', ko: '{app} 접속이 됐다 안 됐다 해요' },
        text: {
          en: '{app} opens fine for me, but several {users} have sent screenshots that say “connection refused”.',
          ko: '저는 {app|이/가} 잘 열리는데, “연결이 거부됨” 화면을 캡처해서 보내는 {users|이/가} 여럿 있어요.',
        },
      },
    ],
  },
  'timed out': {
    all: [
      {
        title: { en: '{app} never finishes loading', ko: '{app} 로딩이 끝나지 않아요' },
        text: {
          en: '{users} say {app} just keeps loading. I get the same at `{url}`.',
          ko: '{app|이/가} 계속 로딩만 한다는 {users} 문의가 들어오고 있어요. 저도 `{url}` 주소에서 똑같아요.',
        },
      },
    ],
    some: [
      {
        title: { en: '{app} times out, but not every time', ko: '{app|이/가} 가끔 응답하지 않아요' },
        text: {
          en: '{users} say {app} hangs, and then sometimes works after a reload.',
          ko: '{app|이/가} 멈췄다가 새로 고침하면 되기도 한다는 {users} 문의가 들어오고 있어요.',
        },
      },
      {
        title: { en: '{app} hangs for some {users}', ko: '일부 {users}의 {app} 로딩이 멈춰요' },
        text: {
          en: 'Sometimes {app} opens at once, and sometimes it loads until the browser gives up. Our {users} have noticed too.',
          ko: '{app|이/가} 바로 열릴 때도 있고, 로딩만 하다가 타임아웃이 날 때도 있어요. {users} 문의도 들어오기 시작했어요.',
        },
      },
    ],
  },
  error: {
    all: [
      {
        title: { en: '{app} shows only an error page', ko: '{app}에 오류 페이지만 떠요' },
        text: {
          en: '{users} are getting an error page instead of {app}. I get one at `{url}` too, every time.',
          ko: '{app} 대신 오류 페이지가 뜬다는 {users} 문의가 들어오고 있어요. 저도 `{url}` 주소를 열 때마다 오류가 나요.',
        },
      },
      {
        title: { en: 'Every request to {app} fails', ko: '{app} 요청이 모두 실패해요' },
        text: {
          en: "I just opened `{url}` and got a server error. Reloading doesn't help, and {users} are starting to write in.",
          ko: '방금 `{url}` 주소를 열었더니 서버 오류가 나요. 새로 고침해도 그대로이고, {users} 문의도 들어오기 시작했어요.',
        },
      },
      {
        title: { en: '{app} is down with a server error', ko: '{app|이/가} 서버 오류로 멈췄어요' },
        text: {
          en: 'Nobody can use {app} right now. It answers, but only with an error, whichever browser we try.',
          ko: '지금 아무도 {app|을/를} 쓰지 못해요. 응답은 오는데, 어느 브라우저로 열어도 오류만 나와요.',
        },
      },
    ],
    some: [
      {
        title: { en: '{app} shows an error now and then', ko: '{app}에 가끔 오류가 떠요' },
        text: {
          en: '{users} keep getting an error page from {app}, though a reload often helps.',
          ko: '{app}에서 자꾸 오류 페이지가 뜬다는 {users} 문의가 들어오고 있어요. 새로 고침하면 될 때도 많대요.',
        },
      },
      {
        title: { en: 'Some requests to {app} fail', ko: '{app} 요청이 일부 실패해요' },
        text: {
          en: 'I reloaded `{url}` a few times. It worked on some tries and gave a server error on others, and {users} see the same.',
          ko: '`{url}` 주소를 몇 번 새로 고침해 봤는데, 될 때도 있고 서버 오류가 날 때도 있어요. 같은 내용의 {users} 문의도 있고요.',
        },
      },
    ],
  },
  'wrong page': {
    all: [
      {
        title: { en: '{app} loads, but the content is wrong', ko: '{app|이/가} 열리지만 내용이 이상해요' },
        text: {
          en: "{users} say {app} opens, but it isn't showing what it should. `{url}` should list “{item}”, and it doesn't.",
          ko: '{app|이/가} 열리기는 하는데 내용이 이상하다는 {users} 문의가 들어오고 있어요. `{url}` 주소에 “{item}” 항목이 보여야 하는데 없어요.',
        },
      },
    ],
    some: [
      {
        title: { en: '{app} sometimes shows the wrong content', ko: '{app} 내용이 가끔 이상해요' },
        text: {
          en: '{users} say {app} looks different from one reload to the next. Sometimes “{item}” is there, and sometimes not.',
          ko: '새로 고침할 때마다 {app} 내용이 달라진다는 {users} 문의가 들어오고 있어요. “{item}” 항목이 보였다 안 보였다 해요.',
        },
      },
    ],
  },
  certificate: {
    all: [
      {
        title: { en: 'Browsers warn about {app}', ko: '{app}에 보안 경고가 떠요' },
        text: {
          en: "{users} get a security warning from their browser and can't open {app}. I get it at `{url}` too.",
          ko: '브라우저에 보안 경고가 떠서 {app|을/를} 열 수 없다는 {users} 문의가 들어오고 있어요. 저도 `{url}` 주소에서 똑같아요.',
        },
      },
    ],
    some: [
      {
        title: { en: 'Browsers sometimes warn about {app}', ko: '{app}에 가끔 보안 경고가 떠요' },
        text: {
          en: 'Some {users} get a security warning from their browser when they open {app}.',
          ko: '{app|을/를} 열 때 브라우저에 보안 경고가 뜬다는 {users|이/가} 있어요.',
        },
      },
    ],
  },
};

/** For several causes whose symptoms mix. */
const mixed: readonly Wording[] = [
  {
    title: { en: '{app} is failing for many {users}', ko: '많은 {users|이/가} {app|을/를} 쓰지 못해요' },
    text: {
      en: "Complaints about {app} are pouring in, and the {users} don't all describe the same thing.",
      ko: '{app|이/가} 안 된다는 {users} 문의가 쏟아지는데, 말하는 증상이 조금씩 달라요.',
    },
  },
  {
    title: { en: '{app} is failing in several ways', ko: '{app}에 여러 증상이 나타나요' },
    text: {
      en: "Something is badly wrong with {app}. We have a queue of complaints from {users}, and I can't find a pattern in them.",
      ko: '{app}에 뭔가 큰 문제가 생겼어요. {users} 문의가 쌓이고 있는데, 공통점을 못 찾겠어요.',
    },
  },
];

/** True of any outage. One fault can hide or change the symptom of another, so nothing more is certain for several. */
const general: readonly Wording[] = [
  {
    title: { en: '{app} is failing for many {users}', ko: '많은 {users|이/가} {app|을/를} 쓰지 못해요' },
    text: {
      en: "Complaints about {app} are pouring in. I haven't had time to read them, but many {users} can't use it.",
      ko: '{app|이/가} 안 된다는 {users} 문의가 쏟아지고 있어요. 아직 하나하나 읽어 보지는 못했어요.',
    },
  },
  {
    title: { en: 'The alert for {app} is firing', ko: '{app}에 장애 알림이 울렸어요' },
    text: {
      en: 'Our monitoring says that requests to {app} are failing, and {users} have started to write in.',
      ko: '{app} 요청이 실패하고 있다는 모니터링 알림이 왔어요. {users} 문의도 들어오기 시작했고요.',
    },
  },
];

const onlyRecords: readonly Wording[] = [
  {
    title: { en: '{users} have trouble with their {stored}', ko: '{stored} 내역이 제대로 보이지 않아요' },
    text: {
      en: "The front page of {app} looks fine to me, but {users} say they can't always get to their {stored}.",
      ko: '{app} 첫 페이지는 멀쩡해 보이는데, {stored} 내역이 안 보인다는 {users} 문의가 들어오고 있어요.',
    },
  },
];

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
 * The symptom that the message describes; undefined if it only says that requests fail. In version 1, several causes have
 * one symptom if the first fails all requests, or if all of them fail requests in the same way.
 */
export function reportedSymptom({ version }: IncidentId, causes: readonly CauseDetails[]): Symptom | undefined {
  const [first, ...others] = causes.map(({ symptom }) => symptom);
  if (others.length === 0) return first;
  if (version > 1) return undefined;
  if (first?.extent === 'all') {
    // A fault in the network or the swarm only shows as an error page if some server accepts the connection.
    const refusal = others.find(({ failure, extent }) => failure === 'refused' && extent === 'all');
    return (first.failure === 'error' && refusal) || first;
  }
  return others.find(({ extent }) => extent === 'all' && others.every(({ failure }) => failure === first?.failure));
}

function wordingsFor(id: IncidentId, causes: readonly CauseDetails[]): readonly Wording[] {
  const symptom = reportedSymptom(id, causes);
  if (!symptom) return id.version > 1 ? general : mixed;
  return symptom.isOnlyRecords ? onlyRecords : wordings[symptom.failure][symptom.extent];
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
  const { title, text } = pick(id, 'wording', wordingsFor(id, causes));
  const values = { ...names, app: app.title, users: app.users, item: app.items[0], stored: app.records ?? '' };
  const remarks = causes.find((cause) => cause.remarks)?.remarks;
  const remark = remarks ? [pick(id, 'remark', remarks)] : [];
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
  const records: Text = {
    en: 'They also save {stored} with a POST to `/{records}`, and a GET lists those. The folder `{folder}` is a Git repository. Another team needs the stack `{otherStack}` and the container `{container}`.',
    ko: '{stored} 내역은 `/{records}` 경로에 POST로 저장하고 GET으로 조회해요. `{folder}` 폴더는 Git으로 관리해요. `{otherStack}` 스택과 `{container}` 컨테이너는 다른 팀이 쓰고 있어요.',
  };
  const values = { app: app.title, users: capitalized(app.users), item: app.items[0], stored: app.records ?? '' };
  return capitalized(say(joined(app.records ? [text, records] : [text]), { ...names, ...values, services }));
}

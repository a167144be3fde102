import type { Part, Plan } from '../model/plan.ts';
import type { Course } from '../model/schedule.ts';
import { corePlan, corePlanId } from './core-plan.ts';
import { discussions } from './discussions.ts';
import { lunch, rest, welcome, why, wrapUp } from './parts.ts';

/** Without the last steps, of which one needs the lesson on health checks. */
const firstStack: Part = {
  lesson: 'stacks',
  steps: ['deploy', 'edit', 'drift', 'compose-keys', 'release'],
  who: 'everybody',
};

const fixedPlans: readonly Plan[] = [
  {
    id: 'hour',
    title: { ko: '한 시간', en: 'An hour' },
    aim: { ko: '장애가 나면 스웜이 어떻게 복구하는지 봐요.', en: 'See how a swarm repairs what breaks.' },
    minutes: 60,
    days: [
      [
        welcome(5),
        { talk: why, minutes: 5, asks: [discussions.oneServer] },
        { lesson: 'first-swarm', who: 'everybody' },
        { lesson: 'services-and-tasks', steps: ['create', 'find-it'], who: 'shown' },
        { lesson: 'self-healing', steps: ['kill-one', 'how-it-died'], who: 'everybody' },
        { lesson: 'rolling-updates', steps: ['before', 'update'], who: 'everybody', late: 'all' },
        { talk: wrapUp, minutes: 5, asks: [discussions.repairs] },
      ],
    ],
  },
  {
    id: 'three-hours',
    title: { ko: '세 시간', en: 'Three hours' },
    aim: {
      ko: '장애와 업데이트 중에도 서비스를 유지해 보고, 스택을 배포해요.',
      en: 'Keep a service running through failures and updates, then deploy a stack.',
    },
    minutes: 180,
    days: [
      [
        welcome(10),
        { talk: why, minutes: 5, asks: [discussions.oneServer] },
        { lesson: 'first-swarm', who: 'everybody' },
        { lesson: 'services-and-tasks', steps: ['create', 'find-it', 'mark-one', 'bad-image'], who: 'everybody' },
        { lesson: 'self-healing', who: 'pairs' },
        {
          lesson: 'node-failure',
          who: 'pairs',
          late: ['stop-engine', 'wont-start', 'cut-cable', 'why-down'],
        },
        { ...rest, minutes: 10 },
        { lesson: 'rolling-updates', who: 'everybody' },
        firstStack,
        { talk: wrapUp, minutes: 5, asks: [discussions.repairs] },
      ],
    ],
  },
  {
    id: 'half-day',
    title: { ko: '반나절', en: 'Half a day' },
    aim: {
      ko: '서비스를 운영하고 안전하게 업데이트한 뒤, Compose 파일을 스택으로 배포해요.',
      en: 'Run a service, update it safely, and deploy a Compose file as a stack.',
    },
    minutes: 240,
    days: [
      [
        welcome(10),
        { talk: why, minutes: 5, asks: [discussions.oneServer] },
        { lesson: 'first-swarm', who: 'everybody' },
        { lesson: 'services-and-tasks', steps: ['create', 'find-it', 'mark-one', 'bad-image'], who: 'everybody' },
        { lesson: 'service-modes', who: 'everybody', late: ['switch-mode', 'three-owners'] },
        rest,
        { lesson: 'self-healing', who: 'pairs' },
        {
          lesson: 'node-failure',
          who: 'pairs',
          late: ['stop-engine', 'wont-start', 'cut-cable', 'why-down'],
        },
        rest,
        { lesson: 'rolling-updates', who: 'everybody' },
        { lesson: 'failed-updates', steps: ['paused', 'rollback'], who: 'everybody', late: 'all' },
        firstStack,
        { talk: wrapUp, minutes: 10, asks: [discussions.staying, discussions.repairs] },
      ],
    ],
  },
  {
    id: 'two-days',
    title: { ko: '이틀', en: 'Two days' },
    aim: { ko: '스웜을 직접 운영해요.', en: 'Operate a swarm.' },
    minutes: 390,
    days: [
      [
        welcome(10),
        { talk: why, minutes: 5, asks: [discussions.oneServer] },
        { lesson: 'first-swarm', who: 'everybody' },
        { lesson: 'services-and-tasks', who: 'everybody' },
        { lesson: 'service-modes', who: 'everybody' },
        rest,
        { lesson: 'self-healing', who: 'pairs' },
        { lesson: 'node-failure', who: 'pairs' },
        { lesson: 'rebalancing', who: 'shown' },
        lunch,
        { lesson: 'rolling-updates', who: 'everybody' },
        { lesson: 'failed-updates', who: 'everybody', late: ['canary', 'continue'], fast: 'half-and-half' },
        rest,
        { lesson: 'health-checks', who: 'everybody' },
        { lesson: 'stacks', who: 'everybody', late: ['monday'] },
        { talk: wrapUp, minutes: 10, asks: [discussions.staying, discussions.repairs] },
      ],
      [
        welcome(5),
        { lesson: 'secrets', who: 'everybody' },
        { lesson: 'volumes', who: 'everybody', late: ['bind', 'no-sales'] },
        { lesson: 'ingress', who: 'everybody' },
        rest,
        { lesson: 'overlay-networks', who: 'everybody' },
        { lesson: 'nodes', who: 'pairs', fast: 'ghosts' },
        lunch,
        { lesson: 'placement', who: 'everybody', late: ['max', 'reserve'] },
        { lesson: 'quorum', who: 'pairs' },
        { ...rest, minutes: 10 },
        { lesson: 'voting-app', who: 'teams' },
        { talk: wrapUp, minutes: 5, asks: [discussions.token, discussions.atNight] },
      ],
    ],
  },
];

export const planIds = [...fixedPlans.map(({ id }) => id), corePlanId];

/** The plans of the page `teach/`, each with a page of its own, from the shortest to the longest. */
export const plansOf = (course: Course & { readonly core: readonly { readonly id: string }[] }): Plan[] =>
  [
    ...fixedPlans,
    corePlan(
      course,
      course.core.map(({ id }) => id),
    ),
  ].sort((a, b) => a.days.length - b.days.length || a.minutes - b.minutes);

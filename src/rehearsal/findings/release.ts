import { say } from '../../lessons/text.ts';
import type { BrokenRelease, Course } from '../types.ts';
import {
  at,
  downtimeSeconds,
  canOverlap,
  contentFor,
  seemsDatabase,
  isSingle,
  linesFor,
  runsOnce,
  tcpPorts,
  writesData,
  type Context,
  type Draft,
  type Rule,
} from './context.ts';

/* Findings about releases: requests that get lost, and broken images that nobody stops. */

/** Checks of images that do not speak HTTP on their ports. */
const checks: readonly (readonly [image: RegExp, test: string])[] = [
  [/postgres|postgis|timescale/, 'pg_isready -U postgres'],
  [/mariadb/, 'healthcheck.sh --connect --innodb_initialized'],
  [/mysql/, 'mysqladmin ping -h 127.0.0.1'],
  [/redis|valkey/, 'redis-cli ping'],
  [/mongo/, `mongosh --quiet --eval 'db.runCommand("ping").ok'`],
  [/rabbitmq/, 'rabbitmq-diagnostics -q ping'],
  // Its published ports are inputs, which seldom speak HTTP.
  [/logstash/, 'curl -fs http://localhost:9600/'],
  // These have no shell.
  [/(^|\/)(traefik:v?1[.\d]*|portainer(-ce|-ee)?(:[\d.]+|:latest)?)$/, 'COMMAND'],
];

/** A health check for a service; HTTP checks work in images with curl or wget. */
function checkFor(context: Context, service: string): object {
  const content = contentFor(context, service);
  const [port] = tcpPorts(content);
  const known = checks.find(([pattern]) => pattern.test(content.image ?? ''))?.[1];
  const url = `http://localhost:${port?.target ?? 80}/`;
  const isPathless = context.facts.pathlessPorts.includes(port?.published ?? 0);
  const request = isPathless
    ? `nc -z localhost ${port?.target ?? 80}`
    : `curl -fs ${url} || wget -qO- ${url} || exit 1`;
  const test = known ?? (port ? request : 'COMMAND');
  return { test, interval: '5s', start_period: '30s' };
}

const isChecked = (context: Context, service: string): boolean => {
  const { healthcheck } = contentFor(context, service);
  return healthcheck !== undefined && healthcheck.disable !== true;
};

const lostIn = ({ ports }: Course): number => ports.reduce((sum, { lost }) => sum + lost, 0);
const askedIn = ({ ports }: Course): number => ports.reduce((sum, { asked }) => sum + asked, 0);

const pauses = {
  'pause-for-data': {
    ko: '{S|은/는} 업데이트하는 동안 약 {seconds}초 멈춰요. 같은 데이터를 태스크 두 개가 함께 쓰면 안 되므로 이 순서가 맞아요. 이 서비스에 접속하는 프로그램이 다시 연결하는지 확인하세요.',
    en: '{S} is down for about {seconds} s during an update. That is right, because two tasks must not share its data. Check that its clients reconnect.',
  },
  'pause-for-database': {
    ko: '{S|은/는} 업데이트하는 동안 약 {seconds}초 멈춰요. 데이터베이스라면 태스크 두 개의 데이터가 서로 달라지므로 이 순서가 맞아요. 이 서비스에 접속하는 프로그램이 다시 연결하는지 확인하세요.',
    en: '{S} is down for about {seconds} s during an update. For a database that is right, because a second task would have other data. Check that its clients reconnect.',
  },
} as const;

/** Services that do not answer while they are updated. */
export const gaps: Rule = (context) =>
  (context.facts.release?.services ?? []).flatMap((course): Draft[] => {
    const { service, before, fewest, worst, firstLost = worst } = course;
    const [lost, asked] = [lostIn(course), askedIn(course)];
    const content = contentFor(context, service);
    if (before === 0 || (fewest > 0 && lost === 0) || runsOnce(context, service)) return [];
    const moment = { trial: 'release', at: firstLost };
    const requests =
      asked === 0
        ? ''
        : say({ ko: '(요청 {asked}개 중 {lost}개 실패)', en: ': {lost} of {asked} requests fail' }, { lost, asked });
    const values = { S: service, lost, asked, seconds: Math.ceil(downtimeSeconds(course)), requests };
    const check = isChecked(context, service) ? {} : { healthcheck: checkFor(context, service) };
    const { parallelism = 1 } = content.deploy?.update_config ?? {};
    if (fewest === 0 && parallelism > 0 && parallelism < before)
      return [
        {
          kind: 'ends-meanwhile',
          weight: asked > 0 ? 'serious' : 'note',
          ...at(context, service, 'image'),
          what: say(
            {
              ko: '{S}의 태스크는 차례로 교체되지만, 그사이 나머지 태스크도 멈춰요. 함께 업데이트되는 다른 서비스가 없어서일 수 있어요. 약 {seconds}초 동안 응답할 태스크가 없어요{requests}.',
              en: 'The tasks of {S} are replaced in turn, but the others fail meanwhile, perhaps for lack of a service that is updated too. For about {seconds} s none answers{requests}.',
            },
            values,
          ),
          lesson: 'self-healing#how-it-died',
          moment,
        },
      ];
    if (fewest === 0 && (writesData(context, service) || seemsDatabase(context, service))) {
      const kind = writesData(context, service) ? 'pause-for-data' : 'pause-for-database';
      return [
        {
          kind,
          weight: 'note',
          ...at(context, service, 'deploy.update_config.order', 'volumes'),
          what: say(pauses[kind], values),
          lesson: 'rolling-updates#policy',
          moment,
        },
      ];
    }
    if (fewest === 0)
      return [
        {
          kind: 'gap',
          weight: asked > 0 ? 'serious' : 'note',
          ...at(context, service, 'deploy.update_config.order', 'deploy.update_config', 'deploy.replicas', 'deploy'),
          what: say(
            isSingle(content)
              ? {
                  ko: '{S|은/는} 태스크가 하나뿐이고, 업데이트할 때 새 태스크보다 먼저 멈춰요. 약 {seconds}초 동안 응답할 태스크가 없어요{requests}.',
                  en: '{S} has one task, which stops before the new one starts. For about {seconds} s none answers{requests}.',
                }
              : {
                  ko: '{S}의 태스크가 업데이트 중에 모두 함께 멈춰요. 약 {seconds}초 동안 응답할 태스크가 없어요{requests}.',
                  en: 'An update stops all tasks of {S} together. For about {seconds} s none answers{requests}.',
                },
            values,
          ),
          ...(canOverlap(context, service)
            ? {
                cure: linesFor(service, {
                  ...check,
                  deploy: { update_config: { parallelism: 1, order: 'start-first' } },
                }),
              }
            : {}),
          lesson: 'rolling-updates#no-gap',
          moment,
        },
      ];
    const ofHost = tcpPorts(content).find(
      ({ mode, published }) => mode === 'host' && course.ports.some((each) => each.port === published && each.lost > 0),
    );
    if (ofHost)
      return [
        {
          kind: 'host-port',
          weight: 'note',
          ...at(context, service, `ports.${ofHost.published ?? ''}:`, 'ports'),
          what: say(
            {
              ko: '{S|은/는} {port}번 포트를 host 모드로 공개해서, 태스크를 교체하는 동안 그 노드는 응답하지 않아요. 업데이트하는 동안 요청 {asked}개 중 {lost}개가 실패해요. 앞단의 로드 밸런서가 다른 노드로 다시 요청하게 하세요.',
              en: '{S} publishes port {port} in host mode, so a node does not answer there while its task is replaced. {lost} of {asked} requests fail during an update. Let a load balancer in front try another node.',
            },
            { ...values, port: ofHost.published ?? '' },
          ),
          lesson: 'ingress#host-mode',
          moment,
        },
      ];
    if (isChecked(context, service))
      return [
        {
          kind: 'lost-requests',
          weight: 'note',
          ...at(context, service, 'healthcheck'),
          what: say(
            {
              ko: '{S}의 태스크가 계속 실행 중인데도, 업데이트하는 동안 요청 {asked}개 중 {lost}개가 실패해요.',
              en: 'Although tasks of {S} run all the time, {lost} of {asked} requests fail during an update.',
            },
            values,
          ),
          lesson: 'health-checks#safe-release',
          moment,
        },
      ];
    return [
      {
        kind: 'too-early',
        weight: 'serious',
        ...at(context, service, 'image'),
        what: say(
          {
            ko: '{S}에는 헬스 체크가 없어서, 새 태스크가 응답할 준비를 마치기 전에 요청을 받아요. 업데이트하는 동안 요청 {asked}개 중 {lost}개가 실패해요.',
            en: '{S} has no health check, so new tasks get requests before they can answer. {lost} of {asked} requests fail during an update.',
          },
          values,
        ),
        cure: linesFor(service, check),
        lesson: 'health-checks#safe-release',
        moment,
      },
    ];
  });

/** The settings that undo a release by themselves. */
function rollback(context: Context, service: string): object {
  const order = canOverlap(context, service) ? { order: 'start-first' } : {};
  return { deploy: { update_config: { ...order, failure_action: 'rollback' } } };
}

const failures = {
  exits: { ko: '바로 종료되면', en: 'ends at once' },
  silent: { ko: '응답하지 않으면', en: 'never answers' },
} as const;

function brokenFinding(context: Context, release: BrokenRelease): Draft[] {
  const { service, kind, outcome, left, before } = release;
  if (before === 0 || runsOnce(context, service)) return [];
  const values = { S: service, left, before, fails: failures[kind] };
  const moment = { trial: kind, at: release.at };
  const isVisited = tcpPorts(contentFor(context, service)).length > 0;
  if (outcome === 'stopped' && left < before)
    return [
      {
        kind: left === 0 ? 'broken-takes-down' : 'broken-stops',
        weight: left === 0 ? 'serious' : 'note',
        ...at(context, service, 'deploy.update_config.failure_action', 'deploy.update_config', 'deploy'),
        what: say(
          left === 0
            ? {
                ko: '{S}의 새 이미지가 {fails}, 업데이트는 멈추지만 남은 태스크가 없어요. 직접 롤백할 때까지 서비스가 중단돼요.',
                en: 'If the new image of {S} {fails}, the update stops, but no task is left. The service is down until somebody rolls it back.',
              }
            : {
                ko: '{S}의 새 이미지가 고장 나 있으면 업데이트가 중간에 멈추고, 직접 롤백할 때까지 태스크 {before}개 중 {left}개만 일해요.',
                en: 'If the new image of {S} is broken, the update stops half-way: {left} of {before} tasks work until somebody rolls it back.',
              },
          values,
        ),
        cure: linesFor(service, rollback(context, service)),
        lesson: 'failed-updates#automatic',
        moment,
      },
    ];
  if (outcome === 'unnoticed')
    return [
      {
        kind: 'broken-unnoticed',
        weight: isVisited ? 'serious' : 'note',
        ...at(context, service, 'healthcheck', 'image'),
        what: say(
          {
            ko: '{S}의 새 이미지가 실행은 되지만 응답하지 않아도 스웜은 알아채지 못하고, 잘 동작하던 태스크를 모두 바꿔요.',
            en: 'If the new image of {S} runs but never answers, the swarm does not notice, and replaces every task that works.',
          },
          values,
        ),
        cure: linesFor(service, { healthcheck: checkFor(context, service), ...rollback(context, service) }),
        lesson: 'health-checks#safe-release',
        moment,
      },
    ];
  return [];
}

/** Releases of broken images. A service that one kind takes down is not reported for the other one again. */
export const broken: Rule = (context) => {
  const found = context.facts.broken.flatMap((release) => brokenFinding(context, release));
  return found.filter(({ kind, service }, i) => found.findIndex((o) => o.kind === kind && o.service === service) === i);
};

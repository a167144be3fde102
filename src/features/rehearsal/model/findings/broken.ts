import { say } from '../../../../i18n/text.ts';
import type { BrokenRelease } from '../types.ts';
import { at, contentFor, linesFor, runningContent, setting, type Context, type Draft, type Rule } from './context.ts';
import { healthCheckFor } from './health-check.ts';
import { hasHealthCheck, runsOnce, tcpPorts } from './services.ts';

/* Findings about updates to a broken image. They are general, unless the running version has the safeguard. */

const texts = {
  exits: { ko: '시작하자마자 종료되면', en: 'crashes on start' },
  silent: { ko: '응답하지 않으면', en: 'never responds' },
  'broken-takes-down': {
    ko: '새 이미지가 {fails} 누군가 롤백할 때까지 {service|이/가} 중단돼요.',
    en: 'If a new image {fails}, {service} is down until someone rolls it back.',
  },
  'broken-stops': {
    ko: '새 이미지에 문제가 있으면 업데이트가 중간에 멈추고, 누군가 롤백할 때까지 {service}의 태스크가 모자란 채로 남아요.',
    en: 'If a new image is broken, the update pauses and {service} is short of tasks until someone rolls it back.',
  },
  'broken-unnoticed': {
    ko: '새 이미지가 {fails} 스웜이 알아채지 못하고 {service}의 정상 태스크를 모두 교체해요. 헬스 체크가 있어야 알아챌 수 있어요.',
    en: "If a new image {fails}, Swarm doesn't notice and replaces every working task of {service}. It needs a health check for that.",
  },
  rollback: {
    ko: '{service}의 업데이트가 실패하면 자동으로 롤백해요.',
    en: 'Roll back failed updates of {service} automatically.',
  },
};

const rollback = { deploy: { update_config: { failure_action: 'rollback' } } };

function brokenFinding(context: Context, release: BrokenRelease): Draft[] {
  const { service, outcome, left, before } = release;
  const [content, running = {}] = [contentFor(context, service), runningContent(context, service)];
  if (before === 0 || runsOnce(context, service) || !content.image) return [];
  const values = { service, fails: texts[release.kind] };
  const moment = { trial: release.kind, at: release.at };
  if (outcome === 'unnoticed')
    return [
      {
        kind: 'broken-unnoticed',
        isGeneral: hasHealthCheck(content) || !hasHealthCheck(running),
        weight: tcpPorts(content).length > 0 ? 'serious' : 'note',
        ...at(context, service, 'healthcheck', 'image'),
        what: say(texts['broken-unnoticed'], values),
        suggestion: linesFor(service, { healthcheck: healthCheckFor(context, service), ...rollback }),
        lesson: 'health-checks#safe-release',
        moment,
      },
    ];
  if (outcome !== 'stopped' || left >= before) return [];
  const kind = left === 0 ? 'broken-takes-down' : 'broken-stops';
  const [did, does] = [running, content].map(({ deploy }) => deploy?.update_config?.failure_action === 'rollback');
  return [
    {
      kind,
      isGeneral: !did || does === true,
      weight: left === 0 ? 'serious' : 'note',
      ...at(context, service, 'deploy.update_config.failure_action', 'deploy.update_config', 'deploy'),
      what: say(texts[kind], values),
      ...setting(service, rollback, say(texts.rollback, values)),
      lesson: 'failed-updates#automatic',
      moment,
    },
  ];
}

/** A service that both kinds of broken image affect in the same way is reported once. */
export const broken: Rule = (context) => {
  const found = new Map<string, Draft>();
  for (const finding of context.facts.broken.flatMap((release) => brokenFinding(context, release))) {
    const key = `${finding.kind} ${finding.service ?? ''}`;
    if (!found.has(key)) found.set(key, finding);
  }
  return [...found.values()];
};

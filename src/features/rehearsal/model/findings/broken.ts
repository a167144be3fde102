import { say } from '../../../../lessons/model/text.ts';
import type { BrokenRelease } from '../types.ts';
import { at, contentFor, joined, setting, type Context, type Draft, type Rule } from './context.ts';
import { healthCheckFor } from './health-check.ts';
import { canOverlap, hasReservations, runsOnce, tcpPorts } from './services.ts';

/* Findings about what would happen if a service were updated to a broken image. */

/** The settings with which a failed update undoes itself. */
function rollback(context: Context, service: string): object {
  const hasRoom = canOverlap(context, service) && !hasReservations(contentFor(context, service));
  return { deploy: { update_config: { ...(hasRoom ? { order: 'start-first' } : {}), failure_action: 'rollback' } } };
}

const failures = {
  exits: { ko: '시작하자마자 종료되면', en: 'crashes on start' },
  silent: { ko: '응답하지 않으면', en: 'never responds' },
} as const;

function brokenFinding(context: Context, release: BrokenRelease): Draft[] {
  const { service, kind, outcome, left, before } = release;
  if (before === 0 || runsOnce(context, service) || !context.content.services?.[service]) return [];
  const values = { S: service, fails: failures[kind] };
  const moment = { trial: kind, at: release.at };
  if (outcome === 'stopped' && left < before)
    return [
      {
        kind: left === 0 ? 'broken-takes-down' : 'broken-stops',
        weight: left === 0 ? 'serious' : 'note',
        ...at(context, service, 'deploy.update_config.failure_action', 'deploy.update_config', 'deploy'),
        what: say(
          left === 0
            ? {
                ko: '새 이미지가 {fails} 누군가 롤백할 때까지 {S|이/가} 중단돼요.',
                en: 'If a new image {fails}, {S} is down until someone rolls it back.',
              }
            : {
                ko: '새 이미지에 문제가 있으면 업데이트가 중간에 멈추고, 누군가 롤백할 때까지 {S}의 태스크가 모자란 채로 남아요.',
                en: 'If a new image is broken, the update pauses and {S} is short of tasks until someone rolls it back.',
              },
          values,
        ),
        ...setting(
          service,
          rollback(context, service),
          say(
            {
              ko: '{S}의 업데이트가 실패하면 자동으로 롤백해요.',
              en: 'Roll back failed updates of {S} automatically.',
            },
            values,
          ),
        ),
        lesson: 'failed-updates#automatic',
        moment,
      },
    ];
  if (outcome !== 'unnoticed') return [];
  const { healthcheck, isUsable, caveat } = healthCheckFor(context, service);
  const summary = {
    ko: '{S}에 헬스 체크를 넣고, 업데이트가 실패하면 자동으로 롤백해요.',
    en: 'Give {S} a health check, and roll back failed updates automatically.',
  };
  const { suggestion, proposal } = setting(
    service,
    { healthcheck, ...rollback(context, service) },
    joined(say(summary, values), caveat),
  );
  return [
    {
      kind: 'broken-unnoticed',
      weight: tcpPorts(contentFor(context, service)).length > 0 ? 'serious' : 'note',
      ...at(context, service, 'healthcheck', 'image'),
      what: say(
        {
          ko: '새 이미지가 {fails} 스웜이 알아채지 못하고 {S}의 정상 태스크를 모두 교체해요.',
          en: "If a new image {fails}, Swarm doesn't notice and replaces every working task of {S}.",
        },
        values,
      ),
      suggestion,
      ...(isUsable ? { proposal } : {}),
      lesson: 'health-checks#safe-release',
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

import type { ConditionRow } from './things.ts';
import { code, object, subject, topic, withParticle } from './parts.ts';

/* Conditions on health, leadership and where tasks run. */

export const stateRows: readonly ConditionRow[] = [
  [
    /^turnedAway\((.+)\)$/,
    (s) => ({
      ko: `${code(s)}의 태스크가 모두 실행 중일 때 거부된 요청`,
      en: `A request to ${code(s)} was refused while all its tasks were running`,
    }),
  ],
  [
    /^released\(([^,]+),.+\)$/,
    (s) => ({
      ko: `${code(s)}의 업데이트가 실패한 요청 없이 끝남`,
      en: `The update of ${code(s)} has ended without a failed request`,
    }),
  ],
  [
    /^underLoad\(([^,]+),.+\)$/,
    (s) => ({
      ko: `${withParticle(s, object)} 업데이트하는 동안 요청이 들어옴`,
      en: `Requests came in during the update of ${code(s)}`,
    }),
  ],
  [
    /^viaVip\(([^,]+),(.+)\)$/,
    (proxy, s) => ({
      ko: `${withParticle(proxy, subject)} ${code(s)}의 VIP로 요청을 전달`,
      en: `${code(proxy)} sends requests to the virtual IP of ${code(s)}`,
    }),
  ],
  [
    /^healthy\((.+)\)>=(\d+)$/,
    (s, n) => ({
      ko: `헬스 체크를 통과한 ${code(s)}의 태스크 ${n}개 이상`,
      en: n === '1' ? `A task of ${code(s)} is healthy` : `${n} or more tasks of ${code(s)} are healthy`,
    }),
  ],
  [
    /^fellIll\((.+)\)>=(\d+)$/,
    (s, n) => ({
      ko: `${code(s)}의 비정상(unhealthy) 태스크가 ${n}개 이상 교체됨`,
      en:
        n === '1'
          ? `An unhealthy task of ${code(s)} was replaced`
          : `${n} or more unhealthy tasks of ${code(s)} were replaced`,
    }),
  ],
  [
    /^detour\((.+)\)$/,
    (s) => ({
      ko: `태스크가 없는 노드를 거쳐 ${withParticle(s, subject)} 응답`,
      en: `${code(s)} has answered through a node that has none of its tasks`,
    }),
  ],
  [
    /^cured\((.+)\)$/,
    (s) => ({ ko: `${code(s)}의 비정상 태스크가 교체됨`, en: `The faulty task of ${code(s)} has been replaced` }),
  ],
  [
    /^kept\(([^,]+),not (.+)\)$/,
    (s, h) => ({
      ko: `${code(h)} 외의 노드에 있는 ${code(s)}의 태스크는 그대로`,
      en: `Tasks of ${code(s)} on other nodes than ${code(h)} are not replaced`,
    }),
  ],
  [
    /^leader!=(.+)$/,
    (h) => ({ ko: `${withParticle(h, subject)} 아닌 매니저가 리더`, en: `There is a leader other than ${code(h)}` }),
  ],
  [
    /^differ\((.+)\)$/,
    (s) => ({
      ko: `${code(s)}의 두 태스크가 서로 다른 페이지로 응답`,
      en: `Two tasks of ${code(s)} have answered with different pages`,
    }),
  ],
  [
    /^volumes\((.+)\)>=(\d+)$/,
    (v, n) => ({
      ko: `볼륨 ${withParticle(v, subject)} 있는 노드 ${n}대 이상`,
      en: n === '1' ? `A node has the volume ${code(v)}` : `${n} or more nodes have a volume ${code(v)}`,
    }),
  ],
  [
    /^bound\(([^,]+),(.+)->(.+)\)$/,
    (h, source, target) => ({
      ko: `${code(h)}의 ${withParticle(source, object)} ${code(target)}에 마운트한 컨테이너`,
      en: `A container on ${code(h)} mounts ${code(source)} at ${code(target)}`,
    }),
  ],
  [
    /^moved\((.+)\)$/,
    (s) => ({
      ko: `${withParticle(s, subject)} 다른 노드로 옮겨짐`,
      en: `${code(s)} has moved to another node`,
    }),
  ],
  [
    /^pinned\((.+)\)$/,
    (s) => ({
      ko: `${withParticle(s, subject)} 노드 하나에 고정됨`,
      en: `${code(s)} is pinned to one node`,
    }),
  ],
  [
    /^only\(([^,]+),(.+)\)$/,
    (s, constraint) => ({
      ko: `${withParticle(s, topic)} ${code(constraint)} 조건에 맞는 노드에만 배치될 수 있음`,
      en: `Constraints keep ${code(s)} on nodes with ${code(constraint)}`,
    }),
  ],
  [
    /^evicted\((.+)\)$/,
    (s) => ({
      ko: `${withParticle(s, subject)} 있던 노드는 더 이상 제약 조건에 맞지 않음`,
      en: `The node that ${code(s)} was on no longer meets its constraints`,
    }),
  ],
  [
    /^probes\(([^,]+)\)$/,
    (s) => ({ ko: `헬스 체크가 ${code(s)}의 서버를 확인`, en: `The health check asks the server of ${code(s)}` }),
  ],
  [
    /^probes\(([^,]+),(.+)\)$/,
    (s, path) => ({
      ko: `헬스 체크가 ${code(s)}의 ${withParticle(path, object)} 확인`,
      en: `The health check asks ${code(s)} for ${code(path)}`,
    }),
  ],
  [/^off\((.+)\)$/, (h) => ({ ko: `${code(h)}의 전원이 꺼져 있음`, en: `${code(h)} is switched off` })],
  [
    /^halted\((.+)\)$/,
    (h) => ({ ko: `${withParticle(h, topic)} 켜져 있고 엔진만 멈춤`, en: `Only the engine of ${code(h)} is stopped` }),
  ],
  [
    /^inUse\(([^,]+),(.+)\)$/,
    (h, v) => ({
      ko: `${code(h)}의 컨테이너가 볼륨 ${withParticle(v, object)} 사용`,
      en: `A container on ${code(h)} uses the volume ${code(v)}`,
    }),
  ],
];

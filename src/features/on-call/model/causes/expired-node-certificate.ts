import type { Cause } from '../cause.ts';
import { skipMinutes } from '../changes.ts';
import { rejoin } from '../rejoin.ts';
import { remarks } from '../remarks.ts';

export const expiredNodeCertificate: Cause = {
  id: 'expired-node-certificate',
  level: 3,
  isStubborn: true,
  lesson: 'operations',
  area: 'swarm',
  excludes: 'all',
  details: () => ({
    // As reported in moby/moby#42660.
    inject: {
      commands: [
        'docker swarm update --cert-expiry 24h && docker swarm ca --rotate -q',
        { host: '{worker}', line: 'systemctl stop docker docker.socket' },
        'sleep 40',
        skipMinutes(26 * 60),
        { host: '{worker}', line: 'systemctl start docker' },
      ],
    },
    history: [{ host: '{worker}', line: 'systemctl start docker' }],
    symptom: { failure: 'refused', extent: 'some' },
    remarks: remarks.maintenance,
    title: {
      en: "A node's certificate expired while it was away",
      ko: '노드가 빠져 있는 동안 노드 인증서가 만료됐어요',
    },
    event: {
      en: 'Docker starts on {worker} after 26 hours of maintenance. Its certificate was valid for 24.',
      ko: '26시간의 점검이 끝나고 {worker}의 Docker가 시작돼요. 인증서의 유효 기간은 24시간이었어요.',
    },
    explanation: {
      en: 'Nodes renew their certificates through a manager, and prove who they are with the old one. The certificate of {worker} expired while its engine was stopped, so it could neither connect nor renew. Only a join token gets it a new one.',
      ko: '노드는 기존 인증서로 신원을 증명하고 매니저에게서 새 인증서를 받아요. {worker}의 인증서는 엔진이 멈춰 있는 동안 만료돼서 접속도 갱신도 할 수 없었어요. 새 인증서를 받으려면 참가 토큰으로 다시 참가해야 해요.',
    },
    prevention: {
      en: 'Keep `--cert-expiry` well above the longest time for which a node may be off.',
      ko: '`--cert-expiry`는 노드가 꺼져 있을 수 있는 가장 긴 시간보다 넉넉하게 잡으세요.',
    },
    hints: [
      {
        en: 'Check the nodes. If one is down, log in to it and find out why.',
        ko: '노드 상태를 확인하세요. 다운된 노드가 있으면 접속해서 이유를 찾아보세요.',
      },
      {
        en: 'The swarm certificate of {worker} has expired. The node has to leave and join again.',
        ko: '{worker}의 스웜 인증서가 만료됐어요. 스웜에서 나갔다가 다시 참가해야 해요.',
      },
    ],
    diagnosis: [
      { run: 'docker node ls', purpose: { en: 'Find the node that is down.', ko: '다운된 노드를 찾아요.' } },
      {
        run: { host: '{worker}', line: 'journalctl -u docker -g certificate -n 3 --no-pager' },
        purpose: { en: "Read why it can't connect.", ko: '접속하지 못하는 이유를 읽어요.' },
      },
    ],
    evidence: 'certificate.*(has expired|not valid after)|expired certificate',
    repairs: [
      {
        name: { en: 'Join the node again.', ko: '노드를 다시 참가시키세요.' },
        commands: [
          { host: '{worker}', line: 'docker swarm leave --force' },
          'docker node rm {worker}',
          rejoin('{worker}'),
        ],
      },
    ],
    workarounds: [[{ host: '{worker}', line: 'docker swarm leave --force' }, rejoin('{worker}')]],
  }),
};

import type { Cause } from '../cause.ts';
import { rejoin } from '../rejoin.ts';
import { remarks } from '../remarks.ts';

export const workerLeftSwarm: Cause = {
  id: 'worker-left-swarm',
  level: 2,
  isStubborn: true,
  lesson: 'nodes',
  area: 'node',
  details: () => ({
    inject: { commands: [{ host: '{worker}', line: 'docker swarm leave' }] },
    history: [
      { host: '{worker}', line: 'docker ps' },
      { host: '{worker}', line: 'docker swarm leave' },
    ],
    symptom: { failure: 'refused', extent: 'some' },
    remarks: remarks.cleanUp,
    title: { en: 'A worker left the swarm', ko: '워커 한 대가 스웜에서 빠졌어요' },
    event: {
      en: 'Someone who meant to retire a test server runs `docker swarm leave` on {worker}.',
      ko: '테스트 서버를 정리하려던 사람이 {worker}에서 `docker swarm leave`를 실행해요.',
    },
    explanation: {
      en: "A node that has left stays in `docker node ls` as `Down`, exactly like one that has crashed. But Docker was still running on {worker}, outside the swarm, so it no longer served the published port. Restarting doesn't help, because leaving deletes the node's identity: it has to join again as a new node.",
      ko: '스웜을 떠난 노드는 고장 난 노드와 똑같이 `docker node ls`에 `Down`으로 남아요. {worker}의 Docker는 실행 중이었지만 스웜 밖에 있어서 공개한 포트에 응답하지 않았어요. 떠날 때 노드의 인증서가 지워지기 때문에 재시작해도 소용없고, 새 노드로 다시 참가해야 해요.',
    },
    prevention: {
      en: 'Check the host name before you run `docker swarm leave`, which asks a worker for no confirmation. A load balancer with health checks keeps users away from a node that is gone.',
      ko: '워커에서는 `docker swarm leave`가 확인 없이 실행되니 호스트 이름부터 확인하세요. 헬스 체크를 하는 로드 밸런서를 두면 빠진 노드로는 요청이 가지 않아요.',
    },
    hints: [
      {
        en: "Users connect to all three nodes. Compare the manager's view of each node with that host's own.",
        ko: '사용자는 세 노드 모두로 접속해요. 매니저가 보는 노드 상태와 그 호스트에서 본 상태를 비교해 보세요.',
      },
      {
        en: "Docker is running on {worker}, but `docker info` there shows that it isn't in a swarm.",
        ko: '{worker}에서 Docker는 실행 중이지만, `docker info`를 보면 스웜에 속해 있지 않아요.',
      },
    ],
    diagnosis: [
      { run: 'docker node ls', purpose: { en: 'Find the node that is down.', ko: '다운된 노드를 찾아요.' } },
      {
        run: { host: '{worker}', line: 'docker info | grep Swarm' },
        purpose: { en: 'Ask that host whether it is in a swarm.', ko: '그 호스트가 스웜에 속해 있는지 확인해요.' },
      },
    ],
    evidence: 'Swarm: inactive|not part of a swarm',
    repairs: [
      {
        name: {
          en: "Remove the node's old entry, and join it again.",
          ko: '예전 노드 항목을 삭제하고 다시 참가시키세요.',
        },
        commands: ['docker node rm {worker}', rejoin('{worker}')],
      },
    ],
    workarounds: [[rejoin('{worker}')]],
  }),
};

import type { Cause } from '../cause.ts';
import { remarks } from '../remarks.ts';

export const stoppedEngine: Cause = {
  id: 'stopped-engine',
  level: 1,
  lesson: 'node-failure',
  area: 'node',
  details: () => ({
    inject: { commands: [{ host: '{worker}', line: 'systemctl stop docker docker.socket' }] },
    history: [
      { host: '{worker}', line: 'systemctl stop docker docker.socket' },
      { host: '{worker}', line: 'du -sh /var/lib/docker' },
    ],
    symptom: { failure: 'refused', extent: 'some' },
    remarks: remarks.maintenance,
    title: { en: 'Docker was left stopped on a worker', ko: '워커의 Docker를 멈춘 채로 두었어요' },
    event: {
      en: 'Docker is stopped on {worker} for maintenance, and nobody starts it again.',
      ko: '점검하려고 {worker}의 Docker를 멈춘 뒤 아무도 다시 시작하지 않아요.',
    },
    explanation: {
      en: "The manager marked {worker} `Down` and moved its replicated tasks to the other nodes, so the services looked complete. But Swarm can't move an address. Users kept connecting to that node, where nothing served the published port without Docker.",
      ko: '매니저가 {worker|을/를} `Down`으로 표시하고 복제 모드 태스크를 다른 노드로 옮겨서, 서비스는 멀쩡해 보였어요. 하지만 스웜이 주소까지 옮겨 주지는 않아요. 사용자는 계속 그 노드로 접속했고, Docker가 없으니 공개한 포트에서 아무도 응답하지 않았어요.',
    },
    prevention: {
      en: 'Put a load balancer with health checks in front of the nodes, and alert on any node that is `Down`.',
      ko: '노드 앞에 헬스 체크를 하는 로드 밸런서를 두고, `Down`인 노드가 생기면 알림을 보내세요.',
    },
    hints: [
      {
        en: 'Users connect to all three nodes. Are all three in good shape?',
        ko: '사용자는 세 노드 모두로 접속해요. 세 노드가 다 정상인가요?',
      },
      {
        en: "{worker} is `Down`, but the host itself is up. Check its Docker service from that host's terminal.",
        ko: '{worker|이/가} `Down`이지만 호스트는 켜져 있어요. 그 호스트의 터미널에서 Docker의 상태를 확인하세요.',
      },
    ],
    diagnosis: [
      { run: 'docker node ls', purpose: { en: 'Find the node that is down.', ko: '다운된 노드를 찾아요.' } },
      {
        run: { host: '{worker}', line: 'systemctl status docker' },
        purpose: { en: 'Check whether Docker is running there.', ko: '그 노드에서 Docker가 실행 중인지 확인해요.' },
      },
    ],
    evidence: 'Active: inactive|Cannot connect to the Docker daemon|Stopped docker\\.service',
    repairs: [
      {
        name: { en: 'Start Docker.', ko: 'Docker를 시작하세요.' },
        commands: [{ host: '{worker}', line: 'systemctl start docker' }],
      },
    ],
    workarounds: [
      ['ssh {worker} service docker restart'],
      [{ host: '{worker}', line: 'systemctl start docker.socket && docker ps' }],
    ],
  }),
};

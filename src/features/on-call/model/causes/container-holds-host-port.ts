import type { Cause } from '../cause.ts';
import { entryOf } from '../entry.ts';
import { remarks } from '../remarks.ts';

export const containerHoldsHostPort: Cause = {
  id: 'container-holds-host-port',
  level: 2,
  isStubborn: true,
  lesson: 'ingress',
  area: 'entry',
  excludes: ['swarm', 'node'],
  fits: (app) => entryOf(app).usesHostMode,
  details: () => ({
    inject: {
      commands: [
        {
          host: '{worker}',
          line: 'docker rm -f $(docker ps -qf name={proxy}) && docker run -d --name nginx-test --restart always -p {port}:80 nginx:1.27',
        },
      ],
    },
    symptom: { failure: 'wrong page', extent: 'some' },
    remarks: remarks.testing,
    title: {
      en: "A stray container held the proxy's port on one node",
      ko: '따로 띄운 컨테이너가 한 노드에서 프록시의 포트를 차지했어요',
    },
    event: {
      en: "Someone removes the proxy's container on {worker}, and starts a test container on port {port}.",
      ko: '누군가 {worker}에서 프록시 컨테이너를 지우고, {port}번 포트로 테스트 컨테이너를 띄워요.',
    },
    explanation: {
      en: "A host-mode port can be bound by only one container on each node. Swarm doesn't know about containers from `docker run`, so it kept starting tasks on {worker}, and each one failed. Meanwhile, users who reached that node got the test container's page.",
      ko: '호스트 모드 포트는 노드마다 컨테이너 하나만 쓸 수 있어요. 스웜은 `docker run`으로 띄운 컨테이너를 모르기 때문에 {worker}에 태스크를 계속 만들었고, 그때마다 실패했어요. 그동안 이 노드로 접속한 사용자는 테스트 컨테이너의 페이지를 받았어요.',
    },
    prevention: {
      en: "Don't start containers by hand on production nodes. Alert when a service runs fewer tasks than it should.",
      ko: '운영 노드에서는 컨테이너를 직접 띄우지 마세요. 서비스의 태스크 수가 모자라면 알림이 오게 하세요.',
    },
    hints: [
      {
        en: "One service is a task short. Read that task's full error message.",
        ko: '태스크가 하나 모자란 서비스가 있어요. 그 태스크의 오류 메시지를 끝까지 읽어 보세요.',
      },
      {
        en: 'Something outside Swarm is using port {port} on {worker}. Run `docker ps` there.',
        ko: '{worker}에서 스웜이 관리하지 않는 무언가가 {port}번 포트를 쓰고 있어요. 그 노드에서 `docker ps`를 실행해 보세요.',
      },
    ],
    diagnosis: [
      {
        run: 'docker service ps --no-trunc {proxy}',
        purpose: { en: 'See why the task fails, and on which node.', ko: '태스크가 어느 노드에서 왜 실패하는지 봐요.' },
      },
      {
        run: { host: '{worker}', line: 'docker ps' },
        purpose: { en: 'Find the container that has the port.', ko: '그 포트를 쓰는 컨테이너를 찾아요.' },
      },
    ],
    evidence: 'nginx-test|already allocated',
    repairs: [
      {
        name: { en: 'Remove the container.', ko: '컨테이너를 삭제하세요.' },
        commands: [{ host: '{worker}', line: 'docker rm -f nginx-test' }],
      },
    ],
    workarounds: [[{ host: '{worker}', line: 'docker stop nginx-test' }]],
  }),
};

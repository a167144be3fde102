import type { Cause } from '../cause.ts';
import { remarks } from '../remarks.ts';

export const blockedManagerPort: Cause = {
  id: 'blocked-manager-port',
  level: 3,
  lesson: 'network-faults',
  area: 'swarm',
  excludes: ['node', 'network', 'entry', 'web', 'database'],
  details: () => ({
    inject: {
      commands: [
        'for port in 22/tcp {port}/tcp 7946 4789/udp; do ufw allow $port; done; ufw --force enable',
        { host: '{dbHost}', line: 'systemctl restart docker' },
      ],
    },
    history: ['ufw allow 22/tcp', 'ufw enable'],
    symptom: { failure: 'error', extent: 'all' },
    remarks: remarks.security,
    title: { en: "The manager's firewall locked a worker out", ko: '매니저의 방화벽이 워커의 재접속을 막았어요' },
    event: {
      en: 'ufw is enabled on {manager} without a rule for TCP port 2377. Then Docker restarts on {dbHost}.',
      ko: '{manager}에서 TCP 2377번 포트를 허용하지 않은 채 ufw를 켜요. 그 뒤 {dbHost}의 Docker가 재시작돼요.',
    },
    explanation: {
      en: "Workers connect to TCP port 2377 on a manager to send heartbeats and receive tasks. ufw lets established connections continue, so enabling it seemed harmless. But once Docker restarted on {dbHost}, that node couldn't connect again, and the database that's pinned to it had nowhere to run.",
      ko: '워커는 매니저의 TCP 2377번 포트에 접속해서 하트비트를 보내고 태스크를 받아요. ufw는 이미 맺어진 연결은 끊지 않기 때문에, 켠 직후에는 아무 문제가 없어 보였어요. 그런데 Docker가 재시작된 {dbHost|은/는} 다시 접속하지 못했고, 그 노드에 고정된 데이터베이스도 실행될 곳이 없어졌어요.',
    },
    prevention: {
      en: 'Allow 2377/tcp, 7946/tcp, 7946/udp and 4789/udp from the other nodes, and only from them, before you enable a firewall. Test it with a new connection, such as `nc -z`, because existing ones prove nothing.',
      ko: '방화벽을 켜기 전에 2377/tcp, 7946/tcp, 7946/udp, 4789/udp를 다른 노드에만 허용하세요. 기존 연결은 그대로 유지되니, `nc -z`처럼 새 연결로 확인해야 해요.',
    },
    hints: [
      {
        en: 'A node is `Down`, although Docker is running on it. What does it need to reach?',
        ko: 'Docker가 실행 중인데도 `Down`인 노드가 있어요. 그 노드는 어디에 접속해야 할까요?',
      },
      {
        en: "{dbHost} can't connect to port 2377 on {manager}. Check the manager's firewall. If the database stays `Pending` once the node is back, run `docker service update --force {db}`.",
        ko: '{dbHost|이/가} {manager}의 2377번 포트에 접속하지 못해요. 매니저의 방화벽을 확인하세요. 노드가 돌아온 뒤에도 데이터베이스가 `Pending`에 머물면 `docker service update --force {db}` 명령을 실행하세요.',
      },
    ],
    diagnosis: [
      { run: 'docker node ls', purpose: { en: 'Find the node that is down.', ko: '다운된 노드를 찾아요.' } },
      {
        run: { host: '{dbHost}', line: 'nc -zv -w 2 {manager} 2377' },
        purpose: { en: 'Test whether it can reach the manager.', ko: '그 노드에서 매니저에 접속되는지 확인해요.' },
      },
      {
        run: 'ufw status',
        purpose: { en: 'See which ports the manager allows.', ko: '매니저가 어떤 포트를 허용하는지 봐요.' },
      },
    ],
    evidence: '^Status: active|2377.*timed out',
    repairs: [
      {
        name: {
          en: "Open the manager's port 2377 to the nodes, and wait for the node to come back. The forced update is needed only if the task stays `Pending`.",
          ko: '매니저의 2377번 포트를 노드 대역에만 허용하고 노드가 돌아오기를 기다리세요. 강제 업데이트는 태스크가 `Pending`에 머물 때만 필요해요.',
        },
        commands: [
          'ufw allow from 192.168.99.0/24 to any port 2377 proto tcp',
          "until docker node ls | grep -q '{dbHost} .*Ready'; do sleep 2; done",
          // Swarm stops retrying a pending task once its service has been deployed again.
          'docker service update -d --force {db}',
        ],
      },
    ],
    workarounds: [['ufw allow 2377/tcp'], ['ufw disable'], ['ufw allow from 192.168.99.0/24']],
  }),
};

import type { Cause } from '../cause.ts';
import { onEveryHost } from '../changes.ts';
import { entryOf } from '../entry.ts';
import { remarks } from '../remarks.ts';

const option = 'com.docker.network.driver.mtu';

export const overlayMtu: Cause = {
  id: 'overlay-mtu',
  level: 3,
  isStubborn: true,
  lesson: 'network-faults',
  area: 'network',
  excludes: 'all',
  // A certificate needs large packets too, which would fail the front page as well.
  fits: ({ caFile }) => caFile === undefined,
  details: (app) => ({
    inject: {
      commands: ['{manager}', '{worker}'].map((other) => ({
        type: 'link.quality',
        between: ['{dbHost}', other],
        latency: 0,
        loss: 0,
        mtu: 1400,
      })),
    },
    symptom: { failure: 'error', extent: 'some', isOnlyRecords: true },
    remarks: remarks.migration,
    title: {
      en: "Large packets didn't fit the path to one node",
      ko: '큰 패킷이 노드 하나로 가는 경로를 통과하지 못했어요',
    },
    event: {
      en: '{dbHost} moves behind a tunnel that carries packets of at most 1,400 bytes.',
      ko: '{dbHost|이/가} 패킷을 1,400바이트까지만 전달하는 터널 뒤로 옮겨져요.',
    },
    explanation: {
      en: "The path to {dbHost} had an MTU of 1,400 bytes, but overlay networks assume 1,500. Small answers, such as the front page and health checks, still fit. The long list at `/{records}` needed full packets, which were dropped without an error. A network's MTU is fixed when it's created.",
      ko: '{dbHost}까지 가는 경로의 MTU는 1,400바이트였는데, 오버레이 네트워크는 1,500바이트를 가정해요. 첫 페이지나 헬스 체크처럼 작은 응답은 통과했지만, `/{records}`의 긴 목록을 담은 패킷은 오류도 없이 버려졌어요. 네트워크의 MTU는 만들 때 정해져서 나중에 바꿀 수 없어요.',
    },
    prevention: {
      en: 'Measure the path between nodes with `ping -M do -s SIZE`, and set the MTU of every overlay network to match, including `ingress`.',
      ko: '`ping -M do -s 크기`로 노드 사이의 경로를 재 보고, `ingress`를 포함한 모든 오버레이 네트워크의 MTU를 거기에 맞추세요.',
    },
    hints: [
      {
        en: 'Compare `{url}` with `{url}/{records}`. How do the two answers differ when they work?',
        ko: '`{url}` 주소와 `{url}/{records}` 주소를 비교해 보세요. 정상일 때 두 응답은 무엇이 다른가요?',
      },
      {
        en: "Large packets don't reach {dbHost}. The overlay networks need a smaller MTU.",
        ko: '큰 패킷이 {dbHost}에 닿지 않아요. 오버레이 네트워크의 MTU를 줄여야 해요.',
      },
    ],
    diagnosis: [
      {
        run: 'for i in 1 2 3; do curl -sm 3 {url}; curl -sm 3 {url}/{records} | tail -1; done',
        purpose: { en: 'Notice that only long answers fail.', ko: '긴 응답만 실패하는 것을 확인해요.' },
      },
      {
        run: 'ping -c 1 -W 2 -M do -s 1472 {dbHost}',
        purpose: {
          en: "Send a full packet that can't be fragmented.",
          ko: '단편화할 수 없는 최대 크기 패킷을 보내 봐요.',
        },
      },
    ],
    evidence: 'mtu ?=? ?1400|[Mm]essage too long|100% packet loss',
    repairs: [
      {
        name: {
          en: 'Lower the MTU of that node, and create the overlay networks again with a smaller one. The site is down in the meantime.',
          ko: '그 노드의 MTU를 낮추고, 오버레이 네트워크도 더 작은 MTU로 다시 만드세요. 그동안에는 사이트가 멈춰요.',
        },
        commands: [
          // On a real swarm, the manager's larger messages are lost too, so the node would never get its new tasks.
          { host: '{dbHost}', line: 'ip link set eth0 mtu 1400' },
          String.raw`sed -i -E 's/^  (front|back)end:$/&\n    driver_opts:\n      ${option}: 1350/' {file}`,
          'docker stack rm --detach=false {stack} && sleep 30',
          ...(entryOf(app).usesHostMode
            ? []
            : [
                'yes | docker network rm ingress && sleep 5',
                `docker network create -d overlay --ingress --opt ${option}=1350 ingress`,
                // A node without tasks only joins the new network when something about it changes.
                'docker node ls -q | xargs -n 1 docker node update',
              ]),
          '{deploy}',
        ],
      },
    ],
    workarounds: [onEveryHost('ip link set eth0 mtu 1400')],
  }),
};

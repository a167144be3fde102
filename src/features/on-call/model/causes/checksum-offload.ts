import type { Cause } from '../cause.ts';
import { remarks } from '../remarks.ts';

export const checksumOffload: Cause = {
  id: 'checksum-offload',
  level: 3,
  isStubborn: true,
  lesson: 'network-faults',
  area: 'network',
  excludes: ['node'],
  details: () => ({
    // As reported in moby/moby#41775.
    inject: { commands: [{ type: 'nic', host: '{worker}', driver: 'vmxnet3' }] },
    symptom: { failure: 'timed out', extent: 'some' },
    remarks: remarks.migration,
    title: {
      en: "A network card corrupted one node's overlay packets",
      ko: '네트워크 카드가 노드 하나의 오버레이 패킷을 손상시켰어요',
    },
    event: {
      en: '{worker} gets a virtual network card that miscalculates the checksums of VXLAN packets.',
      ko: '{worker}의 가상 네트워크 카드가 VXLAN 패킷의 체크섬을 잘못 계산하는 모델로 바뀌어요.',
    },
    explanation: {
      en: "Linux leaves checksums to the network card, and the `vmxnet3` card of {worker} got them wrong for VXLAN. The packets arrived, and the other nodes discarded them. Traffic between the hosts themselves wasn't affected, so the node stayed `Ready` and every port tested as open.",
      ko: '리눅스는 체크섬 계산을 네트워크 카드에 맡기는데, {worker}의 `vmxnet3` 카드가 VXLAN 패킷의 체크섬을 틀리게 계산했어요. 패킷은 도착했지만 받은 노드가 버렸어요. 호스트끼리의 통신은 멀쩡해서 노드는 `Ready`였고 포트도 모두 열려 있었어요.',
    },
    prevention: {
      en: "Test traffic between containers after any change to the virtual hardware. Put the `ethtool` setting into the host's network configuration, because a reboot resets it.",
      ko: '가상 하드웨어를 바꾼 뒤에는 컨테이너 사이의 통신을 확인하세요. `ethtool` 설정은 재부팅하면 사라지니 호스트의 네트워크 설정에도 넣어 두세요.',
    },
    hints: [
      {
        en: 'Find the node whose tasks never answer. If its firewall is open, watch its packets arrive with `tcpdump -vv`.',
        ko: '태스크가 응답하지 않는 노드를 찾으세요. 방화벽이 열려 있다면 그 노드가 보낸 패킷을 `tcpdump -vv`로 살펴보세요.',
      },
      {
        en: 'The VXLAN packets from {worker} have bad checksums. `ethtool -k eth0` shows who calculates them.',
        ko: '{worker}에서 오는 VXLAN 패킷의 체크섬이 틀려요. 누가 계산하는지는 `ethtool -k eth0`으로 볼 수 있어요.',
      },
    ],
    diagnosis: [
      {
        run: 'for node in 101 102 103; do curl -sSm 3 {scheme}://192.168.99.$node:{port}; done',
        purpose: { en: 'Ask each node in turn.', ko: '노드마다 요청을 보내 봐요.' },
      },
      {
        run: { host: '{dbHost}', line: 'timeout 20 tcpdump -nvv -c 4 -i eth0 udp port 4789 and src {workerAddress}' },
        purpose: {
          en: "Look at that node's overlay packets where they arrive.",
          ko: '그 노드가 보낸 오버레이 패킷을 받는 쪽에서 살펴봐요.',
        },
      },
    ],
    evidence: '{workerAddress}\\.\\d+ > .*4789.*bad udp cksum|InCsumErrors: [1-9]',
    repairs: [
      {
        name: { en: 'Let the kernel calculate the checksums.', ko: '체크섬을 커널이 계산하게 하세요.' },
        commands: [{ host: '{worker}', line: 'ethtool -K eth0 tx-checksum-ip-generic off' }],
      },
    ],
    workarounds: [[{ host: '{worker}', line: 'ethtool -K eth0 tx off' }]],
  }),
};

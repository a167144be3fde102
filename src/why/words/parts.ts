import type { Text } from '../../i18n/text.ts';

/** The parts of Swarm that act in explanations, by the name that English sentences put in bold. */
export const partWords: Readonly<Record<string, Text>> = {
  orchestrator: {
    en: 'The orchestrator is the part of the manager that keeps the right number of tasks running.',
    ko: '오케스트레이터는 매니저에서 태스크 수를 원하는 만큼 맞춰 주는 부분이에요.',
  },
  scheduler: {
    en: 'The scheduler is the part of the manager that picks a node for each task.',
    ko: '스케줄러는 매니저에서 태스크를 띄울 노드를 고르는 부분이에요.',
  },
  updater: {
    en: 'The updater is the part of the manager that replaces tasks when their service changes.',
    ko: '업데이터는 매니저에서 서비스가 바뀔 때 태스크를 교체하는 부분이에요.',
  },
  allocator: {
    en: 'The allocator is the part of the manager that hands out IP addresses and ports.',
    ko: '할당기는 매니저에서 IP 주소와 포트를 나눠 주는 부분이에요.',
  },
  agent: {
    en: 'The agent is the part of each node that runs the tasks assigned to it.',
    ko: '에이전트는 각 노드에서 배정받은 태스크를 실행하는 부분이에요.',
  },
};

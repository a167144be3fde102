import type { Cause } from '../cause.ts';
import { remarks } from '../remarks.ts';

const keyFile = '{folder}/swarm.key';

export const lockedManager: Cause = {
  id: 'locked-manager',
  level: 3,
  isStubborn: true,
  lesson: 'operations',
  area: 'swarm',
  excludes: 'all',
  details: ({ services }) => ({
    before: { commands: [`docker swarm update --autolock=true && docker swarm unlock-key -q > ${keyFile}`] },
    inject: { commands: ['systemctl restart docker'] },
    // The cache runs on the manager, and every request needs it.
    history: ['systemctl restart docker'],
    symptom: services.cache ? { failure: 'error', extent: 'all' } : { failure: 'refused', extent: 'some' },
    remarks: remarks.updates,
    title: { en: 'The manager stayed locked after a restart', ko: '재시작한 매니저가 잠긴 채로 남았어요' },
    event: {
      en: 'Docker restarts on {manager}. Autolock is on, and nobody enters the key.',
      ko: '{manager}의 Docker가 재시작돼요. 자동 잠금이 켜져 있는데 아무도 키를 입력하지 않아요.',
    },
    explanation: {
      en: "With autolock, a restarted manager can't read its own data until someone gives it the unlock key. Until then, it runs no tasks and serves no published ports. It was the only manager, so nothing moved its tasks to the workers either.",
      ko: '자동 잠금(autolock)을 켜면, 재시작한 매니저는 잠금 해제 키를 받을 때까지 자기 데이터를 읽지 못해요. 그동안은 태스크도 실행하지 않고 공개한 포트에서도 응답하지 않아요. 매니저가 한 대뿐이라 그 태스크를 워커로 옮겨 줄 노드도 없었어요.',
    },
    prevention: {
      en: "Make unlocking a part of every manager restart. Keep the key in a password manager that whoever is on call can open: on the manager's own disk, it protects nothing.",
      ko: '매니저 재시작 절차에 잠금 해제를 넣으세요. 키는 온콜 담당자가 열 수 있는 비밀번호 관리자에 보관하세요. 매니저의 디스크에 두면 잠그는 의미가 없어요.',
    },
    hints: [
      {
        en: 'Ask the manager for its nodes, and read the whole answer.',
        ko: '매니저에서 노드 목록을 조회하고, 응답을 끝까지 읽어 보세요.',
      },
      {
        en: 'The manager needs its unlock key, which starts with `SWMKEY`. Someone left a copy in `{folder}`.',
        ko: '매니저에 `SWMKEY`로 시작하는 잠금 해제 키를 입력해야 해요. 누군가 `{folder}` 폴더에 사본을 남겨 두었어요.',
      },
    ],
    diagnosis: [
      { run: 'docker node ls', purpose: { en: 'See that the manager is locked.', ko: '매니저가 잠긴 것을 확인해요.' } },
    ],
    evidence: 'Swarm is encrypted|Swarm: locked',
    repairs: [
      {
        name: { en: 'Unlock the manager with the saved key.', ko: '저장해 둔 키로 매니저의 잠금을 해제하세요.' },
        commands: [`docker swarm unlock < ${keyFile}`],
      },
    ],
    workarounds: [['grep -rh SWMKEY /root | docker swarm unlock', 'sleep 5; docker swarm update --autolock=false']],
  }),
};

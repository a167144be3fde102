import type { Cause } from '../cause.ts';
import { remarks } from '../remarks.ts';

const dropIn = '/etc/systemd/system/docker.service.d/labels.conf';

export const conflictingDropIn: Cause = {
  id: 'conflicting-drop-in',
  level: 2,
  isStubborn: true,
  lesson: 'node-failure',
  area: 'node',
  details: () => ({
    before: {
      commands: [
        {
          host: '{worker}',
          line: String.raw`mkdir -p $(dirname ${dropIn}) && printf '[Service]\nExecStart=\nExecStart=/usr/bin/dockerd -H fd:// --label zone=b\n' > ${dropIn} && systemctl daemon-reload`,
        },
      ],
    },
    inject: {
      commands: [
        {
          host: '{worker}',
          line: `echo '{ "labels": ["zone=b", "disk=ssd"] }' > /etc/docker/daemon.json; systemctl restart docker || true`,
        },
      ],
    },
    history: ['vi /etc/docker/daemon.json', 'dockerd --validate', 'systemctl restart docker'].map((line) => ({
      host: '{worker}',
      line,
    })),
    symptom: { failure: 'refused', extent: 'some' },
    remarks: remarks.maintenance,
    title: {
      en: 'A systemd drop-in conflicted with `daemon.json`',
      ko: 'systemd 드롭인과 `daemon.json`의 설정이 충돌했어요',
    },
    event: {
      en: 'Engine labels are added to `daemon.json` on {worker}, and Docker is restarted.',
      ko: '{worker}의 `daemon.json`에 엔진 라벨이 추가되고 Docker가 재시작돼요.',
    },
    explanation: {
      en: 'Docker refuses to start if an option is set both as a flag and in `daemon.json`. The file on {worker} was valid, but a forgotten drop-in already passed `--label`.',
      ko: '같은 옵션이 플래그와 `daemon.json` 양쪽에 있으면 Docker는 시작되지 않아요. {worker}의 파일 자체는 올발랐지만, 잊고 있던 드롭인이 이미 `--label` 플래그를 넘기고 있었어요.',
    },
    prevention: {
      en: "Keep the engine's settings in one place. `systemctl cat docker` shows every file that adds to its command line.",
      ko: '엔진 설정은 한곳에서만 관리하세요. 실행 명령에 관여하는 파일은 `systemctl cat docker`로 모두 볼 수 있어요.',
    },
    hints: [
      {
        en: 'Check the nodes. If one is down, log in to it and find out why.',
        ko: '노드 상태를 확인하세요. 다운된 노드가 있으면 접속해서 이유를 찾아보세요.',
      },
      {
        en: 'Docker on {worker} gets its labels twice. `systemctl cat docker` shows the second place.',
        ko: '{worker}의 Docker에 라벨이 두 곳에서 지정돼요. 나머지 한 곳은 `systemctl cat docker`로 찾을 수 있어요.',
      },
    ],
    diagnosis: [
      { run: 'docker node ls', purpose: { en: 'Find the node that is down.', ko: '다운된 노드를 찾아요.' } },
      {
        run: { host: '{worker}', line: 'journalctl -u docker -n 15 --no-pager' },
        purpose: { en: "Read why Docker doesn't start.", ko: 'Docker가 시작되지 않는 이유를 읽어요.' },
      },
    ],
    evidence: 'both as a flag and in|^ExecStart=.* --label ',
    repairs: [
      {
        name: { en: 'Remove the drop-in, and start Docker.', ko: '드롭인을 삭제하고 Docker를 시작하세요.' },
        commands: [
          { host: '{worker}', line: `rm ${dropIn} && systemctl daemon-reload` },
          { host: '{worker}', line: 'systemctl reset-failed docker && systemctl start docker' },
        ],
      },
    ],
    workarounds: [[{ host: '{worker}', line: 'rm /etc/docker/daemon.json && sleep 60 && systemctl restart docker' }]],
  }),
};

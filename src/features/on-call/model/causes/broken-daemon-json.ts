import type { Cause } from '../cause.ts';
import { remarks } from '../remarks.ts';

const path = '/etc/docker/daemon.json';
const labels = '"labels": ["disk=ssd"]';
const settings = (hasLabels: boolean): string[] => [
  '{',
  ...(hasLabels ? [`  ${labels},`] : []),
  '  "log-driver": "json-file",',
  '  "log-opts": {',
  '    "max-size": "10m",',
  '    "max-file": "3",',
  '  }',
  '}',
];

export const brokenDaemonJson: Cause = {
  id: 'broken-daemon-json',
  level: 2,
  isStubborn: true,
  lesson: 'node-failure',
  area: 'node',
  details: ({ records }) => ({
    // Since version 2, the file also has a setting that mustn't be thrown away.
    ...(records && {
      before: { commands: [{ host: '{worker}', line: `echo '{ ${labels} }' > ${path} && systemctl reload docker` }] },
      neighborNeeds: 'engine.labels.disk==ssd',
    }),
    inject: {
      commands: [
        { host: '{worker}', line: `printf '%s\\n' '${settings(records !== undefined).join("' '")}' > ${path}` },
        { host: '{worker}', line: 'systemctl restart docker || true' },
      ],
    },
    history: [
      { host: '{worker}', line: 'vi /etc/docker/daemon.json' },
      { host: '{worker}', line: 'systemctl restart docker' },
    ],
    symptom: { failure: 'refused', extent: 'some' },
    remarks: remarks.maintenance,
    title: {
      en: 'A stray comma kept Docker from starting',
      ko: '쉼표 하나 때문에 Docker가 시작되지 않았어요',
    },
    event: {
      en: 'Log rotation is added to `daemon.json` on {worker}, with one comma too many, and Docker is restarted.',
      ko: '{worker}의 `daemon.json`에 로그 로테이션을 설정하면서 쉼표를 하나 더 넣고 Docker를 재시작해요.',
    },
    explanation: {
      en: "JSON doesn't allow a comma after the last item, and Docker refuses to start with a `daemon.json` that it can't parse. The manager only saw {worker} go `Down`; the reason was in that host's journal. Swarm moved the node's replicated tasks, but users who connected to its address were refused.",
      ko: 'JSON에서는 마지막 항목 뒤에 쉼표를 쓸 수 없고, Docker는 `daemon.json`을 파싱하지 못하면 시작하지 않아요. 매니저에는 {worker|이/가} `Down`으로만 보였고, 이유는 그 호스트의 저널에 있었어요. 복제 모드 태스크는 스웜이 옮겼지만, 그 노드의 주소로 접속한 사용자는 연결이 거부됐어요.',
    },
    prevention: {
      en: 'Run `dockerd --validate` before you restart Docker. Change one node at a time, and wait until it is `Ready` again.',
      ko: 'Docker를 재시작하기 전에 `dockerd --validate`를 실행하세요. 노드는 한 대씩 바꾸고, 다시 `Ready`가 될 때까지 기다리세요.',
    },
    hints: [
      {
        en: 'Users connect to all three nodes. Check each one, and read the system logs where something is wrong.',
        ko: '사용자는 세 노드 모두로 접속해요. 노드를 하나씩 확인하고, 이상한 노드에서는 시스템 로그를 읽어 보세요.',
      },
      {
        en: `Docker on {worker} can't parse \`${path}\`. Look closely at the commas.`,
        ko: `{worker}의 Docker가 \`${path}\` 파일을 파싱하지 못해요. 쉼표를 잘 보세요.`,
      },
    ],
    diagnosis: [
      { run: 'docker node ls', purpose: { en: 'Find the node that is down.', ko: '다운된 노드를 찾아요.' } },
      {
        run: { host: '{worker}', line: 'journalctl -u docker -n 10 --no-pager' },
        purpose: {
          en: "Read why Docker doesn't start there.",
          ko: '그 노드에서 Docker가 시작되지 않는 이유를 읽어요.',
        },
      },
    ],
    evidence: 'unable to configure the Docker|invalid JSON|"max-file": "3",$',
    repairs: [
      {
        name: { en: 'Remove the comma and start Docker.', ko: '쉼표를 지우고 Docker를 시작하세요.' },
        commands: [
          { host: '{worker}', line: `sed -i 's/"3",/"3"/' ${path}` },
          { host: '{worker}', line: 'dockerd --validate && systemctl start docker' },
        ],
      },
    ],
    workarounds: [[{ host: '{worker}', line: `echo '{ ${labels} }' > ${path} && systemctl restart docker` }]],
  }),
};

import type { Cause } from '../cause.ts';

const emptyLogs = {
  host: '{worker}',
  line: 'ls -S /var/lib/docker/containers/*/*-json.log | head -1 | xargs truncate -s 0',
};

export const diskFullOfLogs: Cause = {
  id: 'disk-full-of-logs',
  level: 2,
  isStubborn: true,
  lesson: 'watching',
  area: 'node',
  details: () => ({
    inject: {
      commands: [
        // An emptied log fills the disk again while the repair is being tested.
        'docker service create -d --name indexer --constraint node.hostname=={worker} -e LOG_LEVEL=debug search/indexer:1.4',
      ],
    },
    symptom: { failure: 'error', extent: 'some' },
    remarks: [{ en: 'Another team deployed something earlier.', ko: '아까 다른 팀에서 뭔가 배포했대요.' }],
    title: { en: "One service's logs filled a node's disk", ko: '서비스 하나의 로그가 노드의 디스크를 가득 채웠어요' },
    event: {
      en: 'The service `indexer` starts on {worker}, with debug logging and no log rotation.',
      ko: '디버그 로그를 켠 `indexer` 서비스가 로그 로테이션 없이 {worker}에서 시작돼요.',
    },
    explanation: {
      en: "By default, Docker keeps everything that a container prints, on the disk that all of the node's containers share. Once `indexer` had filled it, `{web}` couldn't write its session files on {worker}, although its task kept running. Its errors never reached `docker service logs`, because Docker stores logs on that same full disk. Emptying the log only helps for a few minutes, because the disk fills up again until the log is limited.",
      ko: 'Docker는 기본적으로 컨테이너의 출력을 모두 보관하고, 그 디스크는 노드의 모든 컨테이너가 함께 써요. `indexer`가 디스크를 채우자 {worker}의 `{web}` 태스크는 실행 중인데도 세션 파일을 쓰지 못했어요. 로그도 같은 디스크에 저장되기 때문에, 그 오류는 `docker service logs`에 남지 않았어요. 로그를 비우면 몇 분 나아질 뿐이에요. 크기를 제한하지 않으면 디스크가 다시 차거든요.',
    },
    prevention: {
      en: 'Set `max-size` and `max-file` in `/etc/docker/daemon.json` on every node, and restart Docker. They only apply to new containers. Alert on free disk space too.',
      ko: '모든 노드의 `/etc/docker/daemon.json`에 `max-size`와 `max-file`을 설정하고 Docker를 재시작하세요. 그 뒤에 만든 컨테이너부터 적용돼요. 디스크 여유 공간에도 알림을 걸어 두세요.',
    },
    hints: [
      {
        en: 'Send several requests. Which node do the errors come from, and what does that host lack?',
        ko: '요청을 여러 번 보내 보세요. 오류는 어느 노드에서 나오나요? 그 호스트에 부족한 것은 없나요?',
      },
      {
        en: 'The disk on {worker} is full. Find the largest directory in `/var/lib/docker/containers`, and stop it from growing again.',
        ko: '{worker}의 디스크가 가득 찼어요. `/var/lib/docker/containers`에서 가장 큰 디렉터리를 찾고, 다시 커지지 않게 하세요.',
      },
    ],
    diagnosis: [
      {
        run: 'for i in $(seq 6); do curl -sm 2 {url}; done',
        purpose: { en: 'Find the node that answers with errors.', ko: '오류로 응답하는 노드를 찾아요.' },
      },
      {
        run: { host: '{worker}', line: 'df -h /; du -sh /var/lib/docker/containers/*; docker ps' },
        purpose: {
          en: 'Check its disk, and find the container that takes up the space.',
          ko: '그 노드의 디스크를 확인하고, 공간을 차지한 컨테이너를 찾아요.',
        },
      },
    ],
    evidence: '100% /|[Nn]o space left|\\dG\\s+/var/lib/docker/containers',
    repairs: [
      {
        name: {
          en: "Limit the service's logs, and empty the old one.",
          ko: '서비스의 로그 크기를 제한하고, 쌓인 로그를 비우세요.',
        },
        commands: [
          'docker service update -d --log-driver json-file --log-opt max-size=100m --log-opt max-file=3 indexer',
          emptyLogs,
        ],
      },
    ],
    workarounds: [
      ['docker service rm indexer'],
      ['docker service scale -d indexer=0'],
      [emptyLogs, 'docker service update -d --env-add LOG_LEVEL=info indexer'],
    ],
  }),
};

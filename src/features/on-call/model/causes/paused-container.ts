import type { Cause } from '../cause.ts';
import { remarks } from '../remarks.ts';

const container = '$(docker ps -qf name={db})';

export const pausedContainer: Cause = {
  id: 'paused-container',
  level: 3,
  lesson: 'health-checks',
  area: 'database',
  details: () => ({
    inject: { commands: [{ host: '{dbHost}', line: `docker pause ${container}` }] },
    symptom: { failure: 'error', extent: 'all' },
    remarks: remarks.maintenance,
    title: { en: "The database's container was left paused", ko: '데이터베이스 컨테이너가 일시 정지된 채로 남았어요' },
    event: {
      en: 'A backup script pauses the container of `{db}` to copy its volume, and fails before it can unpause it.',
      ko: '백업 스크립트가 볼륨을 복사하려고 `{db}` 서비스의 컨테이너를 일시 정지했다가, 풀기 전에 실패해요.',
    },
    explanation: {
      en: "`docker pause` freezes a container's processes without ending them. Swarm has no task state for that, so it went on showing `Running` and `1/1` while every query timed out. Only the engine on {dbHost} knew that the container was paused.",
      ko: '`docker pause`는 컨테이너의 프로세스를 끝내지 않고 멈춰 두기만 해요. 스웜에는 이에 해당하는 태스크 상태가 없어서, 쿼리가 모두 타임아웃되는 동안에도 `Running`과 `1/1`로 보였어요. 컨테이너가 일시 정지된 것은 {dbHost}의 엔진만 알고 있었어요.',
    },
    prevention: {
      en: "Back up a database with its own tool, such as `pg_dump`, which needs no pause. Monitor it with a real query, since `Running` only means that the process hasn't exited.",
      ko: '데이터베이스는 `pg_dump`처럼 멈출 필요가 없는 전용 도구로 백업하세요. `Running`은 프로세스가 끝나지 않았다는 뜻일 뿐이니, 실제 쿼리로 모니터링하세요.',
    },
    hints: [
      {
        en: "Find out from the logs which service doesn't answer. Then look at it on its own node, not from the manager.",
        ko: '로그에서 응답하지 않는 서비스를 찾으세요. 그런 다음 매니저 말고 그 서비스가 실행되는 노드에서 살펴보세요.',
      },
      {
        en: 'Run `docker ps` on {dbHost}, and read the STATUS of the database.',
        ko: '{dbHost}에서 `docker ps`를 실행하고 데이터베이스의 STATUS를 읽어 보세요.',
      },
    ],
    diagnosis: [
      {
        run: 'docker service logs --tail 3 {web}',
        purpose: { en: "See which service doesn't answer.", ko: '어느 서비스가 응답하지 않는지 봐요.' },
      },
      {
        run: { host: '{dbHost}', line: 'docker ps' },
        purpose: {
          en: "Look at the database's container on its node.",
          ko: '데이터베이스 컨테이너를 그 노드에서 확인해요.',
        },
      },
    ],
    evidence: '\\(Paused\\)|is paused|"Paused": true|"Status": "paused"|container pause',
    repairs: [
      {
        name: { en: 'Unpause the container.', ko: '컨테이너의 일시 정지를 푸세요.' },
        commands: [{ host: '{dbHost}', line: `docker unpause ${container}` }],
      },
    ],
    workarounds: [['docker service update -d --force {db}'], [{ host: '{dbHost}', line: `docker rm -f ${container}` }]],
  }),
};

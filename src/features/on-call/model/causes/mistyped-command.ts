import type { Cause } from '../cause.ts';
import { addToService } from '../changes.ts';
import { remarks } from '../remarks.ts';

export const mistypedCommand: Cause = {
  id: 'mistyped-command',
  level: 1,
  lesson: 'self-healing',
  area: 'cache',
  fits: ({ services }) => services.cache !== undefined,
  details: () => ({
    inject: { edits: [addToService('cache', '    command: redis-sever --maxmemory 64mb\n')] },
    symptom: { failure: 'error', extent: 'all' },
    remarks: remarks.smallChange,
    title: { en: "The cache's command had a typo", ko: '캐시 서비스의 명령에 오타가 있었어요' },
    event: {
      en: 'To add an option, `{cache}` is given a command that says `redis-sever` instead of `redis-server`.',
      ko: '`{cache}` 서비스에 옵션을 추가하면서 `redis-server`를 `redis-sever`로 잘못 적어요.',
    },
    explanation: {
      en: "`command` replaces the image's whole default command, and nothing checks it until a container starts. Each task exited with 127, the shell's code for a command that wasn't found. Swarm kept starting new ones, but a restart can't fix a mistake in the spec.",
      ko: '`command`는 이미지의 기본 명령을 통째로 바꾸고, 컨테이너가 시작되기 전에는 아무도 검사하지 않아요. 태스크는 매번 명령을 찾지 못했다는 뜻의 종료 코드 127로 끝났어요. 스웜이 계속 새 태스크를 띄웠지만, 스펙의 실수는 재시작으로 고쳐지지 않아요.',
    },
    prevention: {
      en: 'Try a new command with `docker run` first, and check `docker service ls` after each deployment.',
      ko: '새 명령은 `docker run`으로 먼저 실행해 보고, 배포한 뒤에는 항상 `docker service ls`를 확인하세요.',
    },
    hints: [
      {
        en: "One service's tasks keep exiting. Look at their exit code and their log.",
        ko: '태스크가 계속 종료되는 서비스가 있어요. 종료 코드와 로그를 보세요.',
      },
      {
        en: "The program that `{cache}` is told to run doesn't exist. Read its name letter by letter.",
        ko: '`{cache}` 서비스가 없는 프로그램을 실행하려고 해요. 이름을 한 글자씩 읽어 보세요.',
      },
    ],
    diagnosis: [
      {
        run: 'docker service logs --tail 1 {cache}',
        purpose: { en: 'Read why the cache exits.', ko: '캐시가 종료되는 이유를 읽어요.' },
      },
    ],
    evidence: 'redis-sever',
    repairs: [
      {
        name: { en: 'Correct the command and deploy the stack.', ko: '명령을 고쳐서 스택을 다시 배포하세요.' },
        commands: ["sed -i 's/redis-sever/redis-server/' {file}", '{deploy}'],
      },
    ],
    workarounds: [['docker service rollback -d {cache}'], ['docker service update -d --args redis-server {cache}']],
  }),
};

import type { SomeEventWords } from './event-words.ts';

export const deliveryWords = {
  'image.pinned': {
    rank: 'decision',
    topic: 'digests',
    en: '{service} is pinned to the digest that {image} had in the registry when it was deployed.',
    ko: '{service|은/는} 배포 당시 레지스트리의 {image|이/가} 가리키던 다이제스트에 고정돼 있어요.',
    detail: {
      en: '`--force` keeps the digest. Only `docker service update --image` or `docker stack deploy` looks the tag up again.',
      ko: '`--force`로는 다이제스트가 바뀌지 않아요. 태그는 `docker service update --image`나 `docker stack deploy`를 할 때만 다시 조회해요.',
    },
  },
  'image.kept': {
    rank: 'decision',
    topic: 'digests',
    en: '{task} still runs the build of {image} that {host} had when the task started.',
    ko: '{task|은/는} 시작할 때 {host}에 있던 {image} 빌드를 계속 실행하고 있어요.',
    detail: {
      en: 'Without a digest from a registry, a new build under the same tag leaves the spec unchanged, so no task is replaced. A new tag or a forced update replaces them.',
      ko: '레지스트리의 다이제스트가 없으면 같은 태그로 다시 빌드해도 스펙이 그대로라서 태스크가 교체되지 않아요. 새 태그를 쓰거나 강제로 업데이트해야 해요.',
    },
  },
  'image.unpushed': {
    rank: 'reason',
    topic: 'builds',
    en: "{host} got a new build of {image}, which wasn't pushed to a registry.",
    ko: '{host}에 {image}의 새 빌드가 생겼지만 레지스트리에는 푸시되지 않았어요.',
  },
  'stack.unset': {
    rank: 'reason',
    topic: 'variables',
    en: "{names} {n|wasn't|weren't} exported in the shell, so the stack file got an empty string instead.",
    ko: '셸에 export된 {names} {n|변수가|변수들이} 없어서 스택 파일의 그 자리에 빈 문자열이 들어갔어요.',
    detail: {
      en: "Unlike `docker compose`, `docker stack deploy` doesn't read `.env`, only exported variables. Write `$$` for a literal dollar sign.",
      ko: '`docker stack deploy`는 `docker compose`와 달리 `.env`를 읽지 않고, export한 변수만 봐요. 달러 기호 자체는 `$$`로 써요.',
    },
  },
  'stack.immutable': {
    rank: 'reason',
    topic: 'secrets',
    en: 'The {type} {name} already exists with other content, which can never be changed.',
    ko: '{type} {name|은/는} 이미 다른 내용으로 저장돼 있고, 한번 저장한 내용은 바꿀 수 없어요.',
    detail: {
      en: 'New content needs a new name, which the service then switches to.',
      ko: '내용을 바꾸려면 새 이름으로 만들어서 서비스가 그쪽을 쓰게 해야 해요.',
    },
  },
  'stack.address': {
    rank: 'reason',
    topic: 'ports',
    en: 'Swarm ignored the address {address} in the stack file, and opened port {port} on every address of every node.',
    ko: '스웜은 스택 파일에 적은 {address} 주소를 무시하고, {port}번 포트를 모든 노드의 모든 주소에 열었어요.',
    detail: {
      en: 'Services on the same network need no published port. To restrict one, add an iptables rule to the `DOCKER-USER` chain.',
      ko: '같은 네트워크의 서비스끼리는 포트를 공개할 필요가 없어요. 공개한 포트를 제한하려면 iptables의 `DOCKER-USER` 체인에 규칙을 넣어요.',
    },
  },
  'stack.ungranted': {
    rank: 'reason',
    topic: 'secrets',
    en: 'The settings of {service} refer to {path}, but no secret is mounted there.',
    ko: '{service}의 설정은 {path|을/를} 가리키는데, 그 경로에 마운트된 시크릿이 없어요.',
    detail: {
      en: 'A service only gets the secrets in its own `secrets:` list or `--secret` flags, each under its name or `target`.',
      ko: '서비스는 자신의 `secrets:` 목록이나 `--secret`에 적힌 시크릿만 받고, 파일 이름은 시크릿 이름이나 `target`이 돼요.',
    },
  },
  'stack.stored': {
    en: 'The {type} {name} was created.',
    ko: '{type} {name|이/가} 만들어졌어요.',
  },
} satisfies SomeEventWords;
